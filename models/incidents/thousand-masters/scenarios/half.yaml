apiVersion: rehearse/v1
kind: Scenario
metadata: {name: half}
spec:
  question: Half of a thousand masters, less one, are killed at once. How long until all slots are served again?
  timeline:
    - at: 0s
      kill: {role: master, count: 249}
  until: {atMost: 200s}
  observed:
    source: "https://valkey.io/blog/1-billion-rps"
    values:
      - quantity: outage.anySlot
        seen: 67s
        range: 66s..68.3s
        note: "charted from the first suspicion on, which comes 15.0 to 15.3 s after the kill; read off the chart to a second"

apiVersion: rehearse/v1
kind: Scenario
metadata: {name: one-master}
spec:
  question: One of a thousand masters is killed. How long until all slots are served again?
  timeline:
    - at: 0s
      kill: {role: master, count: 1}
  until: {atMost: 120s}
  observed:
    source: "https://valkey.io/blog/1-billion-rps"
    values:
      - quantity: outage.anySlot
        seen: 24s
        range: 23s..25.3s
        note: "charted from the first suspicion on, which comes 15.0 to 15.3 s after the kill; read off the chart to a second"

apiVersion: rehearse/v1
kind: Scenario
metadata: {name: tenth}
spec:
  question: A tenth of a thousand masters is killed at once. How long until all slots are served again?
  timeline:
    - at: 0s
      kill: {role: master, count: 50}
  until: {atMost: 120s}
  observed:
    source: "https://valkey.io/blog/1-billion-rps"
    values:
      - quantity: outage.anySlot
        seen: 26s
        range: 25s..27.3s
        note: "charted from the first suspicion on, which comes 15.0 to 15.3 s after the kill; read off the chart to a second"

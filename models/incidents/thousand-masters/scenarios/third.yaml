apiVersion: rehearse/v1
kind: Scenario
metadata: {name: third}
spec:
  question: A third of a thousand masters is killed at once. How long until all slots are served again?
  timeline:
    - at: 0s
      kill: {role: master, count: 165}
  until: {atMost: 150s}
  observed:
    source: "https://valkey.io/blog/1-billion-rps"
    values:
      - quantity: outage.anySlot
        seen: 39s
        range: 38s..40.3s
        note: "charted from the first suspicion on, which comes 15.0 to 15.3 s after the kill; read off the chart to a second"

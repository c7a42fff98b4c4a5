apiVersion: rehearse/v1
kind: Scenario
metadata:
  name: kill-two-masters
spec:
  question: Two of the three masters are killed at once. Can the rest promote anybody without a majority?
  timeline:
    - at: 0s
      kill: {role: master, count: 2}
  until: {atMost: 60s}

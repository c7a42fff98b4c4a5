apiVersion: rehearse/v1
kind: Scenario
metadata:
  name: kill-and-return
spec:
  question: >
    A master is killed and comes back on a new address, with its nodes.conf. Is its replica promoted meanwhile?
  parameters:
    after: {type: duration, default: 3s, description: how long it is away}
  timeline:
    - at: 0s
      kill: {role: master, restartAfter: $after, newAddress: true}
  until: {atMost: 60s}

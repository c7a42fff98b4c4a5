apiVersion: rehearse/v1
kind: Scenario
metadata:
  name: replica-returns
spec:
  question: >
    A replica's pod is deleted and comes back under a new address. Does it find its master again by its node id, and
    when is it in sync?
  parameters:
    pod: {type: pod, default: redis-app-3, description: the replica's pod that is deleted}
  timeline:
    - at: 0s
      delete: {pod: $pod}
  until: {atMost: 10min}

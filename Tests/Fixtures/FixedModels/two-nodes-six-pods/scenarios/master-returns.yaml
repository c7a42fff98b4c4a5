apiVersion: rehearse/v1
kind: Scenario
metadata:
  name: master-returns
spec:
  question: >
    A master hangs, its replica is promoted, and only then its pod is replaced. Does the old master, which comes back
    under a new address with its old node id, become a replica of the new one?
  parameters:
    pod: {type: pod, default: redis-app-0, description: the master's pod}
    after: {type: duration, default: 15s, description: how long the master hangs before somebody deletes its pod}
  # A stopped process does not act on SIGTERM, so that the deletion takes the whole grace period.
  timeline:
    - at: 0s
      freeze: {pod: $pod, for: forever}
    - at: $after
      delete: {pod: $pod}
  until: {atMost: 10min}

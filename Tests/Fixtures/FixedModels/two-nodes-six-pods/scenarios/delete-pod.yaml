apiVersion: rehearse/v1
kind: Scenario
metadata:
  name: delete-pod
spec:
  question: >
    Someone deletes a master's pod. Is its replica promoted before the pod is back, and how long are its slots without
    a master?
  parameters:
    pod: {type: pod, default: redis-app-0, description: the pod that is deleted}
  # The reference's drill. The server stops within a tick of SIGTERM; its replica is promoted only where the pod is gone
  # for longer than the cluster needs to notice, which its time in Terminating decides.
  timeline:
    - at: 0s
      delete: {pod: $pod}
  until: {atMost: 10min}

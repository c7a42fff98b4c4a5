apiVersion: rehearse/v1
kind: Scenario
metadata:
  name: rolling-restart
spec:
  question: >
    kubectl rollout restart replaces all six pods, from the last ordinal to the first. How long are slots without a
    master on the way?
  timeline:
    - at: 0s
      rollout: restart
  until: {atMost: 15min}

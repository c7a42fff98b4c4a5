apiVersion: rehearse/v1
kind: Scenario
metadata:
  name: delete-master
spec:
  question: >
    Someone deletes the pod of a random master. Is its replica promoted before the pod is back, and how long are its
    slots without a master?
  # This names no pod, so it works for any model with manifests.
  timeline:
    - at: 0s
      delete: {role: master}
  until: {atMost: 10min}

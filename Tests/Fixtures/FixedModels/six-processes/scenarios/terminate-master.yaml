apiVersion: rehearse/v1
kind: Scenario
metadata:
  name: terminate-master
spec:
  question: A master is shut down cleanly (SIGTERM) and stays away. When is its replica promoted?
  timeline:
    - at: 0s
      terminate: {role: master}
  until: {atMost: 60s}

apiVersion: rehearse/v1
kind: Scenario
metadata:
  name: kill-master
spec:
  question: A master is killed (SIGKILL) and stays away. When is its replica promoted, and when is the cluster ok again?
  timeline:
    - at: 0s
      kill: {role: master}
  until: {atMost: 60s}

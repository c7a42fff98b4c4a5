apiVersion: rehearse/v1
kind: Scenario
metadata:
  name: lose-node2
spec:
  question: >
    Worker node2 loses power for good. Which slots survive, and what does Kubernetes bring back?
  # Long enough for the taint (about 45 s) and the eviction (300 s later). The pods then stay Terminating: a StatefulSet
  # replaces none of them before the node is back or somebody deletes it.
  timeline:
    - at: 0s
      crash: {node: node2, for: forever}
  until: {atMost: 15min}

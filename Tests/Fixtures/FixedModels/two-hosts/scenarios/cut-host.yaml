apiVersion: rehearse/v1
kind: Scenario
metadata:
  name: cut-host
spec:
  question: >
    A host is cut off: its packets vanish and nothing is reset. Which side goes on, and what happens when it is back?
  parameters:
    host: {type: node, default: b, description: "the host that is cut off: b has one master, a has two"}
    for: {type: duration, default: 60s, description: how long it is cut off}
  timeline:
    - at: 0s
      cut: {node: $host, for: $for}
  until: {atMost: 3min}

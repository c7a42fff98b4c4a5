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
    only: {type: choice, choices: [all, bus, data, in, out, large], default: all, description: which packets are dropped}
    clients: {type: choice, choices: [outside, both], default: outside, description: whether that host has clients too}
    client-timeout: {type: duration, default: 1s, description: when clients give up a request}
  timeline:
    - at: 0s
      cut: {node: $host, for: $for, only: $only, clients: $clients, clientTimeout: $client-timeout}
  until: {atMost: 3min}

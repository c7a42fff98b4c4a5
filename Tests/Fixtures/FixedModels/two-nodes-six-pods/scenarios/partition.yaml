apiVersion: rehearse/v1
kind: Scenario
metadata:
  name: partition
spec:
  question: >
    The link between the two workers is cut for a while. Which side goes on, and what happens when it heals?
  parameters:
    for: {type: duration, default: 60s, description: how long packets between the workers vanish}
  timeline:
    - at: 0s
      partition: {groups: [node/node1, node/node2], for: $for}
  until: {atMost: 5min}

apiVersion: rehearse/v1
kind: Scenario
metadata:
  name: nfs-outage
spec:
  question: Storage goes away for a while. Who freezes, is anybody failed over, and how does it come back?
  parameters:
    kind:
      type: choice
      choices: [stall, drop, restart]
      default: stall
      description: "the file system frozen, packets vanishing both ways, or the NFS service stopped and started"
    target: {type: choice, choices: [one, all], default: one, description: "one master at random, or all six processes"}
    for: {type: duration, default: 10s, description: how long the storage is away}
  # Idle servers don't notice it: try --set environment.load=60.
  timeline:
    - at: 0s
      nfs: {kind: $kind, target: $target, for: $for}
  until: {atMost: 3min}

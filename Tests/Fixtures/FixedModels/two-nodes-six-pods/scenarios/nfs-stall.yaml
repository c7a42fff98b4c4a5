apiVersion: rehearse/v1
kind: Scenario
metadata:
  name: nfs-stall
spec:
  question: >
    The NFS server under all volumes stops answering for a while. Does anybody notice, and is anybody failed over?
  parameters:
    for: {type: duration, default: 30s, description: how long the server's file system is frozen}
  # Idle servers don't notice it. Try --set environment.load=60 too.
  timeline:
    - at: 0s
      nfs: {kind: stall, target: all, for: $for}
  until: {atMost: 3min}

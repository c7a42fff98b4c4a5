apiVersion: rehearse/v1
kind: Scenario
metadata: {name: aks-pod-kill-2}
spec:
  question: The pod of a master is deleted and no other is made. When is its replica master?
  # The clock starts when the replica lost its link, which is when the server exited: hence a kill.
  timeline:
    - at: 0s
      kill: {process: 0}
  until: {atMost: 60s}
  observed:
    source: "MicrosoftDocs/azure-aks-docs, articles/aks/validate-valkey-cluster.md, 18 October 2024: the log of the replica"
    values:
      - {quantity: milestones.failed, seen: 17.663s, range: 17.64s..17.67s, note: "a FAIL message came at 14:40:43.987, the link broke at 14:40:26.324; whole ms of one clock, a message between zones and a busy loop before it"}
      - {quantity: milestones.firstSuspected, seen: 16.293s, range: 15s..16.3s, note: "by this replica, which need not have been the first; nobody suspects before the node timeout"}
      - {quantity: milestones.electionScheduled, seen: 17.702s, range: 17.69s..17.71s, note: as failed}
      - {quantity: milestones.electionStarted, seen: 18.406s, range: 18.39s..18.42s, note: "as failed; the delay was 659 ms"}
      - {quantity: milestones.promoted, seen: 18.444s, range: 18.43s..18.46s, note: as failed}

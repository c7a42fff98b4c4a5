apiVersion: rehearse/v1
kind: Scenario
metadata: {name: aks-pod-kill}
spec:
  question: The pod of a master is deleted and no other is made. When is its replica master?
  # The clock starts when the replica lost its link, which is when the server exited: hence a kill.
  timeline:
    - at: 0s
      kill: {process: 0}
  until: {atMost: 60s}
  observed:
    source: "MicrosoftDocs/azure-aks-docs, articles/aks/validate-valkey-cluster.md, 5 November 2024: the log of the replica"
    values:
      - {quantity: milestones.firstSuspected, seen: 16.748s, range: 15s..16.76s, note: "one server had reported it to this one by then; nobody suspects before the node timeout"}
      - {quantity: milestones.failed, seen: 17.923s, range: 17.9s..17.93s, note: "a FAIL message came at 12:19:11.884, the link broke at 12:18:53.961; whole ms of one clock, a message between zones and a busy loop before it"}
      - {quantity: milestones.electionScheduled, seen: 18.013s, range: 18s..18.02s, note: as failed}
      - {quantity: milestones.electionStarted, seen: 18.62s, range: 18.61s..18.63s, note: "as failed; the delay was 510 ms"}
      - {quantity: milestones.promoted, seen: 18.655s, range: 18.64s..18.67s, note: as failed}
      - {quantity: outage.anySlot, seen: 18.655s, range: 18.64s..19s, note: "about 18 s in the text; the log ends it with the promotion, the other servers learn of it somewhat later"}

apiVersion: rehearse/v1
kind: Scenario
metadata: {name: quorum-loss}
spec:
  question: Two of three masters are killed, 3 s apart, and started again by hand 40 s after the second. Does anybody take over?
  timeline:
    - at: 0s
      kill: {process: 0, restartAfter: 43s}
    - at: 3s
      kill: {process: 1, restartAfter: 40s}
  until: {atMost: 80s}
  observed:
    source: "Ss0Mae/redis-ha-chat-lab, docs/experiments/EXP-DE-replica-and-quorum.md: five runs"
    values:
      - {quantity: milestones.failed < 43s, seen: no, trials: 5, note: no run has a time of detection}
      - {quantity: elections > 0, seen: no, trials: 5, note: no run has a time of promotion; a replica stands only after FAIL}
      - {quantity: promoted, seen: no, trials: 5, note: no run has a time of promotion}
      - quantity: outage.anySlot
        seen: 49.53s
        range: 43s..49.6s
        trials: 5
        note: "46.53 s after the second kill, a client's; the servers can't be ready before they are started, at 43 s"

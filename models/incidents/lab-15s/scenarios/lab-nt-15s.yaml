apiVersion: rehearse/v1
kind: Scenario
metadata: {name: lab-nt-15s}
spec:
  question: A master is killed (SIGKILL) under a node timeout of 15 s. When is that known, and for how long can a client not write?
  timeline:
    - at: 0s
      kill: {process: 0}
  until: {atMost: 40s}
  observed:
    source: "Ss0Mae/redis-ha-chat-lab, docs/results.md sections 1 and 5: medians of five"
    values:
      - quantity: milestones.failed
        seen: 21.727s
        range: 21.71s..21.83s
        trials: 5
        note: "from the servers' logs, in ms; the fault's time is when the container engine's call returned, some ms to 100 ms after the signal (a guess). Smallest and largest of the five: 17.408 and 22.895 s"
      - quantity: outage.anySlot
        seen: 25.151s
        range: 22.3s..25.151s
        trials: 5
        note: "a client's, which learns of the new master at its next refresh, every 5 s; the servers were ready at the earliest when the election was won, 0.6 s after the failure was known"
      - {quantity: falseFailovers > 0, seen: no, trials: 5, note: "docs/experiments/EXP-TIMING-coverage.md: none in any setting"}
      - {quantity: promoted, seen: yes, trials: 5, note: each run has a time of promotion}

apiVersion: rehearse/v1
kind: Scenario
metadata: {name: partition-minority}
spec:
  question: A master is cut off from the five other servers, not from its clients, for 40 s. When does it stop taking writes, and what of them is lost?
  timeline:
    - at: 0s
      cut: {node: c-1, for: 40.217s, clients: both}
  until: {atMost: 60s}
  observed:
    source: "Ss0Mae/redis-ha-chat-lab, docs/results.md section 1 (five runs) and docs/timelines/20260905-002601-cluster.md (one)"
    values:
      - quantity: milestones.failed
        seen: 6.697s
        range: 6.68s..6.8s
        trials: 5
        note: "as in lab-nt-5s. Smallest and largest of the five: 6.547 and 7.636 s"
      - {quantity: promoted, seen: yes, trials: 5, note: each run has a time of promotion}
      - {quantity: milestones.promoted, seen: 7.794s, range: 7.69s..7.81s, note: "one run: 00:26:50.148 in the log, after a fault at 42.354 that may have been up to 100 ms before that"}
      - quantity: writesLost
        seen: 151
        range: 135..310
        trials: 5
        note: "counted by keys with a wrong value: two writes to one key count once, and a later write hides an earlier one, so that the true number is higher; at most all of the 45 writes a second for 6.8 s"
      - quantity: milestones.demoted
        seen: 40.521s
        range: 40.217s..40.53s
        note: "one run: seen at 27:22.875 by a poll every 200 ms, after the cut was taken away by 22.571; before that it can't be"

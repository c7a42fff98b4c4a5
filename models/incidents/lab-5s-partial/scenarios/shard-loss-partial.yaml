apiVersion: rehearse/v1
kind: Scenario
metadata: {name: shard-loss-partial}
spec:
  question: A master and its only replica are killed together, with cluster-require-full-coverage no. What do the other shards still serve?
  timeline:
    - at: 0s
      kill: {target: [process/0, process/3]}
  until: {atMost: 40s}
  observed:
    source: "Ss0Mae/redis-ha-chat-lab, docs/experiments/EXP-H-slot-gap.md: five runs"
    values:
      - {quantity: milestones.stateDown < 40s, seen: no, trials: 5, note: "no second without a success, and only timeouts, none of them CLUSTERDOWN"}
      - {quantity: milestones.failed < 40s, seen: yes, trials: 5, note: 5.555 to 6.922 s; the median is not given}
      - {quantity: promoted, seen: no, trials: 5, note: nobody is left to stand}
      - {quantity: outage.anySlot > 39s, seen: yes, trials: 5, note: until both were started again after 40 s}

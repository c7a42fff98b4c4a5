apiVersion: rehearse/v1
kind: Scenario
metadata: {name: shard-loss}
spec:
  question: A master and its only replica are killed together, with cluster-require-full-coverage yes. What do the other shards still serve?
  timeline:
    - at: 0s
      kill: {target: [process/0, process/3]}
  until: {atMost: 40s}
  observed:
    source: "Ss0Mae/redis-ha-chat-lab, docs/experiments/EXP-H-slot-gap.md: five runs"
    values:
      - quantity: milestones.failed
        seen: 6.665s
        range: 6.65s..6.77s
        trials: 5
        note: "as in lab-nt-5s. Smallest and largest of the five: 6.215 and 7.112 s"
      - {quantity: milestones.stateDown < 40s, seen: yes, trials: 5, note: "every server refused every slot (CLUSTERDOWN), 33 s without a success"}
      - {quantity: promoted, seen: no, trials: 5, note: nobody is left to stand}
      - {quantity: outage.anySlot > 39s, seen: yes, trials: 5, note: until both were started again after 40 s}

apiVersion: rehearse/v1
kind: Scenario
metadata: {name: mass-failover}
spec:
  question: All 40 servers of one of three machines are stopped. Are all 20 shards taken over at once?
  timeline:
    - at: 0s
      kill: {node: machine-1}
  until: {atMost: 100s}
  observed:
    source: "https://github.com/redis/redis/issues/3770"
    values:
      - {quantity: outage.anySlot > 60s, seen: 2 of 9, note: "repeated 8 or 9 times, reproduced twice: one shard or two came 60 s after the others"}
      - {quantity: promoted, seen: yes, trials: 9, note: most shards were taken over within 30 s each time}

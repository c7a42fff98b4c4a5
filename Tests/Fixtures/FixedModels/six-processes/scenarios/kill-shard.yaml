apiVersion: rehearse/v1
kind: Scenario
metadata:
  name: kill-shard
spec:
  question: A master and its replicas are killed at once. What do the other shards still serve?
  timeline:
    - at: 0s
      kill: {shard: any}
  until: {atMost: 60s}

apiVersion: rehearse/v1
kind: Scenario
metadata: {name: epoch-tie}
spec:
  question: Three of seven primaries freeze together. Can two of their replicas stand in the same epoch, and what does that cost?
  timeline:
    - at: 0s
      freeze: {target: [process/0, process/1, process/2]}
  until: {atMost: 60s}
  observed:
    source: "https://github.com/valkey-io/valkey/issues/1640"
    values:
      - quantity: outage.anySlot > 20s
        seen: yes
        note: "two replicas asked 2 ms apart for votes in epoch 9; one of them won only 20.8 s later. A test that fails now and then: how often is not said"
      - {quantity: promoted, seen: yes, note: all three shards were taken over in the end}

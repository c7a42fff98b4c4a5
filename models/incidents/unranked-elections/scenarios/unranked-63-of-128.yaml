apiVersion: rehearse/v1
kind: Scenario
metadata: {name: unranked-63-of-128}
spec:
  question: 63 of 128 masters are killed at once. Are all slots served again within 160 s?
  timeline:
    - at: 0s
      kill: {role: master, count: 63}
  until: {atMost: 170s}
  observed:
    source: "https://github.com/redis/redis/pull/9801"
    values:
      - quantity: outage.anySlot < 160s
        seen: 3 of 900
        note: "without ranks: 897 runs were given up after 160 s"

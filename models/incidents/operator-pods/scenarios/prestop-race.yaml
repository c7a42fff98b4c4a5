apiVersion: rehearse/v1
kind: Scenario
metadata: {name: prestop-race}
spec:
  question: >
    A pod's preStop hook sends CLUSTER FAILOVER to a replica and returns at once, and SIGTERM follows. Does the old
    master live long enough to hand over?
  timeline:
    - at: 0s
      failover: {replicasOf: {pod: redis-cluster-0}}
    - at: 0s
      delete: {pod: redis-cluster-0}
  until: {atMost: 5min}
  observed:
    source: "https://github.com/OT-CONTAINER-KIT/redis-operator/issues/1855"
    values:
      - quantity: milestones.promoted > 5s
        seen: yes
        note: "the failover may be aborted by the old master's end; a replica is then elected only after the node timeout. How often is not said; the node timeout, 5 s, is the operator's default"
      - {quantity: promoted, seen: yes, note: "by one way or by the other, on every restart of a master"}

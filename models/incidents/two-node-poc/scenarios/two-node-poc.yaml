apiVersion: rehearse/v1
kind: Scenario
metadata: {name: two-node-poc}
spec:
  question: A master's pod is deleted under a node timeout of 15 s. Is its replica promoted before the pod is back?
  timeline:
    - at: 0s
      delete: {pod: redis-cluster-0}
  until: {atMost: 5min}
  observed:
    source: "Redis Operator vs Bitnami Helm (PoC), the part about the chart: one run, watched by hand"
    values:
      - {quantity: promoted, seen: no, note: the pod came back as a master; its image was there}
      - {quantity: recovered, seen: yes, note: without anybody's help}
      - quantity: outage.anySlot
        seen: 7s
        range: 6s..25.5s
        note: "the pod restarts in about 7 s, read off kubectl get pods -w in whole seconds; recovery is said to take about 25 s, of what is not said. Its slots were served at the earliest when it ran, and not later than that"

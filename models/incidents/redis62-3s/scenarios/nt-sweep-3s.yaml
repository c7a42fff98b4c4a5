apiVersion: rehearse/v1
kind: Scenario
metadata: {name: nt-sweep-3s}
spec:
  question: A master is killed (kill -9) under a node timeout of 3 s. For how long can a client not write?
  timeline:
    - at: 0s
      kill: {process: 0}
  until: {atMost: 60s}
  observed:
    source: "the report that environment.yaml names, section 13.2: one run of a client that measures in ms"
    values:
      - quantity: outage.anySlot
        seen: 4.849s
        range: 4.23s..4.85s
        note: "a client's; its timeout is 300 ms and it then asks for the topology, so that the servers were ready at most twice that before it"

# Six bare processes on two hosts that are joined by one link. Host b holds the minority of the masters: when it is lost,
# the majority on a fails it over. When a is lost, nothing can be promoted.
apiVersion: rehearse/v1
kind: Environment
metadata:
  name: two-hosts
spec:
  engine: redis:7.0
  cluster:
    masters: 3
    replicasPerMaster: 1
  # Masters are processes 0, 1, 2; their replicas 3, 4, 5 in the same order.
  hosts:
    - {name: a, processes: [0, 1, 5]}
    - {name: b, processes: [2, 3, 4]}
  storage: local
  redisConf:
    cluster-node-timeout: 5000
    appendonly: "yes"
    appendfsync: everysec
    save: ""

  network:
    withinHost: {lognormal: {p50: 40us, p99: 150us}, source: guess}
    betweenHosts: {lognormal: {p50: 200us, p99: 1ms}, source: "guess: one switch"}
    delayedAcknowledgements:
      value: false
      source: a bus message of 2256 bytes exceeds one segment at MTU 1500, so Linux acknowledges it at once
    staleNeighbour:
      uniform: {min: 8s, max: 50s}
      source: "Linux net/ipv4/arp.c: reachable for 15 to 45 s, 5 s of delay, 3 probes"
    unreachableAfter: {constant: 3s, source: "Linux net/ipv4/arp.c: 3 probes, one a second"}

  process:
    wakeUp: {lognormal: {p50: 100us, p99: 600us}, source: "guess: the tick of 7.0.15 was measured, 100.24 to 101.4 ms on average"}
    tickCost: {lognormal: {p50: 60us, p99: 250us}, source: guess}
    packetCost: {lognormal: {p50: 25us, p99: 120us}, source: guess}
    startUp: {lognormal: {p50: 15ms, p99: 60ms}, source: guess}

  disk:
    save: {lognormal: {p50: 60us, p99: 500us}, source: guess}
    sync: {lognormal: {p50: 1.2ms, p99: 12ms}, source: guess}

  load: {value: 0, source: "guess: nothing is written"}

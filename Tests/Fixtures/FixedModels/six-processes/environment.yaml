# Three masters and three replicas of Redis 7.0.15 as bare processes on one host's loopback: no Kubernetes, no NFS.
# This is the model that is held against measured clusters.
apiVersion: rehearse/v1
kind: Environment
metadata:
  name: six-processes
spec:
  engine: redis:7.0
  cluster:
    masters: 3
    replicasPerMaster: 1
  hosts:
    - {name: host, processes: [0, 1, 2, 3, 4, 5]}
  storage: local
  # As in the measurements.
  redisConf:
    cluster-node-timeout: 5000
    appendonly: "yes"
    appendfsync: everysec
    save: ""

  network:
    withinHost: {lognormal: {p50: 40us, p99: 150us}, source: "guess: loopback on a machine with other work"}
    delayedAcknowledgements: {value: true, source: "measured on 7.0.15, loopback: the winner's PONG came 40 to 45 ms late at 75 % of the nodes"}

  process:
    wakeUp: {lognormal: {p50: 100us, p99: 600us}, source: "guess: the tick of 7.0.15 was measured, 100.24 to 101.4 ms on average"}
    tickCost: {lognormal: {p50: 60us, p99: 250us}, source: guess}
    packetCost: {lognormal: {p50: 25us, p99: 120us}, source: guess}
    startUp: {lognormal: {p50: 15ms, p99: 60ms}, source: guess}

  disk:
    save: {lognormal: {p50: 60us, p99: 500us}, source: guess}
    sync: {lognormal: {p50: 1.2ms, p99: 12ms}, source: "guess: ext4 on a shared disk; a vote took 1 to 45 ms, 6 on average, measured on 7.0.15"}

  load: {value: 0, source: the measured clusters were idle}

# Three masters and three replicas of Redis 7.0.15 as bare processes on one host's loopback: no Kubernetes, no NFS.
# The simulation is validated against recordings of this cluster.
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
    wakeUp: {quantiles: {p1: 68us, p10: 103us, p25: 136us, p50: 147us, p75: 157us, p90: 174us, p95: 199us, p99: 2.1ms}, source: "measured: waits of six servers of 7.0.15 on a virtual machine with 2 cores that had other work, as it had in the recorded trials; 1,963 ticks"}
    tickCost: {quantiles: {p1: 77us, p10: 102us, p50: 147us, p90: 192us, p99: 322us}, source: as wakeUp}
    packetCost: {quantiles: {p1: 8us, p10: 11us, p25: 21us, p50: 38us, p75: 57us, p95: 136us}, source: as wakeUp}
    connectCost: {lognormal: {p50: 120us, p99: 400us}, source: "as wakeUp: by so much ticks were longer with a dead peer"}
    startUp: {lognormal: {p50: 15ms, p99: 60ms}, source: guess}

  disk:
    save: {lognormal: {p50: 26us, p99: 200us}, source: "measured: 66 saves of nodes.conf on ext4, without their fsync"}
    sync: {lognormal: {p50: 1.2ms, p99: 12ms}, source: "guess: ext4 on a shared disk; a vote took 1 to 45 ms, 6 on average, measured on 7.0.15"}

  load: {value: 0, source: the measured clusters were idle}

# The six processes of one host, each with its AOF and nodes.conf on its own mount of one NFS server (knfsd, v4.1, sync,
# hard mounts). The bus and the clients never cross the path to the server.
#
# The two knobs: --set environment.nfs.rtt=50ms, and --set environment.load=60 (writes per second and master).
apiVersion: rehearse/v1
kind: Environment
metadata:
  name: six-on-nfs
spec:
  engine: redis:7.0
  cluster:
    masters: 3
    replicasPerMaster: 1
  hosts:
    - {name: host, processes: [0, 1, 2, 3, 4, 5]}
  storage: nfs
  redisConf:
    cluster-node-timeout: 5000
    appendonly: "yes"
    appendfsync: everysec
    save: ""

  network:
    withinHost: {lognormal: {p50: 40us, p99: 150us}, source: "guess: loopback on a machine with other work"}
    delayedAcknowledgements: {value: true, source: "measured on 7.0.15, loopback"}

  process:
    wakeUp: {lognormal: {p50: 100us, p99: 600us}, source: "guess: the tick of 7.0.15 was measured, 100.24 to 101.4 ms on average"}
    tickCost: {lognormal: {p50: 60us, p99: 250us}, source: guess}
    packetCost: {lognormal: {p50: 25us, p99: 120us}, source: guess}
    startUp: {lognormal: {p50: 15ms, p99: 60ms}, source: guess}

  nfs:
    rtt: {constant: 200us, source: "guess: a LAN's round trip"}
    commit: {lognormal: {p50: 300us, p99: 3ms}, source: "measured median with 7.0.15 on knfsd: 0.34 ms for an fsync at no round trip; the tail is a guess"}
    service: {lognormal: {p50: 30us, p99: 200us}, source: guess}
    export: {value: sync, source: "the measured server: rw,sync,no_root_squash"}
    version: {value: "4.1", source: the measured client}
    grace: {uniform: {min: 1.1s, max: 2.2s}, source: "measured on knfsd, Linux 6.1: all clients reclaim and end it early"}
    lease: {uniform: {min: 90s, max: 93s}, source: "measured on knfsd, Linux 6.1"}

  load: {value: 0, source: "guess: idle"}

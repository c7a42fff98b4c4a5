# 60 masters and 60 replicas, spread evenly over three hosts (redis/redis#3770, Redis 3.0.4). The model uses Redis 6.2,
# whose elections have the same delays and retries.
apiVersion: rehearse/v1
kind: Environment
metadata: {name: mass-failover}
spec:
  engine: redis:6.2
  cluster: {masters: 60, replicasPerMaster: 1}
  hosts:
    - {name: machine-1}
    - {name: machine-2}
    - {name: machine-3}
  storage: local
  redisConf:
    # Not named: retries come after four node timeouts, and the two late shards were 60 s late.
    cluster-node-timeout: 15000
    appendonly: "no"
  network:
    betweenHosts: {lognormal: {p50: 200us, p99: 1ms}, source: "guess: one switch"}

# Redis 6.2.14, compiled, three masters and three replicas on one machine's loopback (WSL, Ubuntu 24.04), node timeout
# 5 s. Sections 1, 9 and 13 of "Redis 6 集群故障转移测试" (a failover test, published on GitHub).
apiVersion: rehearse/v1
kind: Environment
metadata: {name: redis62-5s}
spec:
  engine: redis:6.2
  cluster: {masters: 3, replicasPerMaster: 1}
  hosts:
    - {name: host, processes: [0, 1, 2, 3, 4, 5]}
  storage: local
  redisConf:
    cluster-node-timeout: 5000
    cluster-require-full-coverage: "no"
    appendonly: "yes"
    appendfsync: everysec
    repl-backlog-size: 100mb

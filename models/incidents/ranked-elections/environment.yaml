# 128 masters and as many replicas, with elections ranked by the dead master. redis/redis#9801 proposed that, and
# Valkey has it since 8.1.
apiVersion: rehearse/v1
kind: Environment
metadata: {name: ranked-elections}
spec:
  engine: valkey:9.0
  cluster: {masters: 128, replicasPerMaster: 1}
  storage: local
  redisConf:
    # Not named: the default.
    cluster-node-timeout: 15000
    appendonly: "no"

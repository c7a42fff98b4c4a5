kind: ConfigMap
metadata: {name: conf}
data:
  redis.conf: |
    cluster-enabled yes
    cluster-node-timeout 15000
    appendonly no
    maxmemory 2gb
    maxmemory-policy allkeys-lru
    save ""
    dir /data
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis}
spec:
  replicas: 12
  selector: {matchLabels: {app: redis}}
  template:
    metadata: {labels: {app: redis}}
    spec:
      containers:
        - name: redis
          image: redis:7.2
          command: [redis-server, /conf/redis.conf]
          volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /data}]
      volumes: [{name: conf, configMap: {name: conf}}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 30Gi}}}

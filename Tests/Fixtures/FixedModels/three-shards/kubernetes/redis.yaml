# Each shard in a StatefulSet of its own.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis-shard-0}
spec:
  replicas: 2
  selector: {matchLabels: {app: redis, shard: "0"}}
  template:
    metadata: {labels: {app: redis, shard: "0"}}
    spec:
      terminationGracePeriodSeconds: 30
      containers:
        - name: redis
          image: redis:7.0.15
          command: [redis-server, /conf/redis.conf]
          ports: [{containerPort: 6379}]
          volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /data}]
      volumes: [{name: conf, configMap: {name: conf}}]
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis-shard-1}
spec:
  replicas: 2
  selector: {matchLabels: {app: redis, shard: "1"}}
  template:
    metadata: {labels: {app: redis, shard: "1"}}
    spec:
      terminationGracePeriodSeconds: 30
      containers:
        - name: redis
          image: redis:7.0.15
          command: [redis-server, /conf/redis.conf]
          ports: [{containerPort: 6379}]
          volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /data}]
      volumes: [{name: conf, configMap: {name: conf}}]
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis-shard-2}
spec:
  replicas: 2
  selector: {matchLabels: {app: redis, shard: "2"}}
  template:
    metadata: {labels: {app: redis, shard: "2"}}
    spec:
      terminationGracePeriodSeconds: 30
      containers:
        - name: redis
          image: redis:7.0.15
          command: [redis-server, /conf/redis.conf]
          ports: [{containerPort: 6379}]
          volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /data}]
      volumes: [{name: conf, configMap: {name: conf}}]
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}

# As operators make them: the masters in one StatefulSet, their replicas in another.
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis-follower}
spec:
  replicas: 3
  selector: {matchLabels: {app: redis, role: follower}}
  template:
    metadata: {labels: {app: redis, role: follower}}
    spec:
      terminationGracePeriodSeconds: 20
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
metadata: {name: redis-leader}
spec:
  replicas: 3
  selector: {matchLabels: {app: redis, role: leader}}
  template:
    metadata: {labels: {app: redis, role: leader}}
    spec:
      terminationGracePeriodSeconds: 40
      containers:
        - name: redis
          image: redis:7.0.15
          command: [redis-server, /conf/redis.conf]
          ports: [{containerPort: 6379}]
          volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /data}]
      volumes: [{name: conf, configMap: {name: conf}}]
  volumeClaimTemplates:
    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}

# Synthetic: a cache of sessions. It evicts keys when it is full, and saves nothing.
apiVersion: v1
kind: ConfigMap
metadata:
  name: sessions
  namespace: shop
data:
  redis.conf: |
    cluster-enabled yes
    cluster-node-timeout 5000
    dir /data
    protected-mode no
    appendonly no
    save ""
    maxmemory 1gb
    maxmemory-policy allkeys-lru
---
apiVersion: v1
kind: Service
metadata:
  name: sessions
  namespace: shop
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: sessions}
  ports:
    - {name: client, port: 6379}
    - {name: bus, port: 16379}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: sessions
  namespace: shop
spec:
  serviceName: sessions
  replicas: 6
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: sessions}
  template:
    metadata:
      labels: {app: sessions}
    spec:
      containers:
        - name: redis
          image: redis:8.8.0
          command: [redis-server, /etc/redis/redis.conf]
          ports:
            - {name: client, containerPort: 6379}
            - {name: bus, containerPort: 16379}
          resources:
            requests: {cpu: 500m, memory: 2Gi}
            limits: {memory: 2Gi}
          readinessProbe:
            exec:
              command: [sh, -c, redis-cli ping | grep -q PONG]
            periodSeconds: 5
          volumeMounts:
            - {name: config, mountPath: /etc/redis}
            - {name: data, mountPath: /data}
      volumes:
        - name: config
          configMap: {name: sessions}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: longhorn
        resources:
          requests: {storage: 5Gi}

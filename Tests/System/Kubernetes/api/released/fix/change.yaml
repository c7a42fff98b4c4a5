apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache, namespace: released}
spec:
  serviceName: cache
  replicas: 6
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: cache}
  template:
    metadata:
      labels: {app: cache}
    spec:
      containers:
        - name: redis
          image: "redis:7.2.11"
          command: [redis-server, "/etc/redis/redis.conf"]
          args:
            - "--requirepass"
            - "$(REDIS_PASSWORD)"
            - "--masterauth"
            - "$(REDIS_PASSWORD)"
          env:
            - {name: COLOUR, value: red}
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef: {name: cache, key: password}
          ports:
            - {name: redis, containerPort: 6379}
          volumeMounts:
            - {name: config, mountPath: "/etc/redis"}
            - {name: data, mountPath: "/data"}
      volumes:
        - name: config
          configMap: {name: cache}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: "1Gi"}

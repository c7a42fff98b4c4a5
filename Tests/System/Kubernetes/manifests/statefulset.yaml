apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: cache
  namespace: shop
spec:
  serviceName: cache
  replicas: 6
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app: cache
  template:
    metadata:
      labels:
        app: cache
    spec:
      containers:
        - name: redis
          image: redis:8.8.0
          command: [redis-server, /etc/redis/redis.conf]
          args: [--requirepass, $(REDIS_PASSWORD), --masterauth, $(REDIS_PASSWORD)]
          # redis-cli does not read this variable, so every command has to log in by itself.
          env:
            - name: REDIS_PASSWORD
              valueFrom:
                secretKeyRef: {name: cache, key: password}
          ports:
            - {name: redis, containerPort: 6379}
          volumeMounts:
            - {name: config, mountPath: /etc/redis}
            - {name: data, mountPath: /data}
      volumes:
        - name: config
          configMap: {name: cache}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}

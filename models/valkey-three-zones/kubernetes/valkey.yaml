# Synthetic: a Valkey cluster for shopping carts, with one pod on each worker and two in each zone.
apiVersion: v1
kind: ConfigMap
metadata:
  name: carts
  namespace: shop
data:
  valkey.conf: |
    cluster-enabled yes
    cluster-node-timeout 5000
    dir /data
    appendonly yes
    save ""
    maxmemory 2gb
---
apiVersion: v1
kind: Service
metadata:
  name: carts
  namespace: shop
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app: carts}
  ports:
    - {name: client, port: 6379}
    - {name: bus, port: 16379}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: carts
  namespace: shop
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: carts}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: carts
  namespace: shop
spec:
  serviceName: carts
  replicas: 6
  podManagementPolicy: Parallel
  selector:
    matchLabels: {app: carts}
  template:
    metadata:
      labels: {app: carts}
    spec:
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: kubernetes.io/hostname
              labelSelector:
                matchLabels: {app: carts}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector:
            matchLabels: {app: carts}
      containers:
        - name: valkey
          image: valkey/valkey:9.0.4
          command: [valkey-server, /etc/valkey/valkey.conf]
          ports:
            - {name: client, containerPort: 6379}
            - {name: bus, containerPort: 16379}
          resources:
            requests: {cpu: "1", memory: 4Gi}
            limits: {memory: 4Gi}
          readinessProbe:
            exec:
              command: [sh, -c, valkey-cli ping | grep -q PONG]
            periodSeconds: 5
          volumeMounts:
            - {name: config, mountPath: /etc/valkey}
            - {name: data, mountPath: /data}
      volumes:
        - name: config
          configMap: {name: carts}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        storageClassName: gp3
        resources:
          requests: {storage: 20Gi}

kind: Node
metadata: {name: worker-1, labels: {kubernetes.io/hostname: worker-1}}
status: {allocatable: {cpu: "4", memory: 8Gi, pods: "110"}, nodeInfo: {kubeletVersion: v1.31.4}}
---
kind: Node
metadata: {name: worker-2, labels: {kubernetes.io/hostname: worker-2}}
status: {allocatable: {cpu: "4", memory: 8Gi, pods: "110"}, nodeInfo: {kubeletVersion: v1.31.4}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis, namespace: shop, uid: a}
spec:
  replicas: 6
  podManagementPolicy: Parallel
  selector: {matchLabels: {app: redis}}
  template:
    metadata: {labels: {app: redis}}
    spec:
      containers:
        - name: redis
          image: redis:7.2
          args: [--cluster-enabled, "yes", --cluster-node-timeout, "5000", --cluster-replica-no-failover, "yes"]
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
kind: Pod
metadata: {name: redis-0, namespace: shop, labels: {app: redis}}
spec: {nodeName: worker-1, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.1}
---
kind: Pod
metadata: {name: redis-1, namespace: shop, labels: {app: redis}}
spec: {nodeName: worker-2, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.2}
---
kind: Pod
metadata: {name: redis-2, namespace: shop, labels: {app: redis}}
spec: {nodeName: worker-1, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.3}
---
kind: Pod
metadata: {name: redis-3, namespace: shop, labels: {app: redis}}
spec: {nodeName: worker-2, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.4}
---
kind: Pod
metadata: {name: redis-4, namespace: shop, labels: {app: redis}}
spec: {nodeName: worker-1, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.5}
---
kind: Pod
metadata: {name: redis-5, namespace: shop, labels: {app: redis}}
spec: {nodeName: worker-2, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.6}

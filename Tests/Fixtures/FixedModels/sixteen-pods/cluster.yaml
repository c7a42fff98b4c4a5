kind: ConfigMap
metadata: {name: conf}
data:
  redis.conf: |
    cluster-enabled yes
    cluster-node-timeout 15000
    appendonly yes
    save ""
    dir /data
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: redis}
spec:
  replicas: 16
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
---
kind: Node
metadata:
  name: w0
  labels: {kubernetes.io/hostname: w0, topology.kubernetes.io/zone: z0}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}}
---
kind: Node
metadata:
  name: w1
  labels: {kubernetes.io/hostname: w1, topology.kubernetes.io/zone: z1}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}}
---
kind: Node
metadata:
  name: w2
  labels: {kubernetes.io/hostname: w2, topology.kubernetes.io/zone: z2}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}}
---
kind: Node
metadata:
  name: w3
  labels: {kubernetes.io/hostname: w3, topology.kubernetes.io/zone: z0}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}}
---
kind: Node
metadata:
  name: w4
  labels: {kubernetes.io/hostname: w4, topology.kubernetes.io/zone: z1}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}}
---
kind: Node
metadata:
  name: w5
  labels: {kubernetes.io/hostname: w5, topology.kubernetes.io/zone: z2}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata:
  name: disks
  annotations: {storageclass.kubernetes.io/is-default-class: "true"}
provisioner: ebs.csi.aws.com
volumeBindingMode: WaitForFirstConsumer
---
kind: Pod
metadata: {name: redis-0, labels: {app: redis}}
spec: {nodeName: w0, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.1}
---
kind: Pod
metadata: {name: redis-1, labels: {app: redis}}
spec: {nodeName: w1, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.2}
---
kind: Pod
metadata: {name: redis-2, labels: {app: redis}}
spec: {nodeName: w2, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.3}
---
kind: Pod
metadata: {name: redis-3, labels: {app: redis}}
spec: {nodeName: w3, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.4}
---
kind: Pod
metadata: {name: redis-4, labels: {app: redis}}
spec: {nodeName: w4, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.5}
---
kind: Pod
metadata: {name: redis-5, labels: {app: redis}}
spec: {nodeName: w5, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.6}
---
kind: Pod
metadata: {name: redis-6, labels: {app: redis}}
spec: {nodeName: w0, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.7}
---
kind: Pod
metadata: {name: redis-7, labels: {app: redis}}
spec: {nodeName: w1, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.8}
---
kind: Pod
metadata: {name: redis-8, labels: {app: redis}}
spec: {nodeName: w1, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.9}
---
kind: Pod
metadata: {name: redis-9, labels: {app: redis}}
spec: {nodeName: w2, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.10}
---
kind: Pod
metadata: {name: redis-10, labels: {app: redis}}
spec: {nodeName: w3, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.11}
---
kind: Pod
metadata: {name: redis-11, labels: {app: redis}}
spec: {nodeName: w4, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.12}
---
kind: Pod
metadata: {name: redis-12, labels: {app: redis}}
spec: {nodeName: w5, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.13}
---
kind: Pod
metadata: {name: redis-13, labels: {app: redis}}
spec: {nodeName: w0, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.14}
---
kind: Pod
metadata: {name: redis-14, labels: {app: redis}}
spec: {nodeName: w1, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.15}
---
kind: Pod
metadata: {name: redis-15, labels: {app: redis}}
spec: {nodeName: w2, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.16}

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
  replicas: 60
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
kind: Node
metadata:
  name: w6
  labels: {kubernetes.io/hostname: w6, topology.kubernetes.io/zone: z0}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}}
---
kind: Node
metadata:
  name: w7
  labels: {kubernetes.io/hostname: w7, topology.kubernetes.io/zone: z1}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}}
---
kind: Node
metadata:
  name: w8
  labels: {kubernetes.io/hostname: w8, topology.kubernetes.io/zone: z2}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}}
---
kind: Node
metadata:
  name: w9
  labels: {kubernetes.io/hostname: w9, topology.kubernetes.io/zone: z0}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}}
---
kind: Node
metadata:
  name: w10
  labels: {kubernetes.io/hostname: w10, topology.kubernetes.io/zone: z1}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}}
---
kind: Node
metadata:
  name: w11
  labels: {kubernetes.io/hostname: w11, topology.kubernetes.io/zone: z2}
status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}}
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
spec: {nodeName: w6, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.7}
---
kind: Pod
metadata: {name: redis-7, labels: {app: redis}}
spec: {nodeName: w7, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.8}
---
kind: Pod
metadata: {name: redis-8, labels: {app: redis}}
spec: {nodeName: w8, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.9}
---
kind: Pod
metadata: {name: redis-9, labels: {app: redis}}
spec: {nodeName: w9, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.10}
---
kind: Pod
metadata: {name: redis-10, labels: {app: redis}}
spec: {nodeName: w10, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.11}
---
kind: Pod
metadata: {name: redis-11, labels: {app: redis}}
spec: {nodeName: w11, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.12}
---
kind: Pod
metadata: {name: redis-12, labels: {app: redis}}
spec: {nodeName: w0, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.13}
---
kind: Pod
metadata: {name: redis-13, labels: {app: redis}}
spec: {nodeName: w1, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.14}
---
kind: Pod
metadata: {name: redis-14, labels: {app: redis}}
spec: {nodeName: w2, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.15}
---
kind: Pod
metadata: {name: redis-15, labels: {app: redis}}
spec: {nodeName: w3, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.16}
---
kind: Pod
metadata: {name: redis-16, labels: {app: redis}}
spec: {nodeName: w4, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.17}
---
kind: Pod
metadata: {name: redis-17, labels: {app: redis}}
spec: {nodeName: w5, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.18}
---
kind: Pod
metadata: {name: redis-18, labels: {app: redis}}
spec: {nodeName: w6, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.19}
---
kind: Pod
metadata: {name: redis-19, labels: {app: redis}}
spec: {nodeName: w7, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.20}
---
kind: Pod
metadata: {name: redis-20, labels: {app: redis}}
spec: {nodeName: w8, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.21}
---
kind: Pod
metadata: {name: redis-21, labels: {app: redis}}
spec: {nodeName: w9, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.22}
---
kind: Pod
metadata: {name: redis-22, labels: {app: redis}}
spec: {nodeName: w10, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.23}
---
kind: Pod
metadata: {name: redis-23, labels: {app: redis}}
spec: {nodeName: w11, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.24}
---
kind: Pod
metadata: {name: redis-24, labels: {app: redis}}
spec: {nodeName: w0, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.25}
---
kind: Pod
metadata: {name: redis-25, labels: {app: redis}}
spec: {nodeName: w1, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.26}
---
kind: Pod
metadata: {name: redis-26, labels: {app: redis}}
spec: {nodeName: w2, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.27}
---
kind: Pod
metadata: {name: redis-27, labels: {app: redis}}
spec: {nodeName: w3, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.28}
---
kind: Pod
metadata: {name: redis-28, labels: {app: redis}}
spec: {nodeName: w4, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.29}
---
kind: Pod
metadata: {name: redis-29, labels: {app: redis}}
spec: {nodeName: w5, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.30}
---
kind: Pod
metadata: {name: redis-30, labels: {app: redis}}
spec: {nodeName: w1, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.31}
---
kind: Pod
metadata: {name: redis-31, labels: {app: redis}}
spec: {nodeName: w2, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.32}
---
kind: Pod
metadata: {name: redis-32, labels: {app: redis}}
spec: {nodeName: w3, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.33}
---
kind: Pod
metadata: {name: redis-33, labels: {app: redis}}
spec: {nodeName: w4, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.34}
---
kind: Pod
metadata: {name: redis-34, labels: {app: redis}}
spec: {nodeName: w5, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.35}
---
kind: Pod
metadata: {name: redis-35, labels: {app: redis}}
spec: {nodeName: w6, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.36}
---
kind: Pod
metadata: {name: redis-36, labels: {app: redis}}
spec: {nodeName: w7, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.37}
---
kind: Pod
metadata: {name: redis-37, labels: {app: redis}}
spec: {nodeName: w8, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.38}
---
kind: Pod
metadata: {name: redis-38, labels: {app: redis}}
spec: {nodeName: w9, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.39}
---
kind: Pod
metadata: {name: redis-39, labels: {app: redis}}
spec: {nodeName: w10, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.40}
---
kind: Pod
metadata: {name: redis-40, labels: {app: redis}}
spec: {nodeName: w11, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.41}
---
kind: Pod
metadata: {name: redis-41, labels: {app: redis}}
spec: {nodeName: w0, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.42}
---
kind: Pod
metadata: {name: redis-42, labels: {app: redis}}
spec: {nodeName: w1, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.43}
---
kind: Pod
metadata: {name: redis-43, labels: {app: redis}}
spec: {nodeName: w2, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.44}
---
kind: Pod
metadata: {name: redis-44, labels: {app: redis}}
spec: {nodeName: w3, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.45}
---
kind: Pod
metadata: {name: redis-45, labels: {app: redis}}
spec: {nodeName: w4, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.46}
---
kind: Pod
metadata: {name: redis-46, labels: {app: redis}}
spec: {nodeName: w5, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.47}
---
kind: Pod
metadata: {name: redis-47, labels: {app: redis}}
spec: {nodeName: w6, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.48}
---
kind: Pod
metadata: {name: redis-48, labels: {app: redis}}
spec: {nodeName: w7, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.49}
---
kind: Pod
metadata: {name: redis-49, labels: {app: redis}}
spec: {nodeName: w8, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.50}
---
kind: Pod
metadata: {name: redis-50, labels: {app: redis}}
spec: {nodeName: w9, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.51}
---
kind: Pod
metadata: {name: redis-51, labels: {app: redis}}
spec: {nodeName: w10, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.52}
---
kind: Pod
metadata: {name: redis-52, labels: {app: redis}}
spec: {nodeName: w11, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.53}
---
kind: Pod
metadata: {name: redis-53, labels: {app: redis}}
spec: {nodeName: w0, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.54}
---
kind: Pod
metadata: {name: redis-54, labels: {app: redis}}
spec: {nodeName: w1, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.55}
---
kind: Pod
metadata: {name: redis-55, labels: {app: redis}}
spec: {nodeName: w2, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.56}
---
kind: Pod
metadata: {name: redis-56, labels: {app: redis}}
spec: {nodeName: w3, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.57}
---
kind: Pod
metadata: {name: redis-57, labels: {app: redis}}
spec: {nodeName: w4, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.58}
---
kind: Pod
metadata: {name: redis-58, labels: {app: redis}}
spec: {nodeName: w5, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.59}
---
kind: Pod
metadata: {name: redis-59, labels: {app: redis}}
spec: {nodeName: w6, containers: [{name: redis, image: "redis:7.2"}]}
status: {phase: Running, podIP: 10.0.0.60}

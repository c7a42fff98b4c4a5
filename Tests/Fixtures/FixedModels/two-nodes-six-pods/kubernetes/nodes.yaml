# The three machines, as far as the deployment guide describes them. Their size is not in the guide: two cores and 4 GiB
# are a guess; the placement of the pods is the same for any two equal workers that hold them.
apiVersion: v1
kind: Node
metadata:
  name: master
  labels:
    kubernetes.io/hostname: master
    node-role.kubernetes.io/master: ""
spec:
  podCIDR: 10.244.0.0/24
  taints:
    - key: node-role.kubernetes.io/master
      effect: NoSchedule
status:
  addresses:
    - type: InternalIP
      address: 192.168.56.101
  allocatable:
    cpu: "2"
    memory: 4Gi
    pods: "110"
  nodeInfo:
    kubeletVersion: v1.17.4
---
apiVersion: v1
kind: Node
metadata:
  name: node1
  labels:
    kubernetes.io/hostname: node1
spec:
  podCIDR: 10.244.1.0/24
status:
  addresses:
    - type: InternalIP
      address: 192.168.56.102
  allocatable:
    cpu: "2"
    memory: 4Gi
    pods: "110"
  nodeInfo:
    kubeletVersion: v1.17.4
---
apiVersion: v1
kind: Node
metadata:
  name: node2
  labels:
    kubernetes.io/hostname: node2
spec:
  podCIDR: 10.244.2.0/24
status:
  addresses:
    - type: InternalIP
      address: 192.168.56.103
  allocatable:
    cpu: "2"
    memory: 4Gi
    pods: "110"
  nodeInfo:
    kubeletVersion: v1.17.4

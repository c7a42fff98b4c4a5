# Synthetic: six EKS workers, two in each zone, with only the fields that Rehearse needs.
---
apiVersion: v1
kind: Node
metadata:
  name: worker-a1
  labels:
    kubernetes.io/hostname: worker-a1
    topology.kubernetes.io/zone: eu-west-1a
    eks.amazonaws.com/nodegroup: valkey
status:
  allocatable: {cpu: 1930m, memory: 7Gi, pods: "29"}
  nodeInfo: {kubeletVersion: v1.34.1, containerRuntimeVersion: "containerd://2.1.4"}
---
apiVersion: v1
kind: Node
metadata:
  name: worker-a2
  labels:
    kubernetes.io/hostname: worker-a2
    topology.kubernetes.io/zone: eu-west-1a
    eks.amazonaws.com/nodegroup: valkey
status:
  allocatable: {cpu: 1930m, memory: 7Gi, pods: "29"}
  nodeInfo: {kubeletVersion: v1.34.1, containerRuntimeVersion: "containerd://2.1.4"}
---
apiVersion: v1
kind: Node
metadata:
  name: worker-b1
  labels:
    kubernetes.io/hostname: worker-b1
    topology.kubernetes.io/zone: eu-west-1b
    eks.amazonaws.com/nodegroup: valkey
status:
  allocatable: {cpu: 1930m, memory: 7Gi, pods: "29"}
  nodeInfo: {kubeletVersion: v1.34.1, containerRuntimeVersion: "containerd://2.1.4"}
---
apiVersion: v1
kind: Node
metadata:
  name: worker-b2
  labels:
    kubernetes.io/hostname: worker-b2
    topology.kubernetes.io/zone: eu-west-1b
    eks.amazonaws.com/nodegroup: valkey
status:
  allocatable: {cpu: 1930m, memory: 7Gi, pods: "29"}
  nodeInfo: {kubeletVersion: v1.34.1, containerRuntimeVersion: "containerd://2.1.4"}
---
apiVersion: v1
kind: Node
metadata:
  name: worker-c1
  labels:
    kubernetes.io/hostname: worker-c1
    topology.kubernetes.io/zone: eu-west-1c
    eks.amazonaws.com/nodegroup: valkey
status:
  allocatable: {cpu: 1930m, memory: 7Gi, pods: "29"}
  nodeInfo: {kubeletVersion: v1.34.1, containerRuntimeVersion: "containerd://2.1.4"}
---
apiVersion: v1
kind: Node
metadata:
  name: worker-c2
  labels:
    kubernetes.io/hostname: worker-c2
    topology.kubernetes.io/zone: eu-west-1c
    eks.amazonaws.com/nodegroup: valkey
status:
  allocatable: {cpu: 1930m, memory: 7Gi, pods: "29"}
  nodeInfo: {kubeletVersion: v1.34.1, containerRuntimeVersion: "containerd://2.1.4"}

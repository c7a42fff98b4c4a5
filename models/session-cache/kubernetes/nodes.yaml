# Synthetic: three workers in one data centre, with only the fields that Rehearse needs.
---
apiVersion: v1
kind: Node
metadata:
  name: node1
  labels: {kubernetes.io/hostname: node1}
status:
  allocatable: {cpu: "8", memory: 15Gi, pods: "110"}
  nodeInfo: {kubeletVersion: v1.34.1}
---
apiVersion: v1
kind: Node
metadata:
  name: node2
  labels: {kubernetes.io/hostname: node2}
status:
  allocatable: {cpu: "8", memory: 15Gi, pods: "110"}
  nodeInfo: {kubeletVersion: v1.34.1}
---
apiVersion: v1
kind: Node
metadata:
  name: node3
  labels: {kubernetes.io/hostname: node3}
status:
  allocatable: {cpu: "8", memory: 15Gi, pods: "110"}
  nodeInfo: {kubeletVersion: v1.34.1}

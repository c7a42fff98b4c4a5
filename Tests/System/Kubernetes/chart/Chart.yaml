apiVersion: v2
name: small-redis-cluster
description: A Redis Cluster for Rehearse's Kubernetes test. It has the usual keys, but none for probes.
version: 1.0.0

# Synthetic: the workload of the whole cluster. `rehearse import` writes this file for a real one.
apiVersion: rehearse/v1
kind: Demand
metadata:
  name: valkey-three-zones
spec:
  keys: {value: 3M, growth: 3%/month, source: guess}
  keySize: {value: 32, source: guess}
  values:
    - {type: string, share: 100%, size: {value: 500, source: guess}}
  reads: {value: 12k/s, growth: 3%/month, source: guess}
  writes: {value: 1500/s, growth: 3%/month, source: guess}
  # Client connections to each server.
  connections: {value: 100, source: guess}

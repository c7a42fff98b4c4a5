# Synthetic: the workload of the whole cluster. The number of keys follows from the new keys and their TTL.
apiVersion: rehearse/v1
kind: Demand
metadata:
  name: session-cache
spec:
  newKeys: {value: 500/s, growth: 8%/month, source: guess}
  expiring: 100%
  lifetime: 1h
  keySize: {value: 40, source: guess}
  values:
    - {type: string, share: 100%, size: {value: 900, source: guess}}
  reads: {value: 9k/s, growth: 8%/month, source: guess}
  writes: {value: 900/s, growth: 8%/month, source: guess}
  # Client connections to each server.
  connections: {value: 100, source: guess}

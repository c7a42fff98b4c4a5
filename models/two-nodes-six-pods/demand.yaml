# The workload of the reference. It was not measured: these are estimates for a small service. Replace them with your own
# numbers, or measure a live cluster with `rehearse capacity --from HOST:PORT`.
apiVersion: rehearse/v1
kind: Demand
metadata:
  name: two-nodes-six-pods
spec:
  # Add "asOf: DATE" to your own numbers, so that they grow from that date to the current one.
  # Keys, reads and writes are for the whole cluster.
  keys: {value: 150000, growth: 8%/month, source: guess}
  keySize: {quantiles: {p0: 12, p50: 28, p100: 60}, source: guess}
  values:
    - {type: string, share: 85%, size: {lognormal: {p50: 180B, p99: 4KiB}, source: guess}}
    - {type: hash, share: 15%, elements: {value: 8, source: guess}, fieldSize: 12, size: 40}
  expiring: {value: 30%, source: guess}
  lifetime: {value: 1d, source: guess}
  reads: {value: 1500/s, growth: 8%/month, source: guess}
  writes: {value: 200/s, growth: 8%/month, source: guess}
  # Client connections to each server.
  connections: {value: 40, source: guess}
  pipelining: {value: 1, source: guess}
  hottestShard: {value: 1.2, source: guess}
  expect:
    latency: {p99: 10ms}
    timeout: 1s
    availability: 99.9%

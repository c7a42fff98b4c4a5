# What the applications want of the reference deployment, for `rehearse capacity`. The guide says nothing about it: these
# are guesses of a small service, to be replaced by yours, or by what `--from HOST:PORT` reads of a live cluster.
apiVersion: rehearse/v1
kind: Demand
metadata:
  name: two-nodes-six-pods
spec:
  # Add "asOf: DATE" to your own numbers, so that they grow from that date to the current one.
  # The whole cluster's.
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

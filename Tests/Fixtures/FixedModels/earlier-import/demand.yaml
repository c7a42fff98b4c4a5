# What the cluster held and was asked on 2026-12-26. It may grow: rehearse capacity asks for that.
apiVersion: rehearse/v1
kind: Demand
metadata: {name: "earlier-import"}
spec:
  asOf: 2026-12-26
  keys: {value: 0, source: "live: 6 servers, watched for 1 s"}
  reads: {value: 0, source: "live: 6 servers, watched for 1 s"}
  writes: {value: 0, source: "live: 6 servers, watched for 1 s"}
  connections: {value: 0.33, source: "live: 6 servers, watched for 1 s"}
  server:
    bundledAllocator: {value: false, source: "live: 6 servers, watched for 1 s"}

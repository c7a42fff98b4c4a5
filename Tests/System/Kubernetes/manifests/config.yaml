apiVersion: v1
kind: ConfigMap
metadata:
  name: cache
  namespace: shop
data:
  redis.conf: |
    # The password comes from the Secret "cache", by way of the container's arguments.
    cluster-enabled yes
    cluster-node-timeout 5000
    appendonly yes
    dir /data

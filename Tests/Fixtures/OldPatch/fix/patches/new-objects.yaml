apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: redis, namespace: shop}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app: redis}

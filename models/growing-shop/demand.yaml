# The example's history ends in 2026, so its date is fixed. Leave this out for a real cluster, whose history must age.
apiVersion: rehearse/v1
kind: Demand
metadata:
  name: growing-shop
spec:
  today: 2026-12-31

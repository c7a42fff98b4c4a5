# Synthetic: the placement and the roles. The workload comes from history.csv, whose 90 days are made up too.
apiVersion: rehearse/v1
kind: Environment
metadata:
  name: growing-shop
spec:
  kubernetes:
    placement:
      orders-0: worker-a1
      orders-1: worker-b1
      orders-2: worker-c1
      orders-3: worker-b2
      orders-4: worker-c2
      orders-5: worker-a2
  cluster:
    masters: 3
    replicasPerMaster: 1
    follows: [0, 1, 2]

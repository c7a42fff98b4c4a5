# Six pods of Bitnami's chart on two workers of kind, from "Redis Operator vs Bitnami Helm" (a PoC on GitHub). The masters
# are pods 0, 1 and 2; their replicas 3, 4 and 5 are where the replicas of 0, 1 and 2 were, under other ordinals.
apiVersion: rehearse/v1
kind: Environment
metadata: {name: two-node-poc}
spec:
  # The image is from May 2025; the nearest of the modelled engines.
  engine: redis:7.4
  kubernetes:
    placement:
      redis-cluster-0: worker
      redis-cluster-1: worker2
      redis-cluster-2: worker
      redis-cluster-3: worker2
      redis-cluster-4: worker
      redis-cluster-5: worker2
  cluster: {masters: 3, replicasPerMaster: 1}

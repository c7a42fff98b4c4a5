# Synthetic: the placement and the roles. For a real cluster, a dump and CLUSTER NODES provide them.
apiVersion: rehearse/v1
kind: Environment
metadata:
  name: valkey-three-zones
spec:
  kubernetes:
    placement:
      carts-0: worker-a1
      carts-1: worker-b1
      carts-2: worker-c1
      carts-3: worker-a2
      carts-4: worker-c2
      carts-5: worker-b2
  cluster:
    masters: 3
    replicasPerMaster: 1
    # carts-3, carts-4 and carts-5 replicate these masters. `valkey-cli --cluster create` knows nothing about zones, so
    # carts-0 and its only replica are both in eu-west-1a.
    follows: [0, 1, 2]

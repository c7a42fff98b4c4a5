# Synthetic: the placement and the roles. For a real cluster, a dump and CLUSTER NODES provide them.
apiVersion: rehearse/v1
kind: Environment
metadata:
  name: session-cache
spec:
  kubernetes:
    placement:
      sessions-0: node1
      sessions-1: node2
      sessions-2: node3
      sessions-3: node2
      sessions-4: node3
      sessions-5: node1
  cluster:
    masters: 3
    replicasPerMaster: 1
    follows: [0, 1, 2]

# Six pods of an operator on three workers, each with a disk that follows it. Anything that the reports
# (OT-CONTAINER-KIT/redis-operator#1797, #1855, rancher/rke2#3913) leave open has its default.
apiVersion: rehearse/v1
kind: Environment
metadata: {name: operator-pods}
spec:
  # The image of the report in which all pods are replaced.
  engine: redis:7.0
  cluster: {masters: 3, replicasPerMaster: 1}

image: redis:8.8.0
replicaCount: 6
volumeSize: 1Gi
# A Secret with the key "password". It is mounted as a file.
existingSecret: ""
resources: {}
affinity: {}
topologySpreadConstraints: []
lifecycleHooks: {}
pdb:
  create: false
  maxUnavailable: 1
extraDeploy: []
podAnnotations: {}
# A Job after each upgrade. Its finished pod stays.
job:
  enabled: false

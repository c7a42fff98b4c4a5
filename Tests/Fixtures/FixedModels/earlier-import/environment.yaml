# The cluster of 127.77.0.1:7611, as rehearse import found it on 2026-12-26. Its servers are redis 7.0.15 (INFO server).
# What is not here is guessed: rehearse check --verbose lists it.
apiVersion: rehearse/v1
kind: Environment
metadata: {name: "earlier-import"}
spec:
  engine: redis:7.0
  cluster:
    masters: 3
    replicasPerMaster: 1
    # follows: the master of each replica, by number. CLUSTER NODES tells it.
    follows: [2, 1, 0]
    created:
      nodeIds: ["aea7fcbe1f4a549d3540b95136bb46a1a2969dc4", "3777413df5c2f2cc70f70147eff8cb8f5ca09b64", "2cc68be673c7eaf301eee1770297520f5395f616", "9c51bce93c9c4312dd98facb9b0546ddd9efc790", "b03d5b07539f1df721403fbf5d611608ddf2471a", "2eb65ef9fd1c95fc8ae6c8f383aa5d8989eb3c07"]
      addresses: ["127.77.0.1:7611", "127.77.0.2:7611", "127.77.0.3:7611", "127.77.0.4:7611", "127.77.0.6:7611", "127.77.0.5:7611"]
      configEpochs: [1, 2, 3]
      slots: [0-5460, 5461-10922, 10923-16383]
      currentEpoch: 6
  hosts:
    - {name: "loopback", processes: [0, 1, 2, 3, 4, 5]}
  # storage: local or nfs. Redis doesn't know; a local disk is assumed.
  disturbances:
    forkPause: {quantiles: {p0: 405us, p50: 405us, p100: 424us}, source: "INFO: latest_fork_usec of 3 servers"}
  load: {value: "0", source: "INFO commandstats, watched for 1 s"}

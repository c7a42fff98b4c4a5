# The cluster of the network trials. Host a has the first master, and a replica of another shard.
apiVersion: rehearse/v1
kind: Environment
metadata:
  name: three-hosts
spec:
  engine: redis:8.8
  cluster:
    masters: 3
    replicasPerMaster: 1
  hosts:
    - {name: a, processes: [0, 5]}
    - {name: b, processes: [1, 3]}
    - {name: c, processes: [2, 4]}
  storage: local
  redisConf:
    cluster-node-timeout: 5000
    appendonly: "no"
    save: ""
  network:
    staleNeighbour:
      uniform: {min: 23s, max: 53s}
      source: "Linux net/ipv4/arp.c: reachable for 15 to 45 s after the last packet, 5 s of delay, 3 probes"
  load: {value: 20, source: "the lab's client"}

# Facts about the reference that its manifests don't contain, mostly latencies. A latency is a duration or a
# distribution. `source` says where a value comes from. The source `guess` marks an estimate, and `rehearse check`
# lists the estimates.
apiVersion: rehearse/v1
kind: Environment
metadata:
  name: two-nodes-six-pods
spec:
  engine: redis:7.0
  kubernetes:
    version: "1.17"
    # As observed. Without this, the scheduler places the pods in each run, in one of eight equally likely ways.
    placement:
      redis-app-0: node1
      redis-app-1: node2
      redis-app-2: node2
      redis-app-3: node1
      redis-app-4: node2
      redis-app-5: node1
  redis:
    statefulSet: redis-app
  # redis-trib made the first three pods masters and gave each one replica.
  cluster:
    masters: 3
    replicasPerMaster: 1
    # From CLUSTER NODES of the real cluster. Without this, the state is that after redis-cli --cluster create.
    created:
      nodeIds:
        - "07feeb4b72bd9c1c06a69091168a8aa4639eea23"
        - "2dc05ff2b52a1eed728872a9a4fe3271b9c28bca"
        - "5b53a30a686909e94f5d26fedef4e774ee501883"
        - "0f425d5feb3a9956a658c1452ba1234ddd33fad3"
        - "0acfbf921a73c141d9629d2ca0d41a95190e27c3"
        - "64cc1c51c2820ed546d855423f640e23c4180923"
      addresses: [10.244.1.77, 10.244.2.52, 10.244.2.53, 10.244.1.78, 10.244.2.54, 10.244.1.79]
      # The pod that created the cluster had 10.244.1.80, so that the next one on node1 gets 10.244.1.81.
      lastAddresses: {node1: 10.244.1.80}
      configEpochs: [2, 1, 5]
      currentEpoch: 5
      slots: [10923-16383, 5462-10922, 0-5461]

  network:
    withinHost: {lognormal: {p50: 60us, p99: 400us}, source: guess}
    betweenHosts: {lognormal: {p50: 250us, p99: 1.5ms}, source: guess}
    delayedAcknowledgements:
      value: false
      source: a bus message of 2256 bytes exceeds one segment at MTU 1500, so Linux acknowledges it at once
    staleNeighbour:
      uniform: {min: 8s, max: 50s}
      source: "Linux net/ipv4/arp.c: reachable for 15 to 45 s, 5 s of delay, 3 probes"
    unreachableAfter: {constant: 3s, source: "Linux net/ipv4/arp.c: 3 probes, one a second"}
    backend: {value: vxlan, source: "guess: flannel's default"}

  process:
    wakeUp: {quantiles: {p1: 110us, p10: 160us, p25: 190us, p50: 220us, p75: 255us, p90: 600us, p95: 1.2ms, p99: 2.6ms}, source: "measured: waits of six idle servers of 7.0.15 on a virtual machine with 2 cores, 3,940 ticks"}
    tickCost: {quantiles: {p1: 94us, p10: 140us, p50: 178us, p90: 250us, p99: 480us}, source: as wakeUp}
    packetCost: {quantiles: {p1: 8us, p10: 11us, p25: 25us, p50: 45us, p75: 58us, p95: 93us, p99: 175us}, source: as wakeUp}
    connectCost: {lognormal: {p50: 105us, p99: 400us}, source: "as wakeUp: by so much ticks were longer with a dead peer, 2,301 ticks"}
    startUp: {lognormal: {p50: 15ms, p99: 60ms}, source: guess}

  nfs:
    rtt: {constant: 200us, source: "guess: a LAN's round trip, as in the NFS measurements"}
    commit: {lognormal: {p50: 6ms, p99: 60ms}, source: "guess: a disk of a virtual machine, from fsync times that etcd users report"}
    service: {lognormal: {p50: 30us, p99: 200us}, source: guess}
    export: {value: sync, source: "exportfs -v of the reference: sync,wdelay"}
    version: {value: "4.1", source: CentOS 7 mounts v4.1 by default}
    grace: {uniform: {min: 1.1s, max: 2.2s}, source: "measured on knfsd, Linux 6.1: all clients reclaim and end it early"}
    lease: {uniform: {min: 90s, max: 93s}, source: "measured on knfsd, Linux 6.1"}

  kubernetesTimings:
    schedule: {lognormal: {p50: 10ms, p99: 100ms}, source: guess}
    bindToKubelet: {uniform: {min: 10ms, max: 100ms}, source: guess}
    podStart:
      lognormal: {p50: 3.5s, p99: 7.6s}
      source: "fitted to the reference's start gaps of 3, 4 and 7 s, image present"
    startRetryProbability: {value: 0.1, source: "guess: two of the reference's five gaps were 21 s"}
    startRetry: {constant: 10s, source: "kubernetes v1.17 pkg/kubelet: backOffPeriod"}
    removal: {uniform: {min: 1s, max: 12s}, source: "kubernetes v1.17 kubelet: clean-up loops of 1 to 2 s, status batches of 10 s"}
    sandboxStop: {uniform: {min: 100ms, max: 1s}, source: guess}
    controller: {lognormal: {p50: 50ms, p99: 500ms}, source: guess}
    containerRestart: {uniform: {min: 500ms, max: 2s}, source: "kubernetes v1.17 kubelet: relist each second; create and start are a guess"}
    registryCheck: {uniform: {min: 300ms, max: 3s}, source: "guess: a round trip to the registry at each restart, as the image has no tag"}
    imagePull: {uniform: {min: 10s, max: 25s}, source: "guess: the first start on a node without the image"}
    leaseRenew: {constant: 10s, source: "kubernetes v1.17 kubelet: a quarter of the lease of 40 s"}
    nodeMonitorPeriod: {constant: 5s, source: kube-controller-manager's default}
    # nodeMonitorGrace follows the release: 40 s before 1.32, and 50 s since.
    toleration: {constant: 300s, source: "kubernetes v1.17 admission plug-in DefaultTolerationSeconds"}
    endpoints: {uniform: {min: 10ms, max: 500ms}, source: guess}
    kubeProxy: {uniform: {min: 0s, max: 100ms}, source: "kubernetes v1.17 kube-proxy: no minimum between syncs"}
    dnsCache: {uniform: {min: 0s, max: 30s}, source: "kubeadm v1.17's Corefile: cache 30"}
    reboot: {lognormal: {p50: 45s, p99: 180s}, source: guess}

  # Pauses of healthy servers in a month of 30 days. They are used only to estimate false failovers.
  disturbances:
    forkPause:
      lognormal: {p50: 5ms, p99: 50ms}
      source: "guess: 9 to 23 ms for each GB (redis.io, latency), and volumes of 200M"
    forkPausesPerMonth: {value: 720, source: "guess: one an hour, as save 3600 1 asks for"}
    copyOnWritePause:
      lognormal: {p50: 20ms, p99: 1s}
      source: "guess: page faults after a fork; with huge pages beyond 2 s were reported (valkey-operator#434)"
    copyOnWritePausesPerMonth: {value: 720, source: "guess: one for each fork"}
    storageStall: {lognormal: {p50: 1s, p99: 30s}, source: "guess: a disk or an NFS server that hangs"}
    storageStallsPerMonth: {value: 4, source: "guess: one a week"}
    networkLoss: {lognormal: {p50: 500ms, p99: 20s}, source: "guess: a switch that restarts, a bond that fails over"}
    networkLossesPerMonth: {value: 2, source: "guess, of each machine"}

  # Writes per second and master. Under load a stalled NFS server freezes the servers; idle ones don't notice it.
  # The higher write rate of demand.yaml takes precedence. For an idle cluster, add --set environment.load=0.
  load: {value: 0, source: the real cluster was idle when it was observed}

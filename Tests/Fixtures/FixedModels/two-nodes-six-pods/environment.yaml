# What the manifests can't say about the reference deployment: how long things take. A value is one duration with its
# unit, or a distribution given by what people measure (quantiles, means). `source` says where it comes from; `guess` is
# a legal source, and `rehearse check` lists the guesses.
apiVersion: rehearse/v1
kind: Environment
metadata:
  name: two-nodes-six-pods
spec:
  engine: redis:7.0
  kubernetes:
    version: "1.17"
  redis:
    statefulSet: redis-app
  # redis-trib made the first three pods masters and gave each one replica.
  cluster:
    masters: 3
    replicasPerMaster: 1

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
    backend: {value: vxlan, source: "guess: flannel's default; the guide doesn't say"}

  process:
    wakeUp: {lognormal: {p50: 100us, p99: 600us}, source: "guess: the tick of 7.0.15 was measured, 100.24 to 101.4 ms on average"}
    tickCost: {lognormal: {p50: 60us, p99: 250us}, source: guess}
    packetCost: {lognormal: {p50: 25us, p99: 120us}, source: guess}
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
    leaseRenew: {constant: 10s, source: "kubernetes v1.17 kubelet: a quarter of the lease of 40 s"}
    nodeMonitorPeriod: {constant: 5s, source: kube-controller-manager's default}
    nodeMonitorGrace: {constant: 40s, source: "kube-controller-manager's default in v1.17"}
    toleration: {constant: 300s, source: "kubernetes v1.17 admission plug-in DefaultTolerationSeconds"}
    endpoints: {uniform: {min: 10ms, max: 500ms}, source: guess}
    kubeProxy: {uniform: {min: 0s, max: 100ms}, source: "kubernetes v1.17 kube-proxy: no minimum between syncs"}
    dnsCache: {uniform: {min: 0s, max: 30s}, source: "kubeadm v1.17's Corefile: cache 30"}
    reboot: {lognormal: {p50: 45s, p99: 180s}, source: guess}

  # Writes per second and master. Under load a stalled NFS server freezes the servers; idle ones don't notice it.
  load: {value: 0, source: the reference was idle during its drill}

format: "rehearse.sweep/v1"
version: "0.1.0"
platform: "processes"
roles:
  source: "stated"
model: "six-processes"
scenario: "kill-master"
seed: 1
engine: "redis:7.0"
question: "A master is killed (SIGKILL) and stays away. When is its replica promoted, and when is the cluster ok again?"
set: []
vary:
  cluster-node-timeout: ["2000", "5000"]
meanings:
  cluster-node-timeout: null
digest: "d7fa384371fa38358d7e13ffd8e5a60b2631c1912b7da7f5f599b02fa57cb19a"
complete: true
baseline: "cluster-node-timeout=2000"
alternatives:
  -
    set:
      cluster-node-timeout: "2000"
    replications: 20
    complete: true
    precision: null
    expectations: []
    statistics:
      "probabilities.promoted":
        value: 1
        interval: [0.838875, 1]
        unit: "share"
        difference: null
      "probabilities.recovered":
        value: 1
        interval: [0.838875, 1]
        unit: "share"
        difference: null
      "outage.anySlot p50":
        value: 3693.687
        interval: [3512.795, 3837.491]
        unit: "ms"
        difference: null
      "outage.anySlot p99":
        value: 4693.451
        interval: [4392.272, null]
        unit: "ms"
        difference: null
      "elections mean":
        value: 1
        interval: [1, 1]
        unit: "count"
        difference: null
      "falseFailovers mean":
        value: 0
        interval: [0, 0]
        unit: "count"
        difference: null
  -
    set:
      cluster-node-timeout: "5000"
    replications: 20
    complete: true
    precision: null
    expectations: []
    statistics:
      "probabilities.promoted":
        value: 1
        interval: [0.838875, 1]
        unit: "share"
        difference:
          value: 0
          interval: [-0.161125, 0.161125]
          visible: false
      "probabilities.recovered":
        value: 1
        interval: [0.838875, 1]
        unit: "share"
        difference:
          value: 0
          interval: [-0.161125, 0.161125]
          visible: false
      "outage.anySlot p50":
        value: 7929.026
        interval: [7520.027, 8112.805]
        unit: "ms"
        difference:
          value: 4235.339
          interval: [3942.214, 4434.113]
          visible: true
      "outage.anySlot p99":
        value: 9640.836
        interval: [9247.055, null]
        unit: "ms"
        difference:
          value: 4947.386
          interval: [null, null]
          visible: false
      "elections mean":
        value: 1
        interval: [1, 1]
        unit: "count"
        difference:
          value: 0
          interval: [0, 0]
          visible: false
      "falseFailovers mean":
        value: 0
        interval: [0, 0]
        unit: "count"
        difference:
          value: 0
          interval: [0, 0]
          visible: false
command: "rehearse sweep models/six-processes --scenario kill-master --vary cluster-node-timeout=2000,5000 --statistic probabilities.promoted --statistic probabilities.recovered --statistic 'outage.anySlot p50' --statistic 'outage.anySlot p99' --statistic 'elections mean' --statistic 'falseFailovers mean' --baseline cluster-node-timeout=2000 --replications 20 --seed 1"
inputs:
  digest: "5a6918b10ecf94bd0b2eb1ea780db257d464fabfc3a64b27cad3685e18b6af5d"
  files:
    -
      path: "environment.yaml"
      sha256: "6333e2bd24528f202edd091bf43b67957b07bd457f63c2efed07983805c0a172"
    -
      path: "scenarios/kill-master.yaml"
      sha256: "8c14be21f2eb1a43044081939fea847567562d8d7eadd399def19b5f4d75383a"
assumptions:
  -
    subject: "environment.network.withinHost"
    value: "lognormal(p50 40us, p99 150us)"
    source: "guess: loopback on a machine with other work"
    kind: "guess"
  -
    subject: "environment.network.betweenHosts"
    value: "lognormal(p50 200us, p99 1ms)"
    source: "guess (built in, the file doesn't say)"
    kind: "guess"
  -
    subject: "environment.process.startUp"
    value: "lognormal(p50 15ms, p99 60ms)"
    source: "guess"
    kind: "guess"
  -
    subject: "environment.process.loading"
    value: "0s"
    source: "guess (the dataset is assumed to be empty: set its size in demand.yaml)"
    kind: "guess"
  -
    subject: "environment.process.fullCopy"
    value: "0s"
    source: "guess (the dataset is assumed to be empty: set its size in demand.yaml)"
    kind: "guess"
  -
    subject: "environment.process.emptying"
    value: "0s"
    source: "guess (the dataset is assumed to be empty: set its size in demand.yaml)"
    kind: "guess"
  -
    subject: "environment.disk.sync"
    value: "lognormal(p50 1.2ms, p99 12ms)"
    source: "guess: ext4 on a shared disk; a vote took 1 to 45 ms, 6 on average, measured on 7.0.15"
    kind: "guess"
  -
    subject: "environment.disturbances.forkPause"
    value: "lognormal(p50 20ms, p99 200ms)"
    source: "guess (built in, the file doesn't say)"
    kind: "guess"
  -
    subject: "environment.disturbances.copyOnWritePause"
    value: "lognormal(p50 50ms, p99 2s)"
    source: "guess (built in, the file doesn't say)"
    kind: "guess"
  -
    subject: "environment.network.linearSynTimeouts"
    value: "4"
    source: "default"
    kind: "default"
  -
    subject: "environment.disturbances.forkPausesPerMonth"
    value: "720.0"
    source: "default"
    kind: "default"
  -
    subject: "environment.disturbances.copyOnWritePausesPerMonth"
    value: "720.0"
    source: "default"
    kind: "default"
  -
    subject: "dataset"
    value: "it is assumed to be empty, so a server is back as soon as it starts; set its size in demand.yaml, or its loading time with environment.process.loading"
    source: "the files leave it open"
    kind: "reader"
  -
    subject: "environment.network.delayedAcknowledgements"
    value: "true"
    source: "measured on 7.0.15, loopback: the winner's PONG came 40 to 45 ms late at 75 % of the nodes"
    kind: "stated"
  -
    subject: "environment.process.wakeUp"
    value: "quantiles(p1 68us, p10 103us, p25 136us, p50 147us, p75 157us, p90 174us, p95 199us, p99 2.1ms)"
    source: "measured: waits of six servers of 7.0.15 on a virtual machine with 2 cores that had other work, as it had in the recorded trials; 1,963 ticks"
    kind: "stated"
  -
    subject: "environment.process.tickCost"
    value: "quantiles(p1 77us, p10 102us, p50 147us, p90 192us, p99 322us)"
    source: "as wakeUp"
    kind: "stated"
  -
    subject: "environment.process.packetCost"
    value: "quantiles(p1 8us, p10 11us, p25 21us, p50 38us, p75 57us, p95 136us)"
    source: "as wakeUp"
    kind: "stated"
  -
    subject: "environment.process.connectCost"
    value: "lognormal(p50 120us, p99 400us)"
    source: "as wakeUp: by so much ticks were longer with a dead peer"
    kind: "stated"
  -
    subject: "environment.disk.save"
    value: "lognormal(p50 26us, p99 200us)"
    source: "measured: 66 saves of nodes.conf on ext4, without their fsync"
    kind: "stated"
  -
    subject: "environment.load"
    value: "0.0"
    source: "the measured clusters were idle"
    kind: "stated"
notModelled: ["The single slots of a resharding, which change owner in batches.", "Servers that Valkey 8.1 and later re-add automatically after CLUSTER RESET or FORGET.", "Pod preemption, per-worker volume limits, kubelet evictions and cluster autoscaling.", "Pauses of routine forks, except in latency and false failovers.", "Bursts of writes, except through the memory peaks that servers report.", "Differences between shards, unless the workload lists them: each is as large and as busy as the busiest.", "CPU use by other pods on the worker, unless environment.process.busyNeighbours is set.", "The bandwidth that clients use. Partial packet loss does not slow down a full resync, NFS or the kubelet.", "NFS: freezes are underestimated if round trips take 1 s or more.", "Releases after Valkey 9.2 and Redis 8.12."]
validation:
  status: "not validated against your cluster"
  evidence: ["The protocol was validated against 192 trials on real Redis 7.0.15 clusters on loopback (SIGKILL, SIGSTOP or SIGTERM of one master; node timeout 5 s): no milestone's times differ significantly from the simulated ones (Kolmogorov-Smirnov test, 1 % level).", "The validation report (reports/live.html) compares every state transition with at least 72 trials of each of 7 faults on Redis 7.0.15 and on Valkey 9.1, and lists the disagreements.", "Before you rely on a number, record your own cluster (rehearse record) and validate the simulation against it (rehearse replay)."]

format: "rehearse.run/v1"
version: "0.1.0"
platform: "kubernetes"
roles:
  source: "stated"
model: "redis-app"
scenario: "delete-pod"
seed: 1
replications: 40
engine: "redis:7.0"
question: "Someone deletes a master's pod. Is its replica promoted before the pod is back, and how long are its slots without a master?"
parameters:
  pod: "redis-app-0"
set: []
horizon: 600000
defaultLimit: 1000
verdict:
  verdict: "survives"
status: "ok"
range:
  low: 7072
  high: 10203
  runs: 40
diagnosis:
  kind: "downtime"
  cause: "detection"
  text: "1.1 s for the master's shutdown, 6.7 s to detect the failure (cluster-node-timeout is 5 s), and 0.9 s to elect a replica"
  brief: "6.7 s to detect the failure (cluster-node-timeout is 5 s)"
  servers: ["redis-app-0"]
  workers: []
  settings: ["cluster-node-timeout"]
  stages:
    -
      id: "shutdown"
      time: 1073
    -
      id: "detection"
      time: 6696
    -
      id: "election"
      time: 865
    -
      id: "clusterDown"
      time: 61
fix:
  words: ["hook"]
  text: "Fail over in a preStop hook. Writes then stop for 0.1 s."
  command: "rehearse what-if models/two-nodes-six-pods hook delete-pod --runs 40"
  isNeeded: true
  limit: 1000
  kept: []
  downtime: 106.685
  harms: []
  buys: false
  drawbacks: []
  tried:
    -
      words: ["hook"]
      recovers: true
      meetsLimit: true
      downtime: 106.685
      harms: []
      hasFatalHarm: false
      cost: 1
next: "rehearse what-if models/two-nodes-six-pods hook delete-pod --runs 40"
remarks:
  -
    part: "but"
    text: "After deleting a master's pod, go-redis clients wait up to 78 s: see rehearse clients."
    isRoutine: true
probabilities:
  promoted:
    count: 39
    value: 0.975
    interval: [0.871186, 0.995573]
  recovered:
    count: 40
    value: 1
    interval: [0.912378, 1]
  withoutReplica:
    count: 0
    value: 0
    interval: [0, 0.087622]
  withoutPod:
    count: 0
    value: 0
    interval: [0, 0.087622]
  undrained:
    count: 0
    value: 0
    interval: [0, 0.087622]
  withoutKeys:
    count: 0
    value: 0
    interval: [0, 0.087622]
outage:
  anySlot:
    unended: 0
    mean: 8750.669
    p50: 8695.672
    p90: 9549.818
    p95: 9850.875
    p99: 10567.552
    intervals:
      mean: [8522.296, 8979.043]
      p50: [8400.537, 9102.214]
      p90: [9386.003, 10567.552]
      p95: [9433.04, null]
      p99: [9843.825, null]
    distribution:
      - [0, 7018.182]
      - [0.01, 7039.022]
      - [0.02, 7059.862]
      - [0.05, 7813.659]
      - [0.1, 8135.318]
      - [0.15, 8185.858]
      - [0.2, 8270.293]
      - [0.25, 8315.684]
      - [0.3, 8386.017]
      - [0.35, 8412.732]
      - [0.4, 8424.943]
      - [0.45, 8549.623]
      - [0.5, 8695.672]
      - [0.55, 8819.661]
      - [0.6, 8901.421]
      - [0.65, 9030.166]
      - [0.7, 9162.281]
      - [0.75, 9225.48]
      - [0.8, 9386.19]
      - [0.85, 9402.354]
      - [0.9, 9549.818]
      - [0.91, 9556.376]
      - [0.92, 9562.935]
      - [0.93, 9640.249]
      - [0.94, 9749.009]
      - [0.95, 9850.875]
      - [0.96, 9905.863]
      - [0.97, 9960.852]
      - [1, 10567.552]
  worstSlot:
    unended: 0
    mean: 8682.882
    p50: 8652.66
    p90: 9453.678
    p95: 9811.209
    p99: 10533.241
    intervals:
      mean: [8455.367, 8910.398]
      p50: [8342.256, 8952.945]
      p90: [9214.696, 10533.241]
      p95: [9394.628, null]
      p99: [9805.825, null]
    distribution:
      - [0, 6984.559]
      - [0.01, 6987.235]
      - [0.02, 6989.911]
      - [0.05, 7739.692]
      - [0.1, 8047.568]
      - [0.15, 8151.072]
      - [0.2, 8168.761]
      - [0.25, 8215.681]
      - [0.3, 8319.547]
      - [0.35, 8367.966]
      - [0.4, 8412.922]
      - [0.45, 8466.306]
      - [0.5, 8652.66]
      - [0.55, 8754.235]
      - [0.6, 8878.101]
      - [0.65, 8929.137]
      - [0.7, 9049.095]
      - [0.75, 9147.512]
      - [0.8, 9232.658]
      - [0.85, 9366.585]
      - [0.9, 9453.678]
      - [0.91, 9469.052]
      - [0.92, 9484.425]
      - [0.93, 9574.656]
      - [0.94, 9698.157]
      - [0.95, 9811.209]
      - [0.96, 9853.204]
      - [0.97, 9895.198]
      - [1, 10533.241]
obstacles: []
shards:
  of: 3
  replications: 40
  withoutWrites:
    most:
      value: 3
      interval: [3, 3]
    halfBack:
      count: 40
      unended: 0
      mean: 8873.275
      p50: 8738.933
      p90: 9604.805
      p99: 12894.612
      intervals:
        p50: [8488.451, 9086.671]
        p90: [9361.108, 12894.612]
        p99: [10043.376, null]
        mean: [8564.26, 9182.289]
    allBack:
      count: 40
      unended: 0
      mean: 9201.331
      p50: 8772.27
      p90: 10107.142
      p99: 15364.409
      intervals:
        p50: [8518.047, 9203.091]
        p90: [9545.7, 15364.409]
        p99: [12907.465, null]
        mean: [8682.777, 9719.886]
  withoutMaster:
    most:
      value: 1
      interval: [1, 1]
    halfBack:
      count: 40
      unended: 0
      mean: 8684.84
      p50: 8738.72
      p90: 9547.53
      p99: 10043.074
      intervals:
        p50: [8418.936, 9054.865]
        p90: [9327.745, 10043.074]
        p99: [9652.651, null]
        mean: [8442.314, 8927.367]
    allBack:
      count: 40
      unended: 0
      mean: 8684.84
      p50: 8738.72
      p90: 9547.53
      p99: 10043.074
      intervals:
        p50: [8418.936, 9054.865]
        p90: [9327.745, 10043.074]
        p99: [9652.651, null]
        mean: [8442.314, 8927.367]
  moments:
    -
      time: 0
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 500
      withoutWrites: [1, 1, 1]
      withoutMaster: [0, 0, 0]
    -
      time: 1000
      withoutWrites: [1, 1, 1]
      withoutMaster: [0, 0, 1]
    -
      time: 1500
      withoutWrites: [1, 1, 1]
      withoutMaster: [0, 1, 1]
    -
      time: 2000
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 2500
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 3000
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 3500
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 4000
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 4500
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 5000
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 5500
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 6000
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 6500
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 7000
      withoutWrites: [1, 1, 3]
      withoutMaster: [1, 1, 1]
    -
      time: 7500
      withoutWrites: [1, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 8000
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 8500
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 9000
      withoutWrites: [0, 0, 3]
      withoutMaster: [0, 0, 1]
    -
      time: 9500
      withoutWrites: [0, 0, 3]
      withoutMaster: [0, 0, 1]
    -
      time: 10000
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 10500
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 11000
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 11500
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 12000
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 12500
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 13000
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
  fullCoverage: true
writesLost:
  mean: 0
  p50: 0
  p90: 0
  p95: 0
  p99: 0
  intervals:
    mean: [0, 0]
    p50: [0, 0]
    p90: [0, 0]
    p95: [0, null]
    p99: [0, null]
shardsEmptied:
  mean: 0
  p50: 0
  p90: 0
  p95: 0
  p99: 0
  intervals:
    mean: [0, 0]
    p50: [0, 0]
    p90: [0, 0]
    p95: [0, null]
    p99: [0, null]
elections:
  mean: 0.975
  p50: 1
  p90: 1
  p95: 1
  p99: 1
  intervals:
    mean: [0.924, 1.026]
    p50: [1, 1]
    p90: [1, 1]
    p95: [1, null]
    p99: [1, null]
promotions:
  mean: 0.975
  p50: 1
  p90: 1
  p95: 1
  p99: 1
  intervals:
    mean: [0.924, 1.026]
    p50: [1, 1]
    p90: [1, 1]
    p95: [1, null]
    p99: [1, null]
falseFailovers:
  mean: 0
  p50: 0
  p90: 0
  p95: 0
  p99: 0
  intervals:
    mean: [0, 0]
    p50: [0, 0]
    p90: [0, 0]
    p95: [0, null]
    p99: [0, null]
serversAway:
  mean: 0
  p50: 0
  p90: 0
  p95: 0
  p99: 0
  intervals:
    mean: [0, 0]
    p50: [0, 0]
    p90: [0, 0]
    p95: [0, null]
    p99: [0, null]
fatalMachines:
  mean: 2
  p50: 2
  p90: 2
  p95: 2
  p99: 2
  intervals:
    mean: [2, 2]
    p50: [2, 2]
    p90: [2, 2]
    p95: [2, null]
    p99: [2, null]
stalledServers:
  mean: 0.55
  p50: 0
  p90: 2
  p95: 2
  p99: 3
  intervals:
    mean: [0.289, 0.811]
    p50: [0, 1]
    p90: [1, 3]
    p95: [2, null]
    p99: [2, null]
longestStall:
  mean: 44.488
  p50: 0
  p90: 124.842
  p95: 131.096
  p99: 141.789
  intervals:
    mean: [25.736, 63.24]
    p50: [0, 103.702]
    p90: [114.362, 141.789]
    p95: [122.881, null]
    p99: [130.603, null]
readOutage:
  mean: 8173.997
  p50: 8193.296
  p90: 8940.767
  p95: 9098.226
  p99: 9559.397
  intervals:
    mean: [7975.532, 8372.462]
    p50: [7945.396, 8295.93]
    p90: [8690.191, 9559.397]
    p95: [8883.281, null]
    p99: [9083.34, null]
readOutageWithReplicas:
  mean: 927.453
  p50: 941.592
  p90: 1138.187
  p95: 1215.277
  p99: 1270.989
  intervals:
    mean: [858.398, 996.507]
    p50: [854.031, 1003.277]
    p90: [1082.028, 1270.989]
    p95: [1114.39, null]
    p99: [1212.997, null]
busAtRest:
  mean: 9325.141
  p50: 9303.556
  p90: 9588.381
  p95: 9706.815
  p99: 9706.815
  intervals:
    mean: [9262.294, 9387.988]
    p50: [9241.852, 9404.444]
    p90: [9466.59, 9706.815]
    p95: [9564.63, null]
    p99: [9706.815, null]
busHighestAtRest:
  mean: 19686
  p50: 20544
  p90: 20544
  p95: 20544
  p99: 20544
  intervals:
    mean: [19184.197, 20187.803]
    p50: [20440, 20544]
    p90: [20544, 20544]
    p95: [20544, null]
    p99: [20544, null]
busBusiest:
  mean: 14996.52
  p50: 14552
  p90: 18450.88
  p95: 18562.067
  p99: 18814.667
  intervals:
    mean: [14457.607, 15535.433]
    p50: [14006.4, 15338.667]
    p90: [16098.667, 18814.667]
    p95: [17120, null]
    p99: [18556, null]
busHighest:
  mean: 28078.2
  p50: 27000
  p90: 32042.4
  p95: 32372
  p99: 38960
  intervals:
    mean: [27077.115, 29079.285]
    p50: [26584, 29464]
    p90: [29568, 38960]
    p95: [29568, null]
    p99: [32136, null]
milestones:
  firstSuspected:
    count: 39
    mean: 6309.243
    p50: 6235.124
    p90: 7002.78
    p95: 7070.148
    p99: 7628.735
    intervals:
      mean: [6148.433, 6470.054]
      p50: [6074.841, 6477.28]
      p90: [6673.655, 7628.735]
      p95: [6950.73, null]
      p99: [7048.23, null]
  lastSuspected:
    count: 39
    mean: 7569.27
    p50: 7743.176
    p90: 8240.512
    p95: 8318.186
    p99: 8695.209
    intervals:
      mean: [7360.352, 7778.187]
      p50: [7260.65, 7986.107]
      p90: [8060.345, 8695.209]
      p95: [8209.319, null]
      p99: [8315.055, null]
  failed:
    count: 39
    mean: 7877.16
    p50: 7786.538
    p90: 8678.962
    p95: 8787.179
    p99: 9633.572
    intervals:
      mean: [7650.565, 8103.755]
      p50: [7537.099, 8261.806]
      p90: [8432.008, 9633.572]
      p95: [8584.961, null]
      p99: [8782.178, null]
  stateDown:
    count: 39
    mean: 7877.16
    p50: 7786.538
    p90: 8678.962
    p95: 8787.179
    p99: 9633.572
    intervals:
      mean: [7650.565, 8103.755]
      p50: [7537.099, 8261.806]
      p90: [8432.008, 9633.572]
      p95: [8584.961, null]
      p99: [8782.178, null]
  electionScheduled:
    count: 39
    mean: 7962.267
    p50: 7887.458
    p90: 8797.575
    p95: 8840.454
    p99: 9709.353
    intervals:
      mean: [7736.29, 8188.244]
      p50: [7596.153, 8286.047]
      p90: [8580.253, 9709.353]
      p95: [8645.807, null]
      p99: [8828.086, null]
  electionStarted:
    count: 39
    mean: 8726.049
    p50: 8719.977
    p90: 9491.84
    p95: 9755.992
    p99: 10614.173
    intervals:
      mean: [8490.018, 8962.081]
      p50: [8366.467, 9099.862]
      p90: [9246.838, 10614.173]
      p95: [9450.121, null]
      p99: [9733.577, null]
  promoted:
    count: 39
    mean: 8769.568
    p50: 8737.247
    p90: 9530.408
    p95: 9878.389
    p99: 10658.565
    intervals:
      mean: [8534.809, 9004.327]
      p50: [8406.855, 9159.298]
      p90: [9316.552, 10658.565]
      p95: [9473.689, null]
      p99: [9866.578, null]
  healed:
    count: 39
    mean: 8791.717
    p50: 8747.776
    p90: 9551.209
    p95: 9904.891
    p99: 10676.179
    intervals:
      mean: [8556.073, 9027.361]
      p50: [8419.296, 9164.679]
      p90: [9350.265, 10676.179]
      p95: [9484.772, null]
      p99: [9889.442, null]
  demoted:
    count: 39
    mean: 14018.788
    p50: 13703.373
    p90: 18843.433
    p95: 19548.179
    p99: 22996.096
    intervals:
      mean: [12890.69, 15146.886]
      p50: [12239.645, 15483.161]
      p90: [16587.44, 22996.096]
      p95: [18567.135, null]
      p99: [19515.115, null]
  resynchronised:
    count: 39
    mean: 19879.816
    p50: 19635.277
    p90: 24643.457
    p95: 25251.104
    p99: 28859.979
    intervals:
      mean: [18749.035, 21010.597]
      p50: [18267.361, 21489.568]
      p90: [21884.814, 28859.979]
      p95: [24551.72, null]
      p99: [25122.881, null]
cases:
  -
    case: "median"
    replication: 10
    anySlotUnserved: 8699.714
    unended: false
    recovered: true
    milestones:
      firstSuspected: 6993.736
      lastSuspected: 7832.077
      failed: 8078.852
      stateDown: 8078.852
      electionScheduled: 8116.562
      electionStarted: 8719.977
      promoted: 8737.247
      healed: 8747.776
      demoted: 19515.115
      resynchronised: 25122.881
    unserved:
      - [96.294, 8796.008]
  -
    case: "99th percentile"
    replication: 33
    anySlotUnserved: 10567.552
    unended: false
    recovered: true
    milestones:
      firstSuspected: 7048.23
      lastSuspected: 8695.209
      failed: 9633.572
      stateDown: 9633.572
      electionScheduled: 9709.353
      electionStarted: 10614.173
      promoted: 10658.565
      healed: 10676.179
      demoted: 10675.765
      resynchronised: 16022.137
    unserved:
      - [142.424, 10709.976]
placement:
  probability: 1
  workers:
    -
      name: "master"
      servers: []
    -
      name: "node1"
      servers:
        -
          name: "redis-app-0"
          shard: 1
          role: "master"
        -
          name: "redis-app-3"
          shard: 1
          role: "replica"
        -
          name: "redis-app-5"
          shard: 3
          role: "replica"
    -
      name: "node2"
      servers:
        -
          name: "redis-app-1"
          shard: 2
          role: "master"
        -
          name: "redis-app-2"
          shard: 3
          role: "master"
        -
          name: "redis-app-4"
          shard: 2
          role: "replica"
  unplaced: 0
related:
  -
    question: "What if only the server process crashes and its container restarts?"
    command: "rehearse what-if models/two-nodes-six-pods kill-master for=2s,6s"
remains: null
work: null
end:
  replications: 40
  of: 3
  anyFatal:
    count: 40
    value: 1
    interval: [0.912378, 1]
  machines:
    -
      name: "node1"
      masters: 1
      replicas: 2
      fatal:
        count: 40
        value: 1
        interval: [0.912378, 1]
    -
      name: "node2"
      masters: 2
      replicas: 1
      fatal:
        count: 40
        value: 1
        interval: [0.912378, 1]
  masters:
    -
      slots: "0-5461"
      master: "redis-app-2"
      machine: "node2"
      share:
        count: 40
        value: 1
        interval: [0.912378, 1]
    -
      slots: "5462-10922"
      master: "redis-app-1"
      machine: "node2"
      share:
        count: 40
        value: 1
        interval: [0.912378, 1]
    -
      slots: "10923-16383"
      master: "redis-app-3"
      machine: "node1"
      share:
        count: 39
        value: 0.975
        interval: [0.871186, 0.995573]
bestChange:
  title: "Fail over in a preStop hook"
  measure: "some slot takes no writes, p50"
  unit: "ms"
  before:
    value: 8695.672344
    interval: [8400.536998, 9102.21373]
  after:
    value: 106.685468
    interval: [63.375441, 175.766996]
  apply: ["# if the servers have a password: set REDISCLI_AUTH in the container's env, or redis-cli gets NOAUTH", "# in the StatefulSet's spec.template.spec.containers, next to the image", "lifecycle:", "  preStop:", "    exec:", "      command:", "        - sh", "        - -c", "        - |", "          # rehearse-handover v4", "          role() { redis-cli ROLE | head -n 1; }", "          fail() { echo \"preStop: no handover: $1\" | tee /dev/termination-log /proc/1/fd/1; exit 1; }", "          hand_over() (", "            role=$(role)", "            [ \"$role\" != slave ] || exit 0", "            [ \"$role\" = master ] || fail \"ROLE answered: $role\"", "            nodes=$(redis-cli CLUSTER NODES)", "            id=$(echo \"$nodes\" | grep ' myself,' | cut -d ' ' -f 1)", "            replicas=$(echo \"$nodes\" | grep -E \" slave(,nofailover)? $id \" | cut -d ' ' -f 2 | cut -d @ -f 1)", "            reason='no replica is in sync'", "            for replica in $replicas; do", "              peer=$(echo \"$replica\" | sed 's/\\(.*\\):/-h \\1 -p /')", "              timeout 2 redis-cli $peer INFO replication | grep -q ^master_link_status:up || continue", "              reply=$(timeout 2 redis-cli $peer CLUSTER FAILOVER)", "              reason=\"the replica answered: ${reply:-nothing}\"", "              [ \"$reply\" = OK ] || continue", "              reason='the replica did not take over'", "              for turn in $(seq 100); do [ \"$(role)\" != slave ] || break 2; sleep 0.1; done", "            done", "            [ \"$(role)\" = slave ] || fail \"$reason\"", "            # Clients learn of the new master from this server.", "            sleep 12", "          )", "          hand_over"]
  outage: 106.685
  picture:
    machines:
      -
        name: "node1"
        zone: null
        kind: null
      -
        name: "node2"
        zone: null
        kind: null
    servers:
      -
        name: "redis-app-0"
        shard: 1
        role: "master"
        machine: "node1"
        state: "running"
        clusterState: "ok"
        suspectedBy: []
        failedFor: []
      -
        name: "redis-app-1"
        shard: 2
        role: "master"
        machine: "node2"
        state: "running"
        clusterState: "ok"
        suspectedBy: []
        failedFor: []
      -
        name: "redis-app-2"
        shard: 3
        role: "master"
        machine: "node2"
        state: "running"
        clusterState: "ok"
        suspectedBy: []
        failedFor: []
      -
        name: "redis-app-3"
        shard: 1
        role: "replica"
        machine: "node1"
        state: "running"
        clusterState: "ok"
        suspectedBy: []
        failedFor: []
      -
        name: "redis-app-4"
        shard: 2
        role: "replica"
        machine: "node2"
        state: "running"
        clusterState: "ok"
        suspectedBy: []
        failedFor: []
      -
        name: "redis-app-5"
        shard: 3
        role: "replica"
        machine: "node1"
        state: "running"
        clusterState: "ok"
        suspectedBy: []
        failedFor: []
    slots:
      -
        slots: "0-5461"
        shard: 3
        master: "redis-app-2"
        clients: "OK"
      -
        slots: "5462-10922"
        shard: 2
        master: "redis-app-1"
        clients: "OK"
      -
        slots: "10923-16383"
        shard: 1
        master: "redis-app-0"
        clients: "OK"
    changes:
      -
        time: 32.359
        slots: "10923-16383"
        master: null
        clients: "no answer"
      -
        time: 54.574
        server: "redis-app-3"
        role: "master"
        shard: 1
      -
        time: 76.744
        slots: "10923-16383"
        master: "redis-app-3"
        clients: "OK"
      -
        time: 76.886
        server: "redis-app-0"
        role: "replica"
        shard: 1
      -
        time: 12174.083
        server: "redis-app-0"
        state: "saving"
      -
        time: 12668.391
        server: "redis-app-0"
        state: "down"
      -
        time: 24863.501
        server: "redis-app-0"
        machine: null
      -
        time: 24866.029
        server: "redis-app-0"
        machine: "node1"
      -
        time: 30121.932
        server: "redis-app-0"
        state: "loading"
      -
        time: 30583.963
        server: "redis-app-0"
        state: "running"
      -
        time: 36818.112
        server: "redis-app-0"
        state: "frozen"
      -
        time: 36896.121
        server: "redis-app-0"
        state: "running"
picture:
  machines:
    -
      name: "node1"
      zone: null
      kind: null
    -
      name: "node2"
      zone: null
      kind: null
  servers:
    -
      name: "redis-app-0"
      shard: 1
      role: "master"
      machine: "node1"
      state: "running"
      clusterState: "ok"
      suspectedBy: []
      failedFor: []
    -
      name: "redis-app-1"
      shard: 2
      role: "master"
      machine: "node2"
      state: "running"
      clusterState: "ok"
      suspectedBy: []
      failedFor: []
    -
      name: "redis-app-2"
      shard: 3
      role: "master"
      machine: "node2"
      state: "running"
      clusterState: "ok"
      suspectedBy: []
      failedFor: []
    -
      name: "redis-app-3"
      shard: 1
      role: "replica"
      machine: "node1"
      state: "running"
      clusterState: "ok"
      suspectedBy: []
      failedFor: []
    -
      name: "redis-app-4"
      shard: 2
      role: "replica"
      machine: "node2"
      state: "running"
      clusterState: "ok"
      suspectedBy: []
      failedFor: []
    -
      name: "redis-app-5"
      shard: 3
      role: "replica"
      machine: "node1"
      state: "running"
      clusterState: "ok"
      suspectedBy: []
      failedFor: []
  slots:
    -
      slots: "0-5461"
      shard: 3
      master: "redis-app-2"
      clients: "OK"
    -
      slots: "5462-10922"
      shard: 2
      master: "redis-app-1"
      clients: "OK"
    -
      slots: "10923-16383"
      shard: 1
      master: "redis-app-0"
      clients: "OK"
  changes:
    -
      time: 96.294
      slots: "10923-16383"
      master: null
      clients: "no answer"
    -
      time: 1104.043
      server: "redis-app-0"
      state: "saving"
    -
      time: 1597.278
      server: "redis-app-0"
      state: "down"
    -
      time: 1597.278
      slots: "10923-16383"
      master: null
      clients: "connection refused"
    -
      time: 6993.736
      slots: "10923-16383"
      master: null
      clients: "no route to host"
    -
      time: 8094.748
      slots: "5462-10922"
      master: null
      clients: "CLUSTERDOWN"
    -
      time: 8094.801
      slots: "0-5461"
      master: null
      clients: "CLUSTERDOWN"
    -
      time: 8737.247
      server: "redis-app-3"
      role: "master"
      shard: 1
    -
      time: 8747.303
      slots: "10923-16383"
      master: "redis-app-3"
      clients: "OK"
    -
      time: 8753.111
      slots: "5462-10922"
      master: "redis-app-1"
      clients: "OK"
    -
      time: 8796.008
      slots: "0-5461"
      master: "redis-app-2"
      clients: "OK"
    -
      time: 13792.415
      server: "redis-app-0"
      machine: null
    -
      time: 13794.943
      server: "redis-app-0"
      machine: "node1"
    -
      time: 19050.846
      server: "redis-app-0"
      state: "loading"
    -
      time: 19502.407
      server: "redis-app-0"
      state: "running"
    -
      time: 19515.115
      server: "redis-app-0"
      role: "replica"
      shard: 1
    -
      time: 24761.637
      server: "redis-app-0"
      state: "frozen"
    -
      time: 24839.647
      server: "redis-app-0"
      state: "running"
intervention: null
keys:
  count: 150000
  writesPerSecond: 200
  shards: 3
requests:
  perSecond: 1700
  quantile: "p99"
  target: 10
  timeout: 1000
  failed: 5620
  timedOut: 385
  lastingPerSecond: 0
  before:
    threadLoad: 0.0121
    latency: 0.071
  degraded:
    threadLoad: 0.0121
    latency: 0.071
  resync:
    threadLoad: 0.0121
    latency: 0.071
  periods:
    -
      from: 0
      to: 150
      phase: "downtime"
      threadLoad: 0.0121
      latency: 0.071
      failed: 0
      timedOut: 4
    -
      from: 150
      to: 1050
      phase: "downtime"
      threadLoad: 0.0121
      latency: 0.071
      failed: 0
      timedOut: 72
    -
      from: 1050
      to: 1500
      phase: "downtime"
      threadLoad: 0.0096
      latency: 0.07
      failed: 0
      timedOut: 306
    -
      from: 1500
      to: 7950
      phase: "downtime"
      threadLoad: 0.0096
      latency: 0.07
      failed: 4387
      timedOut: 0
    -
      from: 7950
      to: 8100
      phase: "downtime"
      threadLoad: 0
      latency: 0
      failed: 105
      timedOut: 3
    -
      from: 8100
      to: 8700
      phase: "downtime"
      threadLoad: 0
      latency: 0
      failed: 1020
      timedOut: 0
    -
      from: 8700
      to: 8850
      phase: "degraded"
      threadLoad: 0.0121
      latency: 0.071
      failed: 108
      timedOut: 0
    -
      from: 8850
      to: 19500
      phase: "degraded"
      threadLoad: 0.0121
      latency: 0.071
      failed: 0
      timedOut: 0
    -
      from: 19500
      to: 25050
      phase: "resync"
      threadLoad: 0.0121
      latency: 0.071
      failed: 0
      timedOut: 0
    -
      from: 25050
      to: 600000
      phase: "recovered"
      threadLoad: 0.0121
      latency: 0.071
      failed: 0
      timedOut: 0
command: "rehearse run models/two-nodes-six-pods --scenario delete-pod --runs 40 --seed 1"
inputs:
  digest: "177c6c8b2419f241e12d050dfa47d5dff13e92533a0f95e3be23455b6643e6e6"
  files:
    -
      path: "demand.yaml"
      sha256: "01bdb67946a24461bfdae6ee10fb514c217897fa83859174df18927bc6400dab"
    -
      path: "environment.yaml"
      sha256: "caff385bd8ac302b096a575bd5381117a1e7d6cbb95d7a8010000764365939fc"
    -
      path: "kubernetes/nodes.yaml"
      sha256: "98e4d04ff5bb0a6e1487c60b614a6f26f7b1783ace797d521ccd19005299b8be"
    -
      path: "kubernetes/redis-access-service.yaml"
      sha256: "601ee30c2169de82723b3c1f2914c89932091b83bd584851774019f65297bd4c"
    -
      path: "kubernetes/redis-configmap.yaml"
      sha256: "c7f0e323c8c37ecd9f148b71c2ae88f6df53723263118aba2f4d0106020ab525"
    -
      path: "kubernetes/redis-headless-service.yaml"
      sha256: "dc9adbfd92ba181c3aa9c9479c0d8064cf9ccf729f175c5977bae9404e4946d1"
    -
      path: "kubernetes/redis-pv.yaml"
      sha256: "40130f76007877f36b42fb423e23a5202c9c99bccd9d59fe686de488b66da469"
    -
      path: "kubernetes/redis.yaml"
      sha256: "da32e1d37e671bf42980c19b9247c8f3c491be78cf0ee13b84540d82f32cebff"
    -
      path: "redis.conf"
      sha256: "580317f4a64b78e9236bb25e934ee49c983323657b13e2b7dafb1d25a38be398"
    -
      path: "scenarios/delete-pod.yaml"
      sha256: "c23b3c934f8821f1757ad6e6c2e68d9d30d1a8d6aa879502a16786228f38ac3f"
assumptions:
  -
    subject: "environment.network.withinHost"
    value: "lognormal(p50 60us, p99 400us)"
    source: "guess"
    kind: "guess"
  -
    subject: "environment.network.betweenHosts"
    value: "lognormal(p50 250us, p99 1.5ms)"
    source: "guess"
    kind: "guess"
  -
    subject: "environment.network.backend"
    value: "vxlan"
    source: "guess: flannel's default"
    kind: "guess"
  -
    subject: "environment.process.startUp"
    value: "lognormal(p50 15ms, p99 60ms)"
    source: "guess"
    kind: "guess"
  -
    subject: "environment.process.loading"
    value: "uniform(283.234120258ms, 671.08864ms)"
    source: "guess (the dataset of demand.yaml)"
    kind: "guess"
  -
    subject: "environment.process.fullCopy"
    value: "755.290987354ms"
    source: "guess (the dataset of demand.yaml)"
    kind: "guess"
  -
    subject: "environment.process.emptying"
    value: "78.009521484ms"
    source: "guess (the dataset of demand.yaml)"
    kind: "guess"
  -
    subject: "environment.nfs.rtt"
    value: "200us"
    source: "guess: a LAN's round trip, as in the NFS measurements"
    kind: "guess"
  -
    subject: "environment.nfs.commit"
    value: "lognormal(p50 6ms, p99 60ms)"
    source: "guess: a disk of a virtual machine, from fsync times that etcd users report"
    kind: "guess"
  -
    subject: "environment.nfs.service"
    value: "lognormal(p50 30us, p99 200us)"
    source: "guess"
    kind: "guess"
  -
    subject: "environment.nfs.thaw"
    value: "uniform(0s, 200ms)"
    source: "guess (built in, the file doesn't say)"
    kind: "guess"
  -
    subject: "environment.nfs.fullGrace"
    value: "90s"
    source: "guess (built in, the file doesn't say)"
    kind: "guess"
  -
    subject: "environment.nfs.recall"
    value: "uniform(104s, 106s)"
    source: "guess (built in, the file doesn't say)"
    kind: "guess"
  -
    subject: "environment.nfs.notification"
    value: "uniform(12s, 14s)"
    source: "guess (built in, the file doesn't say)"
    kind: "guess"
  -
    subject: "environment.nfs.reclaim"
    value: "uniform(11s, 15s)"
    source: "guess (built in, the file doesn't say)"
    kind: "guess"
  -
    subject: "environment.kubernetesTimings.schedule"
    value: "lognormal(p50 10ms, p99 100ms)"
    source: "guess"
    kind: "guess"
  -
    subject: "environment.kubernetesTimings.bindToKubelet"
    value: "uniform(10ms, 100ms)"
    source: "guess"
    kind: "guess"
  -
    subject: "environment.kubernetesTimings.sandboxStop"
    value: "uniform(100ms, 1s)"
    source: "guess"
    kind: "guess"
  -
    subject: "environment.kubernetesTimings.controller"
    value: "lognormal(p50 50ms, p99 500ms)"
    source: "guess"
    kind: "guess"
  -
    subject: "environment.kubernetesTimings.registryCheck"
    value: "uniform(300ms, 3s)"
    source: "guess: a round trip to the registry at each restart, as the image has no tag"
    kind: "guess"
  -
    subject: "environment.kubernetesTimings.imagePull"
    value: "uniform(10s, 25s)"
    source: "guess: the first start on a node without the image"
    kind: "guess"
  -
    subject: "environment.kubernetesTimings.endpoints"
    value: "uniform(10ms, 500ms)"
    source: "guess"
    kind: "guess"
  -
    subject: "environment.kubernetesTimings.reboot"
    value: "lognormal(p50 45s, p99 180s)"
    source: "guess"
    kind: "guess"
  -
    subject: "environment.kubernetesTimings.startRetryProbability"
    value: "0.1"
    source: "guess: two of the reference's five gaps were 21 s"
    kind: "guess"
  -
    subject: "environment.disturbances.forkPause"
    value: "lognormal(p50 5ms, p99 50ms)"
    source: "guess: 9 to 23 ms for each GB (redis.io, latency), and volumes of 200M"
    kind: "guess"
  -
    subject: "environment.disturbances.copyOnWritePause"
    value: "lognormal(p50 20ms, p99 1s)"
    source: "guess: page faults after a fork; with huge pages beyond 2 s were reported (valkey-operator#434)"
    kind: "guess"
  -
    subject: "environment.disturbances.storageStall"
    value: "lognormal(p50 1s, p99 30s)"
    source: "guess: a disk or an NFS server that hangs"
    kind: "guess"
  -
    subject: "environment.disturbances.networkLoss"
    value: "lognormal(p50 500ms, p99 20s)"
    source: "guess: a switch that restarts, a bond that fails over"
    kind: "guess"
  -
    subject: "environment.disturbances.forkPausesPerMonth"
    value: "720.0"
    source: "guess: one an hour, as save 3600 1 asks for"
    kind: "guess"
  -
    subject: "environment.disturbances.copyOnWritePausesPerMonth"
    value: "720.0"
    source: "guess: one for each fork"
    kind: "guess"
  -
    subject: "environment.disturbances.storageStallsPerMonth"
    value: "4.0"
    source: "guess: one a week"
    kind: "guess"
  -
    subject: "environment.disturbances.networkLossesPerMonth"
    value: "2.0"
    source: "guess, of each machine"
    kind: "guess"
  -
    subject: "environment.load"
    value: "66.67"
    source: "guess (the dataset of demand.yaml)"
    kind: "guess"
  -
    subject: "environment.network.linearSynTimeouts"
    value: "4"
    source: "default"
    kind: "default"
  -
    subject: "environment.nfs.server"
    value: "auto"
    source: "default"
    kind: "default"
  -
    subject: "cluster"
    value: "replicas follow masters in turn: redis-app-3 follows redis-app-0, redis-app-4 follows redis-app-1, redis-app-5 follows redis-app-2; if CLUSTER NODES says otherwise, write follows: [0, 1, 2] under cluster, with each replica's master"
    source: "the files leave it open"
    kind: "reader"
  -
    subject: "environment.network.staleNeighbour"
    value: "uniform(8s, 50s)"
    source: "Linux net/ipv4/arp.c: reachable for 15 to 45 s, 5 s of delay, 3 probes"
    kind: "stated"
  -
    subject: "environment.network.unreachableAfter"
    value: "3s"
    source: "Linux net/ipv4/arp.c: 3 probes, one a second"
    kind: "stated"
  -
    subject: "environment.network.delayedAcknowledgements"
    value: "false"
    source: "a bus message of 2256 bytes exceeds one segment at MTU 1500, so Linux acknowledges it at once"
    kind: "stated"
  -
    subject: "environment.process.wakeUp"
    value: "quantiles(p1 110us, p10 160us, p25 190us, p50 220us, p75 255us, p90 600us, p95 1.2ms, p99 2.6ms)"
    source: "measured: waits of six idle servers of 7.0.15 on a virtual machine with 2 cores, 3,940 ticks"
    kind: "stated"
  -
    subject: "environment.process.tickCost"
    value: "quantiles(p1 94us, p10 140us, p50 178us, p90 250us, p99 480us)"
    source: "as wakeUp"
    kind: "stated"
  -
    subject: "environment.process.packetCost"
    value: "quantiles(p1 8us, p10 11us, p25 25us, p50 45us, p75 58us, p95 93us, p99 175us)"
    source: "as wakeUp"
    kind: "stated"
  -
    subject: "environment.process.connectCost"
    value: "lognormal(p50 105us, p99 400us)"
    source: "as wakeUp: by so much ticks were longer with a dead peer, 2,301 ticks"
    kind: "stated"
  -
    subject: "environment.nfs.grace"
    value: "uniform(1.1s, 2.2s)"
    source: "measured on knfsd, Linux 6.1: all clients reclaim and end it early"
    kind: "stated"
  -
    subject: "environment.nfs.lease"
    value: "uniform(90s, 93s)"
    source: "measured on knfsd, Linux 6.1"
    kind: "stated"
  -
    subject: "environment.nfs.export"
    value: "sync"
    source: "exportfs -v of the reference: sync,wdelay"
    kind: "stated"
  -
    subject: "environment.nfs.version"
    value: "4.1"
    source: "CentOS 7 mounts v4.1 by default"
    kind: "stated"
  -
    subject: "environment.kubernetesTimings.podStart"
    value: "lognormal(p50 3.5s, p99 7.6s)"
    source: "fitted to the reference's start gaps of 3, 4 and 7 s, image present"
    kind: "stated"
  -
    subject: "environment.kubernetesTimings.startRetry"
    value: "10s"
    source: "kubernetes v1.17 pkg/kubelet: backOffPeriod"
    kind: "stated"
  -
    subject: "environment.kubernetesTimings.removal"
    value: "uniform(1s, 12s)"
    source: "kubernetes v1.17 kubelet: clean-up loops of 1 to 2 s, status batches of 10 s"
    kind: "stated"
  -
    subject: "environment.kubernetesTimings.containerRestart"
    value: "uniform(500ms, 2s)"
    source: "kubernetes v1.17 kubelet: relist each second; create and start are a guess"
    kind: "stated"
  -
    subject: "environment.kubernetesTimings.leaseRenew"
    value: "10s"
    source: "kubernetes v1.17 kubelet: a quarter of the lease of 40 s"
    kind: "stated"
  -
    subject: "environment.kubernetesTimings.nodeMonitorPeriod"
    value: "5s"
    source: "kube-controller-manager's default"
    kind: "stated"
  -
    subject: "environment.kubernetesTimings.toleration"
    value: "300s"
    source: "kubernetes v1.17 admission plug-in DefaultTolerationSeconds"
    kind: "stated"
  -
    subject: "environment.kubernetesTimings.kubeProxy"
    value: "uniform(0s, 100ms)"
    source: "kubernetes v1.17 kube-proxy: no minimum between syncs"
    kind: "stated"
  -
    subject: "environment.kubernetesTimings.dnsCache"
    value: "uniform(0s, 30s)"
    source: "kubeadm v1.17's Corefile: cache 30"
    kind: "stated"
  -
    subject: "environment.kubernetesTimings.nodeMonitorGrace"
    value: "40s"
    source: "the default of v1.17"
    kind: "stated"
notModelled: ["The single slots of a resharding, which change owner in batches.", "Servers that Valkey 8.1 and later re-add automatically after CLUSTER RESET or FORGET.", "Pod preemption, per-worker volume limits, kubelet evictions and cluster autoscaling.", "Pauses of routine forks, except in latency and false failovers.", "Bursts of writes, except through the memory peaks that servers report.", "Differences between shards, unless the workload lists them: each is as large and as busy as the busiest.", "CPU use by other pods on the worker, unless environment.process.busyNeighbours is set.", "The bandwidth that clients use. Partial packet loss does not slow down a full resync, NFS or the kubelet.", "NFS: freezes are underestimated if round trips take 1 s or more.", "Releases after Valkey 9.2 and Redis 8.12."]
validation:
  status: "not validated against your cluster"
  evidence: ["The protocol was validated against 192 trials on real Redis 7.0.15 clusters on loopback (SIGKILL, SIGSTOP or SIGTERM of one master; node timeout 5 s): no milestone's times differ significantly from the simulated ones (Kolmogorov-Smirnov test, 1 % level).", "The validation report (reports/live.html) compares every state transition with at least 72 trials of each of 7 faults on Redis 7.0.15 and on Valkey 9.1, and lists the disagreements.", "The Kubernetes v1.17 scheduler passes the upstream test cases. Kubelets and controllers were validated on Kubernetes 1.20: with 157 deleted and 27 killed masters, no stage's times differ significantly from the simulated ones (1 % level). On Kubernetes 1.34, the median downtime of these faults was within 0.3 s of the forecast.", "The effects of NFS storage are based on measurements of Redis 7.0.15 on a real NFS server.", "Before you rely on a number, record your own cluster (rehearse record) and validate the simulation against it (rehearse replay)."]

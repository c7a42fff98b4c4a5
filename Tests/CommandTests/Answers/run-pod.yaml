format: "rehearse.run/v1"
version: "0.1.0"
platform: "kubernetes"
roles:
  source: "stated"
model: "two-nodes-six-pods"
scenario: "delete-pod"
seed: 1
replications: 40
engine: "redis:7.0"
question: "Someone deletes a master's pod. Is its replica promoted before the pod is back, and how long are its slots without a master?"
parameters:
  pod: "redis-app-0"
set: []
horizon: 600000
probabilities:
  promoted:
    count: 38
    value: 0.95
    interval: [0.834961, 0.986179]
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
    mean: 7912.5
    p50: 7929.584
    p90: 8964.153
    p95: 9090.363
    p99: 9427.519
    intervals:
      mean: [7665.167, 8159.832]
      p50: [7686.314, 8283.722]
      p90: [8482.761, 9597.72]
      p95: [8739.977, null]
      p99: [9086.629, null]
    distribution:
      - [0, 6141.019]
      - [0.01, 6363.401]
      - [0.02, 6585.784]
      - [0.05, 6753.383]
      - [0.1, 6808.085]
      - [0.15, 7088.615]
      - [0.2, 7211.645]
      - [0.25, 7369.457]
      - [0.3, 7517.635]
      - [0.35, 7687.225]
      - [0.4, 7762.295]
      - [0.45, 7838.303]
      - [0.5, 7929.584]
      - [0.55, 8085.252]
      - [0.6, 8148.561]
      - [0.65, 8276.539]
      - [0.7, 8307.801]
      - [0.75, 8387.671]
      - [0.8, 8484.664]
      - [0.85, 8665.213]
      - [0.9, 8964.153]
      - [0.91, 8987.741]
      - [0.92, 9011.328]
      - [0.93, 9036.958]
      - [0.94, 9063.494]
      - [0.95, 9090.363]
      - [0.96, 9119.487]
      - [0.97, 9148.611]
      - [1, 9597.72]
  worstSlot:
    unended: 0
    mean: 7836.015
    p50: 7799.415
    p90: 8873.873
    p95: 9044.485
    p99: 9358.933
    intervals:
      mean: [7588.844, 8083.186]
      p50: [7562.583, 8212.533]
      p90: [8433.68, 9515.27]
      p95: [8613.855, null]
      p99: [9040.805, null]
    distribution:
      - [0, 6095.736]
      - [0.01, 6308.903]
      - [0.02, 6522.069]
      - [0.05, 6655.176]
      - [0.1, 6757.012]
      - [0.15, 7081.669]
      - [0.2, 7128.048]
      - [0.25, 7279.752]
      - [0.3, 7416.084]
      - [0.35, 7576.049]
      - [0.4, 7670.214]
      - [0.45, 7753.929]
      - [0.5, 7799.415]
      - [0.55, 8033.801]
      - [0.6, 8101.024]
      - [0.65, 8189.869]
      - [0.7, 8231.508]
      - [0.75, 8296.015]
      - [0.8, 8445.4]
      - [0.85, 8586.537]
      - [0.9, 8873.873]
      - [0.91, 8894.783]
      - [0.92, 8915.693]
      - [0.93, 8954.17]
      - [0.94, 9000.454]
      - [0.95, 9044.485]
      - [0.96, 9073.189]
      - [0.97, 9101.893]
      - [1, 9515.27]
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
      mean: 8164.115
      p50: 8083.252
      p90: 9116.373
      p99: 12944.007
      intervals:
        p50: [7668.043, 8416.592]
        p90: [8622.962, 15069.365]
        p99: [9283.139, null]
        mean: [7728.503, 8599.728]
    allBack:
      count: 40
      unended: 0
      mean: 8544.472
      p50: 8281.179
      p90: 9325.605
      p99: 15512.621
      intervals:
        p50: [7885.668, 8543.197]
        p90: [8894.55, 15785.019]
        p99: [12222.337, null]
        mean: [7937.024, 9151.921]
  withoutMaster:
    most:
      value: 1
      interval: [1, 1]
    halfBack:
      count: 40
      unended: 0
      mean: 7868.008
      p50: 7916.957
      p90: 9032.436
      p99: 9488.228
      intervals:
        p50: [7530.264, 8286.455]
        p90: [8542.862, 9619.527]
        p99: [9133.998, null]
        mean: [7581.439, 8154.576]
    allBack:
      count: 40
      unended: 0
      mean: 7868.008
      p50: 7916.957
      p90: 9032.436
      p99: 9488.228
      intervals:
        p50: [7530.264, 8286.455]
        p90: [8542.862, 9619.527]
        p99: [9133.998, null]
        mean: [7581.439, 8154.576]
  moments:
    -
      time: 0
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 500
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 1000
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 1500
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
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
      withoutWrites: [1, 1, 3]
      withoutMaster: [1, 1, 1]
    -
      time: 7000
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 7500
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 8000
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 0, 1]
    -
      time: 8500
      withoutWrites: [0, 0, 3]
      withoutMaster: [0, 0, 1]
    -
      time: 9000
      withoutWrites: [0, 0, 3]
      withoutMaster: [0, 0, 1]
    -
      time: 9500
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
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
  mean: 0.95
  p50: 1
  p90: 1
  p95: 1
  p99: 1
  intervals:
    mean: [0.879, 1.021]
    p50: [1, 1]
    p90: [1, 1]
    p95: [1, null]
    p99: [1, null]
promotions:
  mean: 0.95
  p50: 1
  p90: 1
  p95: 1
  p99: 1
  intervals:
    mean: [0.879, 1.021]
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
  mean: 0.675
  p50: 0
  p90: 2
  p95: 2.05
  p99: 4.22
  intervals:
    mean: [0.332, 1.018]
    p50: [0, 1]
    p90: [1, 5]
    p95: [2, null]
    p99: [2, null]
longestStall:
  mean: 48.31
  p50: 0
  p90: 125.768
  p95: 131.98
  p99: 165.258
  intervals:
    mean: [28.758, 67.861]
    p50: [0, 104.728]
    p90: [116.527, 169.489]
    p95: [123.141, null]
    p99: [130.577, null]
readOutage:
  mean: 7912.5
  p50: 7929.584
  p90: 8964.153
  p95: 9090.363
  p99: 9427.519
  intervals:
    mean: [7665.167, 8159.832]
    p50: [7686.314, 8283.722]
    p90: [8482.761, 9597.72]
    p95: [8739.977, null]
    p99: [9086.629, null]
readOutageWithReplicas:
  mean: 895.323
  p50: 918.042
  p90: 1131.518
  p95: 1194.341
  p99: 1302.898
  intervals:
    mean: [812.948, 977.697]
    p50: [862.28, 992.707]
    p90: [1051.48, 1352.53]
    p95: [1096.785, null]
    p99: [1192.713, null]
busAtRest:
  mean: 9288.119
  p50: 9296.876
  p90: 9534.851
  p95: 9556.042
  p99: 9602.047
  intervals:
    mean: [9232.699, 9343.539]
    p50: [9225.981, 9367.185]
    p90: [9442.629, 9622.622]
    p95: [9451.543, null]
    p99: [9555.314, null]
busHighestAtRest:
  mean: 19891.6
  p50: 20544
  p90: 20544
  p95: 20672.4
  p99: 24678.48
  intervals:
    mean: [19342.58, 20440.62]
    p50: [20440, 20544]
    p90: [20544, 25680]
    p95: [20544, null]
    p99: [20544, null]
busBusiest:
  mean: 16063.573
  p50: 16108.667
  p90: 17901.973
  p95: 18024.667
  p99: 19306.32
  intervals:
    mean: [15661.379, 16465.767]
    p50: [15390.667, 16246.667]
    p90: [17068, 19324]
    p95: [17721.6, null]
    p99: [17958.667, null]
busHighest:
  mean: 28052.6
  p50: 27000
  p90: 32136
  p95: 34605.2
  p99: 35606.8
  intervals:
    mean: [27070.862, 29034.338]
    p50: [26896, 29464]
    p90: [29568, 36184]
    p95: [31824, null]
    p99: [34600, null]
milestones:
  firstSuspected:
    count: 39
    mean: 5699.871
    p50: 5598.408
    p90: 6349.456
    p95: 6447.04
    p99: 6544.502
    intervals:
      mean: [5554.958, 5844.784]
      p50: [5346.506, 5943.758]
      p90: [6148.24, 6602.217]
      p95: [6327.946, null]
      p99: [6446.674, null]
  lastSuspected:
    count: 39
    mean: 6745.102
    p50: 6951.076
    p90: 7471.002
    p95: 7539.611
    p99: 7666.163
    intervals:
      mean: [6543.938, 6946.267]
      p50: [6434.895, 7148.455]
      p90: [7235.142, 7706.231]
      p95: [7388.099, null]
      p99: [7532.814, null]
  failed:
    count: 38
    mean: 7076.176
    p50: 7126.193
    p90: 8051.781
    p95: 8140.765
    p99: 8394.105
    intervals:
      mean: [6832.085, 7320.267]
      p50: [6654.148, 7483.636]
      p90: [7650.468, 8462.101]
      p95: [7993.14, null]
      p99: [8116.49, null]
  stateDown:
    count: 38
    mean: 7076.176
    p50: 7126.193
    p90: 8051.781
    p95: 8140.765
    p99: 8394.105
    intervals:
      mean: [6832.085, 7320.267]
      p50: [6654.148, 7483.636]
      p90: [7650.468, 8462.101]
      p95: [7993.14, null]
      p99: [8116.49, null]
  electionScheduled:
    count: 38
    mean: 7154.653
    p50: 7234.114
    p90: 8134.426
    p95: 8259.889
    p99: 8487.547
    intervals:
      mean: [6911.029, 7398.277]
      p50: [6778.096, 7521.299]
      p90: [7725.812, 8561.877]
      p95: [8087.471, null]
      p99: [8242.048, null]
  electionStarted:
    count: 38
    mean: 7917.51
    p50: 7906.518
    p90: 9008.826
    p95: 9118.263
    p99: 9449.489
    intervals:
      mean: [7661.602, 8173.419]
      p50: [7514.522, 8281.884]
      p90: [8429.336, 9568.387]
      p95: [8717.757, null]
      p99: [9095.538, null]
  promoted:
    count: 38
    mean: 7955.342
    p50: 7981.202
    p90: 9033.673
    p95: 9144.723
    p99: 9488.944
    intervals:
      mean: [7697.949, 8212.736]
      p50: [7530.514, 8329.561]
      p90: [8526.108, 9614.334]
      p95: [8747.426, null]
      p99: [9121.655, null]
  healed:
    count: 38
    mean: 7973.968
    p50: 7998.796
    p90: 9050.935
    p95: 9157.145
    p99: 9495.469
    intervals:
      mean: [7717.14, 8230.795]
      p50: [7545.444, 8336.609]
      p90: [8543.197, 9619.79]
      p95: [8769.07, null]
      p99: [9134.797, null]
  demoted:
    count: 38
    mean: 13073.058
    p50: 12697.193
    p90: 17915.708
    p95: 18185.102
    p99: 20793.088
    intervals:
      mean: [11946.289, 14199.828]
      p50: [11651.85, 14532.879]
      p90: [15511.117, 21767.545]
      p95: [17454.502, null]
      p99: [18017.671, null]
  resynchronised:
    count: 38
    mean: 18829.081
    p50: 18629.861
    p90: 23563.852
    p95: 24082.829
    p99: 26514.277
    intervals:
      mean: [17727.703, 19930.458]
      p50: [17060.144, 19667.242]
      p90: [20869.885, 27812.766]
      p95: [23475.149, null]
      p99: [24043.916, null]
cases:
  -
    case: "median"
    replication: 38
    anySlotUnserved: 7983.283
    unended: false
    recovered: true
    milestones:
      firstSuspected: 5911.825
      lastSuspected: 6581.712
      failed: 7052.548
      stateDown: 7052.548
      electionScheduled: 7090.39
      electionStarted: 7896.023
      promoted: 7983.935
      healed: 8000.998
      demoted: 15646.287
      resynchronised: 21408.338
    unserved:
      - [193.924, 8063.3]
      - [15671.112, 15785.019]
  -
    case: "99th percentile"
    replication: 0
    anySlotUnserved: 9597.72
    unended: false
    recovered: true
    milestones:
      firstSuspected: 5234.972
      lastSuspected: 7247.496
      failed: 8462.101
      stateDown: 8462.101
      electionScheduled: 8561.877
      electionStarted: 9568.387
      promoted: 9614.334
      healed: 9619.79
      demoted: 11094.062
      resynchronised: 16340.339
    unserved:
      - [104.257, 9701.977]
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
    command: "rehearse restart models/two-nodes-six-pods"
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
        count: 38
        value: 0.95
        interval: [0.834961, 0.986179]
bestChange:
  title: "Add a preStop hook that fails over to a replica first (CLUSTER FAILOVER)"
  measure: "some slot takes no writes, p50"
  unit: "ms"
  before:
    value: 7929.583585
    interval: [7686.313672, 8283.722224]
  after:
    value: 144.610512
    interval: [66.385695, 173.34736]
  apply: ["# if the servers have a password: set REDISCLI_AUTH in the container's env, or redis-cli gets NOAUTH", "# in the StatefulSet's spec.template.spec.containers, next to the image", "lifecycle:", "  preStop:", "    exec:", "      command:", "        - sh", "        - -c", "        - |", "          role() { redis-cli ROLE | head -n 1; }", "          fail() { echo \"preStop: no handover: $1\" | tee /dev/termination-log /proc/1/fd/1; exit 1; }", "          hand_over() (", "            role=$(role)", "            [ \"$role\" != slave ] || exit 0", "            [ \"$role\" = master ] || fail \"ROLE answered: $role\"", "            replica=$(redis-cli INFO replication | tr -d '\\r' |", "              sed -n 's/^slave[0-9]*:ip=\\(.*\\),port=\\(.*\\),state=online.*/-h \\1 -p \\2/p' | head -n 1)", "            [ -n \"$replica\" ] || fail 'no replica is in sync'", "            reply=$(timeout 2 redis-cli $replica CLUSTER FAILOVER)", "            [ \"$reply\" = OK ] || fail \"the replica answered: ${reply:-nothing}\"", "            for turn in $(seq 100); do [ \"$(role)\" != slave ] || exit 0; sleep 0.1; done", "            fail 'the replica did not take over'", "          )", "          hand_over"]
  outage: 144.611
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
        time: 79.269
        slots: "10923-16383"
        master: null
        clients: "no answer"
      -
        time: 114.137
        server: "redis-app-3"
        role: "master"
        shard: 1
      -
        time: 169.669
        slots: "10923-16383"
        master: "redis-app-3"
        clients: "OK"
      -
        time: 170.068
        slots: "5462-10922"
        master: null
        clients: "no answer"
      -
        time: 170.136
        server: "redis-app-0"
        role: "replica"
        shard: 1
      -
        time: 306.765
        slots: "5462-10922"
        master: "redis-app-1"
        clients: "OK"
      -
        time: 326.078
        server: "redis-app-0"
        state: "down"
      -
        time: 12001.692
        server: "redis-app-0"
        machine: null
      -
        time: 12013.004
        server: "redis-app-0"
        machine: "node1"
      -
        time: 15282.908
        server: "redis-app-0"
        state: "loading"
      -
        time: 15680.783
        server: "redis-app-0"
        state: "running"
      -
        time: 15752.483
        slots: "5462-10922"
        master: null
        clients: "no answer"
      -
        time: 15752.867
        slots: "0-5461"
        master: null
        clients: "no answer"
      -
        time: 15771.127
        slots: "10923-16383"
        master: null
        clients: "no answer"
      -
        time: 15858.088
        slots: "5462-10922"
        master: "redis-app-1"
        clients: "OK"
      -
        time: 15895.93
        slots: "0-5461"
        master: "redis-app-2"
        clients: "OK"
      -
        time: 15919.219
        slots: "10923-16383"
        master: "redis-app-3"
        clients: "OK"
      -
        time: 21040.369
        server: "redis-app-0"
        state: "frozen"
      -
        time: 21105.369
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
      time: 193.924
      server: "redis-app-0"
      state: "down"
    -
      time: 193.924
      slots: "10923-16383"
      master: null
      clients: "connection refused"
    -
      time: 5911.825
      slots: "10923-16383"
      master: null
      clients: "no route to host"
    -
      time: 7052.548
      slots: "0-5461"
      master: null
      clients: "CLUSTERDOWN"
    -
      time: 7072.774
      slots: "5462-10922"
      master: null
      clients: "CLUSTERDOWN"
    -
      time: 7983.935
      server: "redis-app-3"
      role: "master"
      shard: 1
    -
      time: 8000.5
      slots: "10923-16383"
      master: "redis-app-3"
      clients: "OK"
    -
      time: 8020.035
      slots: "0-5461"
      master: "redis-app-2"
      clients: "OK"
    -
      time: 8063.3
      slots: "5462-10922"
      master: "redis-app-1"
      clients: "OK"
    -
      time: 11869.575
      server: "redis-app-0"
      machine: null
    -
      time: 11880.887
      server: "redis-app-0"
      machine: "node1"
    -
      time: 15150.791
      server: "redis-app-0"
      state: "loading"
    -
      time: 15591.711
      server: "redis-app-0"
      state: "running"
    -
      time: 15646.287
      server: "redis-app-0"
      role: "replica"
      shard: 1
    -
      time: 15671.112
      slots: "0-5461"
      master: null
      clients: "no answer"
    -
      time: 15785.019
      slots: "0-5461"
      master: "redis-app-2"
      clients: "OK"
    -
      time: 20889.793
      server: "redis-app-0"
      state: "frozen"
    -
      time: 20954.793
      server: "redis-app-0"
      state: "running"
intervention: null
keys:
  count: 150000
  writesPerSecond: 200
  shards: 3
command: "rehearse run models/two-nodes-six-pods --scenario delete-pod --runs 40 --seed 1"
inputs:
  digest: "019504da45e1596a86fc6408b7381ab887639816d05e070bf024b949d5ff22ae"
  files:
    -
      path: "demand.yaml"
      sha256: "e349df059539f6943463dae6f0df0f7ec2334f4636c0f1910a9a85fed9072e1d"
    -
      path: "environment.yaml"
      sha256: "72323c453550d92ddcd59355eb054549807ac86e878d5f4873933374073cfd5a"
    -
      path: "kubernetes/nodes.yaml"
      sha256: "981191b93faa8baa0a7681f7a60cfc4dd53f47c5fb268751a155aabc742cdeae"
    -
      path: "kubernetes/redis-access-service.yaml"
      sha256: "601ee30c2169de82723b3c1f2914c89932091b83bd584851774019f65297bd4c"
    -
      path: "kubernetes/redis-configmap.yaml"
      sha256: "4c55576753b6a4e9e0d511752f107dac843d1bca0453570bf0b6ae1b8b810ae3"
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
      sha256: "fcaefc6bd58d50e390c84f3743b82e30d7ba36104cb70bc60b71649a0e599457"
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
    source: "guess: flannel's default; the guide doesn't say"
    kind: "guess"
  -
    subject: "environment.process.startUp"
    value: "lognormal(p50 15ms, p99 60ms)"
    source: "guess"
    kind: "guess"
  -
    subject: "environment.process.loading"
    value: "uniform(235.999625ms, 671.08864ms)"
    source: "guess (the dataset of demand.yaml)"
    kind: "guess"
  -
    subject: "environment.process.fullCopy"
    value: "629.332333333ms"
    source: "guess (the dataset of demand.yaml)"
    kind: "guess"
  -
    subject: "environment.process.emptying"
    value: "65ms"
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
    subject: "environment.network.linearSynTimeouts"
    value: "4"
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
  -
    subject: "environment.load"
    value: "0.0"
    source: "the reference was idle during its drill"
    kind: "stated"
notModelled: ["The individual steps of a resharding, and atomic slot migration: moving the keys takes time, and then all slots change owner at once.", "Servers that Valkey 8.1 and later re-add automatically after CLUSTER RESET or FORGET.", "Pod preemption, per-worker volume limits, kubelet evictions and cluster autoscaling.", "Memory: a server is OOM-killed only if the scenario says so (outOfMemory). Fork pauses are simulated only in tradeoff and advise, with the durations in environment.disturbances.", "Replicas that are disconnected by client-output-buffer-limit.", "CPU use by other pods on the worker, unless environment.process.busyNeighbours is set.", "Bandwidth, and packet loss other than a complete cut.", "NFS: freezes are underestimated if round trips take 1 s or more, and a SIGKILL after an AOF rewrite is simulated as if there had been no rewrite.", "Releases after Valkey 9.2 and Redis 8.12."]
validation:
  status: "not validated against your cluster"
  evidence: ["The protocol was validated against 192 trials on real Redis 7.0.15 clusters on loopback (SIGKILL, SIGSTOP or SIGTERM of one master; node timeout 5 s): no milestone's times differ significantly from the simulated ones (Kolmogorov-Smirnov test, 1 % level).", "The validation report (reports/live.html) compares every state transition with at least 72 trials of each of 7 faults on Redis 7.0.15 and on Valkey 9.1, and lists the disagreements.", "The Kubernetes v1.17 scheduler passes the upstream test cases. Kubelets and controllers were validated on Kubernetes 1.20: with 157 deleted and 27 killed masters, no stage's times differ significantly from the simulated ones (1 % level). On Kubernetes 1.34, the median downtime of these faults was within 0.3 s of the forecast.", "The effects of NFS storage are based on measurements of Redis 7.0.15 on a real NFS server.", "Before you rely on a number, record your own cluster (rehearse record) and validate the simulation against it (rehearse replay)."]

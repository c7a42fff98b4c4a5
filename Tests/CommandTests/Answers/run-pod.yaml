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
    mean: 8751.976
    p50: 8709.536
    p90: 9505.015
    p95: 9780.395
    p99: 10339.234
    intervals:
      mean: [8532.788, 8971.165]
      p50: [8361.429, 8999.558]
      p90: [9232.599, 10565.911]
      p95: [9473.598, null]
      p99: [9769.643, null]
    distribution:
      - [0, 7155.334]
      - [0.01, 7170.753]
      - [0.02, 7186.171]
      - [0.05, 7957.906]
      - [0.1, 8134.712]
      - [0.15, 8161.525]
      - [0.2, 8260.25]
      - [0.25, 8289.551]
      - [0.3, 8344.807]
      - [0.35, 8398.947]
      - [0.4, 8505.248]
      - [0.45, 8683.047]
      - [0.5, 8709.536]
      - [0.55, 8788.882]
      - [0.6, 8871.92]
      - [0.65, 8994.097]
      - [0.7, 9111.61]
      - [0.75, 9181.323]
      - [0.8, 9264.87]
      - [0.85, 9469.764]
      - [0.9, 9505.015]
      - [0.91, 9530.84]
      - [0.92, 9556.665]
      - [0.93, 9619.969]
      - [0.94, 9699.932]
      - [0.95, 9780.395]
      - [0.96, 9864.263]
      - [0.97, 9948.13]
      - [1, 10565.911]
  worstSlot:
    unended: 0
    mean: 8671.784
    p50: 8666.144
    p90: 9435.202
    p95: 9714.319
    p99: 10291.441
    intervals:
      mean: [8451.554, 8892.013]
      p50: [8327.214, 8915.954]
      p90: [9137.262, 10533.158]
      p95: [9419.955, null]
      p99: [9703.843, null]
    distribution:
      - [0, 6992.174]
      - [0.01, 7032.703]
      - [0.02, 7073.232]
      - [0.05, 7918.367]
      - [0.1, 8046.962]
      - [0.15, 8108.846]
      - [0.2, 8154.16]
      - [0.25, 8198.661]
      - [0.3, 8268.683]
      - [0.35, 8367.575]
      - [0.4, 8446.422]
      - [0.45, 8578.315]
      - [0.5, 8666.144]
      - [0.55, 8736.106]
      - [0.6, 8812.77]
      - [0.65, 8913.937]
      - [0.7, 8979.286]
      - [0.75, 9068.587]
      - [0.8, 9158.623]
      - [0.85, 9328.577]
      - [0.9, 9435.202]
      - [0.91, 9458.433]
      - [0.92, 9481.664]
      - [0.93, 9546.87]
      - [0.94, 9630.732]
      - [0.95, 9714.319]
      - [0.96, 9796.035]
      - [0.97, 9877.75]
      - [1, 10533.158]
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
      mean: 8772.717
      p50: 8750.041
      p90: 9545.514
      p99: 10429.148
      intervals:
        p50: [8473.409, 9055.53]
        p90: [9267.685, 10675.875]
        p99: [9787.321, null]
        mean: [8546.454, 8998.979]
    allBack:
      count: 40
      unended: 0
      mean: 9532.215
      p50: 8962.527
      p90: 10893.789
      p99: 17051.897
      intervals:
        p50: [8728.937, 9294.861]
        p90: [9615.145, 18722.402]
        p99: [12955.612, null]
        mean: [8891.916, 10172.513]
  withoutMaster:
    most:
      value: 1
      interval: [1, 1]
    halfBack:
      count: 40
      unended: 0
      mean: 8672.163
      p50: 8748.969
      p90: 9545.172
      p99: 9943.166
      intervals:
        p50: [8370.918, 9019.9]
        p90: [9199.365, 10042.94]
        p99: [9675.385, null]
        mean: [8434.189, 8910.137]
    allBack:
      count: 40
      unended: 0
      mean: 8672.163
      p50: 8748.969
      p90: 9545.172
      p99: 9943.166
      intervals:
        p50: [8370.918, 9019.9]
        p90: [9199.365, 10042.94]
        p99: [9675.385, null]
        mean: [8434.189, 8910.137]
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
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 7500
      withoutWrites: [1, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 8000
      withoutWrites: [1, 3, 3]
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
  p95: 2.05
  p99: 3.61
  intervals:
    mean: [0.219, 0.881]
    p50: [0, 0]
    p90: [2, 4]
    p95: [2, null]
    p99: [2, null]
longestStall:
  mean: 31.855
  p50: 0
  p90: 127.578
  p95: 140.42
  p99: 153.852
  intervals:
    mean: [13.803, 49.908]
    p50: [0, 0]
    p90: [111.638, 160.038]
    p95: [121.475, null]
    p99: [140.222, null]
readOutage:
  mean: 7670.756
  p50: 7676.219
  p90: 8366.18
  p95: 8692.446
  p99: 8985.441
  intervals:
    mean: [7482.744, 7858.769]
    p50: [7406.235, 7829.596]
    p90: [8103.297, 9052.213]
    p95: [8281.195, null]
    p99: [8682.522, null]
readOutageWithReplicas:
  mean: 921.453
  p50: 888.14
  p90: 1166.86
  p95: 1252.536
  p99: 1266.162
  intervals:
    mean: [849.903, 993.003]
    p50: [836.106, 1020.56]
    p90: [1071.166, 1270.989]
    p95: [1161.528, null]
    p99: [1252.217, null]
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
  mean: 15092.347
  p50: 14736
  p90: 18034
  p95: 18691.787
  p99: 19163.389
  intervals:
    mean: [14527.011, 15657.682]
    p50: [14339.2, 15398.4]
    p90: [16229.333, 19289.333]
    p95: [16312, null]
    p99: [18677.333, null]
busHighest:
  mean: 28045.2
  p50: 27000
  p90: 32042.4
  p95: 32243.6
  p99: 37137.92
  intervals:
    mean: [27091.093, 28999.307]
    p50: [25680, 29464]
    p90: [29568, 38960]
    p95: [29568, null]
    p99: [32136, null]
milestones:
  firstSuspected:
    count: 39
    mean: 6309.335
    p50: 6235.317
    p90: 7004.366
    p95: 7070.042
    p99: 7490.996
    intervals:
      mean: [6148.474, 6470.197]
      p50: [6075.756, 6478.574]
      p90: [6674.832, 7628.601]
      p95: [6951.582, null]
      p99: [7048.215, null]
  lastSuspected:
    count: 39
    mean: 7552.663
    p50: 7703.649
    p90: 8225.452
    p95: 8317.625
    p99: 8562.923
    intervals:
      mean: [7346.741, 7758.586]
      p50: [7258.67, 7926.415]
      p90: [8059.627, 8695.92]
      p95: [8161.622, null]
      p99: [8314.48, null]
  failed:
    count: 39
    mean: 7871.189
    p50: 7786.439
    p90: 8706.163
    p95: 8786.923
    p99: 9328.745
    intervals:
      mean: [7650.215, 8092.163]
      p50: [7536.688, 8200.802]
      p90: [8431.005, 9633.169]
      p95: [8546.969, null]
      p99: [8781.909, null]
  stateDown:
    count: 39
    mean: 7871.189
    p50: 7786.439
    p90: 8706.163
    p95: 8786.923
    p99: 9328.745
    intervals:
      mean: [7650.215, 8092.163]
      p50: [7536.688, 8200.802]
      p90: [8431.005, 9633.169]
      p95: [8546.969, null]
      p99: [8781.909, null]
  electionScheduled:
    count: 39
    mean: 7956.76
    p50: 7927.218
    p90: 8802.528
    p95: 8861.847
    p99: 9421.365
    intervals:
      mean: [7736.062, 8177.457]
      p50: [7596.707, 8249.717]
      p90: [8528.279, 9709.264]
      p95: [8647.765, null]
      p99: [8851.871, null]
  electionStarted:
    count: 39
    mean: 8720.706
    p50: 8723.535
    p90: 9491.174
    p95: 9759.03
    p99: 10364.633
    intervals:
      mean: [8486.627, 8954.786]
      p50: [8346.337, 9034.068]
      p90: [9241.846, 10614.112]
      p95: [9461.218, null]
      p99: [9736.968, null]
  promoted:
    count: 39
    mean: 8756.629
    p50: 8742.44
    p90: 9527.417
    p95: 9786.592
    p99: 10402.391
    intervals:
      mean: [8525.525, 8987.732]
      p50: [8358.837, 9076.801]
      p90: [9255.638, 10658.482]
      p95: [9494.949, null]
      p99: [9764.596, null]
  healed:
    count: 39
    mean: 8779.166
    p50: 8752.97
    p90: 9546.827
    p95: 9813.093
    p99: 10435.833
    intervals:
      mean: [8547.181, 9011.15]
      p50: [8371.296, 9086.849]
      p90: [9268.15, 10676.112]
      p95: [9536.96, null]
      p99: [9787.459, null]
  demoted:
    count: 39
    mean: 14027.727
    p50: 13705.595
    p90: 18848.342
    p95: 19549.19
    p99: 21778.402
    intervals:
      mean: [12900.839, 15154.614]
      p50: [12216.996, 15426.259]
      p90: [16583.604, 22998.62]
      p95: [18608.791, null]
      p99: [19522.709, null]
  resynchronised:
    count: 39
    mean: 19879.17
    p50: 19626.764
    p90: 24645.131
    p95: 25209.551
    p99: 27905.421
    intervals:
      mean: [18756.636, 21001.704]
      p50: [18437.955, 21484.833]
      p90: [21783.996, 28861.054]
      p95: [24535.699, null]
      p99: [25083.253, null]
cases:
  -
    case: "median"
    replication: 2
    anySlotUnserved: 8723.533
    unended: false
    recovered: true
    milestones:
      firstSuspected: 6163.838
      lastSuspected: 7580.214
      failed: 7946.876
      stateDown: 7946.876
      electionScheduled: 8037.94
      electionStarted: 8640.63
      promoted: 8666.982
      healed: 8747.341
      demoted: 15278.902
      resynchronised: 21774.898
    unserved:
      - [69.356, 8792.889]
  -
    case: "99th percentile"
    replication: 33
    anySlotUnserved: 10565.911
    unended: false
    recovered: true
    milestones:
      firstSuspected: 7048.215
      lastSuspected: 8695.92
      failed: 9633.169
      stateDown: 9633.169
      electionScheduled: 9709.264
      electionStarted: 10614.112
      promoted: 10658.482
      healed: 10676.112
      demoted: 10675.682
      resynchronised: 16023.223
    unserved:
      - [142.424, 10708.335]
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
        count: 39
        value: 0.975
        interval: [0.871186, 0.995573]
bestChange:
  title: "Add a preStop hook that fails over to a replica first (CLUSTER FAILOVER)"
  measure: "some slot takes no writes, p50"
  unit: "ms"
  before:
    value: 8709.536053
    interval: [8361.428933, 8999.55757]
  after:
    value: 105.807073
    interval: [63.375441, 167.557609]
  apply: ["# if the servers have a password: set REDISCLI_AUTH in the container's env, or redis-cli gets NOAUTH", "# in the StatefulSet's spec.template.spec.containers, next to the image", "lifecycle:", "  preStop:", "    exec:", "      command:", "        - sh", "        - -c", "        - |", "          # rehearse-handover v4", "          role() { redis-cli ROLE | head -n 1; }", "          fail() { echo \"preStop: no handover: $1\" | tee /dev/termination-log /proc/1/fd/1; exit 1; }", "          hand_over() (", "            role=$(role)", "            [ \"$role\" != slave ] || exit 0", "            [ \"$role\" = master ] || fail \"ROLE answered: $role\"", "            nodes=$(redis-cli CLUSTER NODES)", "            id=$(echo \"$nodes\" | grep ' myself,' | cut -d ' ' -f 1)", "            replicas=$(echo \"$nodes\" | grep -E \" slave(,nofailover)? $id \" | cut -d ' ' -f 2 | cut -d @ -f 1)", "            reason='no replica is in sync'", "            for replica in $replicas; do", "              peer=$(echo \"$replica\" | sed 's/\\(.*\\):/-h \\1 -p /')", "              timeout 2 redis-cli $peer INFO replication | grep -q ^master_link_status:up || continue", "              reply=$(timeout 2 redis-cli $peer CLUSTER FAILOVER)", "              reason=\"the replica answered: ${reply:-nothing}\"", "              [ \"$reply\" = OK ] || continue", "              reason='the replica did not take over'", "              for turn in $(seq 100); do [ \"$(role)\" != slave ] || break 2; sleep 0.1; done", "            done", "            [ \"$(role)\" = slave ] || fail \"$reason\"", "            # Clients learn of the new master from this server.", "            sleep 12", "          )", "          hand_over"]
  outage: 105.807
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
        time: 23.201
        slots: "10923-16383"
        master: null
        clients: "no answer"
      -
        time: 41.331
        server: "redis-app-3"
        role: "master"
        shard: 1
      -
        time: 75.828
        slots: "10923-16383"
        master: "redis-app-3"
        clients: "OK"
      -
        time: 76.037
        server: "redis-app-0"
        role: "replica"
        shard: 1
      -
        time: 76.25
        slots: "0-5461"
        master: null
        clients: "no answer"
      -
        time: 191.18
        slots: "0-5461"
        master: "redis-app-2"
        clients: "OK"
      -
        time: 12644.993
        server: "redis-app-0"
        state: "down"
      -
        time: 23031.779
        server: "redis-app-0"
        machine: null
      -
        time: 23044.423
        server: "redis-app-0"
        machine: "node1"
      -
        time: 26056.892
        server: "redis-app-0"
        state: "loading"
      -
        time: 26464.352
        server: "redis-app-0"
        state: "running"
      -
        time: 31551.054
        server: "redis-app-0"
        state: "frozen"
      -
        time: 31629.063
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
      time: 69.356
      slots: "10923-16383"
      master: null
      clients: "no answer"
    -
      time: 1373.374
      server: "redis-app-0"
      state: "down"
    -
      time: 1373.374
      slots: "10923-16383"
      master: null
      clients: "connection refused"
    -
      time: 6163.838
      slots: "10923-16383"
      master: null
      clients: "no route to host"
    -
      time: 7982.446
      slots: "0-5461"
      master: null
      clients: "CLUSTERDOWN"
    -
      time: 7982.495
      slots: "5462-10922"
      master: null
      clients: "CLUSTERDOWN"
    -
      time: 8666.982
      server: "redis-app-3"
      role: "master"
      shard: 1
    -
      time: 8745.441
      slots: "10923-16383"
      master: "redis-app-3"
      clients: "OK"
    -
      time: 8790.514
      slots: "5462-10922"
      master: "redis-app-1"
      clients: "OK"
    -
      time: 8792.889
      slots: "0-5461"
      master: "redis-app-2"
      clients: "OK"
    -
      time: 11766.063
      server: "redis-app-0"
      machine: null
    -
      time: 11778.707
      server: "redis-app-0"
      machine: "node1"
    -
      time: 14791.176
      server: "redis-app-0"
      state: "loading"
    -
      time: 15203.094
      server: "redis-app-0"
      state: "running"
    -
      time: 15278.902
      server: "redis-app-0"
      role: "replica"
      shard: 1
    -
      time: 21413.655
      server: "redis-app-0"
      state: "frozen"
    -
      time: 21491.664
      server: "redis-app-0"
      state: "running"
intervention: null
keys:
  count: 150000
  writesPerSecond: 200
  shards: 3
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
notModelled: ["The individual steps of a resharding, and atomic slot migration: moving the keys takes time, and then all slots change owner at once.", "Servers that Valkey 8.1 and later re-add automatically after CLUSTER RESET or FORGET.", "Pod preemption, per-worker volume limits, kubelet evictions and cluster autoscaling.", "Memory outside full resyncs: an AOF rewrite or a snapshot kills no server. Fork pauses are simulated only in tradeoff and advise, with the durations in environment.disturbances.", "Bursts of writes, and shards of different sizes: all are as large and as busy as the busiest.", "CPU use by other pods on the worker, unless environment.process.busyNeighbours is set.", "The bandwidth that clients use, and packet loss other than a complete cut.", "NFS: freezes are underestimated if round trips take 1 s or more, and a SIGKILL after an AOF rewrite is simulated as if there had been no rewrite.", "Releases after Valkey 9.2 and Redis 8.12."]
validation:
  status: "not validated against your cluster"
  evidence: ["The protocol was validated against 192 trials on real Redis 7.0.15 clusters on loopback (SIGKILL, SIGSTOP or SIGTERM of one master; node timeout 5 s): no milestone's times differ significantly from the simulated ones (Kolmogorov-Smirnov test, 1 % level).", "The validation report (reports/live.html) compares every state transition with at least 72 trials of each of 7 faults on Redis 7.0.15 and on Valkey 9.1, and lists the disagreements.", "The Kubernetes v1.17 scheduler passes the upstream test cases. Kubelets and controllers were validated on Kubernetes 1.20: with 157 deleted and 27 killed masters, no stage's times differ significantly from the simulated ones (1 % level). On Kubernetes 1.34, the median downtime of these faults was within 0.3 s of the forecast.", "The effects of NFS storage are based on measurements of Redis 7.0.15 on a real NFS server.", "Before you rely on a number, record your own cluster (rehearse record) and validate the simulation against it (rehearse replay)."]

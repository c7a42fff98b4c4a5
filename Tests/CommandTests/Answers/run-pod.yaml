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
    mean: 8767.64
    p50: 8690.973
    p90: 9541.942
    p95: 9857.086
    p99: 10328.756
    intervals:
      mean: [8537.636, 8997.645]
      p50: [8454.441, 9071.393]
      p90: [9360.772, 10626.128]
      p95: [9518.429, null]
      p99: [9856.742, null]
    distribution:
      - [0, 6871.48]
      - [0.01, 6938.28]
      - [0.02, 7005.081]
      - [0.05, 7989.04]
      - [0.1, 8167.38]
      - [0.15, 8181.244]
      - [0.2, 8261.914]
      - [0.25, 8330.54]
      - [0.3, 8403.921]
      - [0.35, 8454.65]
      - [0.4, 8493.285]
      - [0.45, 8592.374]
      - [0.5, 8690.973]
      - [0.55, 8873.254]
      - [0.6, 8930.019]
      - [0.65, 9047.336]
      - [0.7, 9134.63]
      - [0.75, 9199.271]
      - [0.8, 9376.005]
      - [0.85, 9473.932]
      - [0.9, 9541.942]
      - [0.91, 9587.194]
      - [0.92, 9632.447]
      - [0.93, 9703.171]
      - [0.94, 9785.216]
      - [0.95, 9857.086]
      - [0.96, 9859.775]
      - [0.97, 9862.463]
      - [1, 10626.128]
  worstSlot:
    unended: 0
    mean: 8683.574
    p50: 8643.004
    p90: 9450.491
    p95: 9833.402
    p99: 10301.428
    intervals:
      mean: [8454.743, 8912.404]
      p50: [8361.242, 8901.793]
      p90: [9287.012, 10598.9]
      p95: [9433.362, null]
      p99: [9833.257, null]
    distribution:
      - [0, 6820.602]
      - [0.01, 6896.661]
      - [0.02, 6972.721]
      - [0.05, 7937.379]
      - [0.1, 8089.752]
      - [0.15, 8120.621]
      - [0.2, 8189.997]
      - [0.25, 8233.105]
      - [0.3, 8330.878]
      - [0.35, 8389.321]
      - [0.4, 8441.235]
      - [0.45, 8472.21]
      - [0.5, 8643.004]
      - [0.55, 8775.053]
      - [0.6, 8800.942]
      - [0.65, 8872.45]
      - [0.7, 9018.962]
      - [0.75, 9127.24]
      - [0.8, 9289.723]
      - [0.85, 9380.311]
      - [0.9, 9450.491]
      - [0.91, 9470.322]
      - [0.92, 9490.153]
      - [0.93, 9587.245]
      - [0.94, 9718.676]
      - [0.95, 9833.402]
      - [0.96, 9834.531]
      - [0.97, 9835.66]
      - [1, 10598.9]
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
      mean: 8787.969
      p50: 8716.668
      p90: 9628.696
      p99: 10439.135
      intervals:
        p50: [8507.437, 8980.987]
        p90: [9417.446, 10741.617]
        p99: [9916.767, null]
        mean: [8554.188, 9021.751]
    allBack:
      count: 40
      unended: 0
      mean: 9785.92
      p50: 8977.399
      p90: 13355.07
      p99: 18545.192
      intervals:
        p50: [8601.696, 9511.441]
        p90: [9701.94, 19694.763]
        p99: [16625.893, null]
        mean: [8930.686, 10641.153]
  withoutMaster:
    most:
      value: 1
      interval: [1, 1]
    halfBack:
      count: 40
      unended: 0
      mean: 8684.396
      p50: 8715.596
      p90: 9563.284
      p99: 9946.535
      intervals:
        p50: [8424.901, 8974.392]
        p90: [9291.66, 9965.722]
        p99: [9669.715, null]
        mean: [8440.13, 8928.661]
    allBack:
      count: 40
      unended: 0
      mean: 8684.396
      p50: 8715.596
      p90: 9563.284
      p99: 9946.535
      intervals:
        p50: [8424.901, 8974.392]
        p90: [9291.66, 9965.722]
        p99: [9669.715, null]
        mean: [8440.13, 8928.661]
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
    -
      time: 13500
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 14000
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 14500
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 15000
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 15500
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 16000
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 16500
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 17000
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
  mean: 0.625
  p50: 0
  p90: 2
  p95: 2.05
  p99: 3.61
  intervals:
    mean: [0.304, 0.946]
    p50: [0, 1]
    p90: [1, 4]
    p95: [2, null]
    p99: [2, null]
longestStall:
  mean: 46.529
  p50: 0
  p90: 138.001
  p95: 153.737
  p99: 174.978
  intervals:
    mean: [25.567, 67.491]
    p50: [0, 104.198]
    p90: [126.243, 187.827]
    p95: [134.914, null]
    p99: [153.677, null]
readOutage:
  mean: 7681.216
  p50: 7645.151
  p90: 8436.134
  p95: 8571.977
  p99: 8967.663
  intervals:
    mean: [7482.593, 7879.84]
    p50: [7426.028, 7887.585]
    p90: [8174.241, 9098.297]
    p95: [8363.668, null]
    p99: [8561.905, null]
readOutageWithReplicas:
  mean: 925.814
  p50: 943.202
  p90: 1148.363
  p95: 1166.721
  p99: 1232.421
  intervals:
    mean: [856.125, 995.503]
    p50: [878.035, 1022.747]
    p90: [1118.759, 1247.616]
    p95: [1139.576, null]
    p99: [1164.514, null]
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
  mean: 15341.947
  p50: 14736
  p90: 17928.533
  p95: 18838.72
  p99: 19649.763
  intervals:
    mean: [14766.046, 15917.847]
    p50: [14360, 15408]
    p90: [16291.2, 20086.667]
    p95: [17763.2, null]
    p99: [18832, null]
busHighest:
  mean: 28434.2
  p50: 28196
  p90: 29814.4
  p95: 34916.8
  p99: 39243.04
  intervals:
    mean: [27414.733, 29453.667]
    p50: [26896, 29152]
    p90: [29568, 39424]
    p95: [29568, null]
    p99: [34704, null]
milestones:
  firstSuspected:
    count: 39
    mean: 6308.994
    p50: 6235.555
    p90: 7003.187
    p95: 7071.353
    p99: 7491.363
    intervals:
      mean: [6148.097, 6469.89]
      p50: [6074.733, 6476.946]
      p90: [6675.054, 7628.584]
      p95: [6949.199, null]
      p99: [7049.562, null]
  lastSuspected:
    count: 39
    mean: 7552.66
    p50: 7703.64
    p90: 8225.031
    p95: 8317.912
    p99: 8562.097
    intervals:
      mean: [7346.682, 7758.638]
      p50: [7259.123, 7924.105]
      p90: [8059.302, 8696.267]
      p95: [8162.451, null]
      p99: [8315.104, null]
  failed:
    count: 39
    mean: 7877.411
    p50: 7787.091
    p90: 8681.038
    p95: 8787.612
    p99: 9328.334
    intervals:
      mean: [7655.559, 8099.262]
      p50: [7536.516, 8199.477]
      p90: [8432.211, 9632.516]
      p95: [8565.107, null]
      p99: [8782.676, null]
  stateDown:
    count: 39
    mean: 7877.414
    p50: 7787.091
    p90: 8681.038
    p95: 8787.748
    p99: 9328.334
    intervals:
      mean: [7655.561, 8099.268]
      p50: [7536.516, 8199.477]
      p90: [8432.211, 9632.516]
      p95: [8565.107, null]
      p99: [8782.827, null]
  electionScheduled:
    count: 39
    mean: 7968.312
    p50: 7887.722
    p90: 8757.448
    p95: 8942.086
    p99: 9420.414
    intervals:
      mean: [7745.601, 8191.024]
      p50: [7594.679, 8251.612]
      p90: [8554.277, 9710.39]
      p95: [8661.252, null]
      p99: [8941.507, null]
  electionStarted:
    count: 39
    mean: 8734.616
    p50: 8691.227
    p90: 9491.025
    p95: 9863.006
    p99: 10361.031
    intervals:
      mean: [8498.529, 8970.702]
      p50: [8373.088, 9065.591]
      p90: [9351.579, 10614.662]
      p95: [9469.689, null]
      p99: [9853.65, null]
  promoted:
    count: 39
    mean: 8771.244
    p50: 8709.987
    p90: 9555.101
    p95: 9901.037
    p99: 10418.371
    intervals:
      mean: [8532.589, 9009.899]
      p50: [8409.96, 9089.235]
      p90: [9389.13, 10701.172]
      p95: [9520.885, null]
      p99: [9894.823, null]
  healed:
    count: 39
    mean: 8791.757
    p50: 8718.965
    p90: 9570.631
    p95: 9921.851
    p99: 10447.275
    intervals:
      mean: [8553.019, 9030.494]
      p50: [8425.295, 9100.525]
      p90: [9417.569, 10741.853]
      p95: [9552.788, null]
      p99: [9916.873, null]
  demoted:
    count: 39
    mean: 14032.304
    p50: 13693.133
    p90: 18802.946
    p95: 19576.803
    p99: 21813.207
    intervals:
      mean: [12906.156, 15158.451]
      p50: [12190.644, 15422.007]
      p90: [16581.57, 23039.683]
      p95: [18598.675, null]
      p99: [19550.658, null]
  resynchronised:
    count: 39
    mean: 19843.137
    p50: 19618.799
    p90: 24652.642
    p95: 26125.508
    p99: 27915.417
    intervals:
      mean: [18688.466, 20997.807]
      p50: [18182.207, 21499.45]
      p90: [21794.134, 28876.767]
      p95: [24541.696, null]
      p99: [26100.909, null]
cases:
  -
    case: "median"
    replication: 2
    anySlotUnserved: 8698.599
    unended: false
    recovered: true
    milestones:
      firstSuspected: 6163.869
      lastSuspected: 7579.942
      failed: 7948.917
      stateDown: 7948.917
      electionScheduled: 8038.198
      electionStarted: 8641.308
      promoted: 8696.459
      healed: 8718.965
      demoted: 15207.163
      resynchronised: 21767.775
    unserved:
      - [69.356, 8767.955]
  -
    case: "99th percentile"
    replication: 33
    anySlotUnserved: 10626.128
    unended: false
    recovered: true
    milestones:
      firstSuspected: 7049.562
      lastSuspected: 8696.267
      failed: 9632.516
      stateDown: 9632.516
      electionScheduled: 9710.39
      electionStarted: 10614.662
      promoted: 10701.172
      healed: 10741.853
      demoted: 10741.424
      resynchronised: 16039.785
    unserved:
      - [142.424, 10768.552]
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
    value: 8690.973131
    interval: [8454.440941, 9071.39255]
  after:
    value: 152.802826
    interval: [62.687689, 219.15073]
  apply: ["# if the servers have a password: set REDISCLI_AUTH in the container's env, or redis-cli gets NOAUTH", "# in the StatefulSet's spec.template.spec.containers, next to the image", "lifecycle:", "  preStop:", "    exec:", "      command:", "        - sh", "        - -c", "        - |", "          # rehearse-handover v2", "          role() { redis-cli ROLE | head -n 1; }", "          fail() { echo \"preStop: no handover: $1\" | tee /dev/termination-log /proc/1/fd/1; exit 1; }", "          hand_over() (", "            role=$(role)", "            [ \"$role\" != slave ] || exit 0", "            [ \"$role\" = master ] || fail \"ROLE answered: $role\"", "            replica=$(redis-cli INFO replication | tr -d '\\r' |", "              sed -n 's/^slave[0-9]*:ip=\\(.*\\),port=\\(.*\\),state=online.*/-h \\1 -p \\2/p' | head -n 1)", "            [ -n \"$replica\" ] || fail 'no replica is in sync'", "            reply=$(timeout 2 redis-cli $replica CLUSTER FAILOVER)", "            [ \"$reply\" = OK ] || fail \"the replica answered: ${reply:-nothing}\"", "            for turn in $(seq 100); do [ \"$(role)\" != slave ] || break; sleep 0.1; done", "            [ \"$(role)\" = slave ] || fail 'the replica did not take over'", "            # Clients learn of the new master from this server.", "            sleep 12", "          )", "          hand_over"]
  outage: 152.803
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
        time: 50.674
        server: "redis-app-3"
        role: "master"
        shard: 1
      -
        time: 77.167
        slots: "10923-16383"
        master: "redis-app-3"
        clients: "OK"
      -
        time: 77.376
        server: "redis-app-0"
        role: "replica"
        shard: 1
      -
        time: 12629.265
        server: "redis-app-0"
        state: "down"
      -
        time: 23025.513
        server: "redis-app-0"
        machine: null
      -
        time: 23038.157
        server: "redis-app-0"
        machine: "node1"
      -
        time: 26050.626
        server: "redis-app-0"
        state: "loading"
      -
        time: 26462.298
        server: "redis-app-0"
        state: "running"
      -
        time: 32514.135
        server: "redis-app-0"
        state: "frozen"
      -
        time: 32592.145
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
      time: 1381.78
      server: "redis-app-0"
      state: "down"
    -
      time: 1381.78
      slots: "10923-16383"
      master: null
      clients: "connection refused"
    -
      time: 6163.869
      slots: "10923-16383"
      master: null
      clients: "no route to host"
    -
      time: 7961.61
      slots: "5462-10922"
      master: null
      clients: "CLUSTERDOWN"
    -
      time: 7961.663
      slots: "0-5461"
      master: null
      clients: "CLUSTERDOWN"
    -
      time: 8696.459
      server: "redis-app-3"
      role: "master"
      shard: 1
    -
      time: 8717.065
      slots: "10923-16383"
      master: "redis-app-3"
      clients: "OK"
    -
      time: 8751.569
      slots: "5462-10922"
      master: "redis-app-1"
      clients: "OK"
    -
      time: 8767.955
      slots: "0-5461"
      master: "redis-app-2"
      clients: "OK"
    -
      time: 11766.527
      server: "redis-app-0"
      machine: null
    -
      time: 11779.171
      server: "redis-app-0"
      machine: "node1"
    -
      time: 14791.64
      server: "redis-app-0"
      state: "loading"
    -
      time: 15203.55
      server: "redis-app-0"
      state: "running"
    -
      time: 15207.163
      server: "redis-app-0"
      role: "replica"
      shard: 1
    -
      time: 21406.531
      server: "redis-app-0"
      state: "frozen"
    -
      time: 21484.541
      server: "redis-app-0"
      state: "running"
intervention: null
keys:
  count: 150000
  writesPerSecond: 200
  shards: 3
command: "rehearse run models/two-nodes-six-pods --scenario delete-pod --runs 40 --seed 1"
inputs:
  digest: "14b9cb9120bd5516a60c2c31340becbbe1f3bbece68d66773f810200e902e86a"
  files:
    -
      path: "demand.yaml"
      sha256: "9d7f752049685095b187b76641fd1a319d72e2936c004be71ddf5c351cd70bc4"
    -
      path: "environment.yaml"
      sha256: "320d4170c11db8be78deac8b81deade4b17be8442d5606debbca00190d48dc04"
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

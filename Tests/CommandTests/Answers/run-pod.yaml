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
    mean: 8050.455
    p50: 8273.496
    p90: 8756.049
    p95: 9040.459
    p99: 9074.942
    intervals:
      mean: [7846.221, 8254.689]
      p50: [7637.771, 8442.622]
      p90: [8579.931, 9090.836]
      p95: [8708.321, null]
      p99: [9039.952, null]
    distribution:
      - [0, 6913.966]
      - [0.01, 6942.806]
      - [0.02, 6971.646]
      - [0.05, 7005.493]
      - [0.1, 7089.838]
      - [0.15, 7351.607]
      - [0.2, 7401.021]
      - [0.25, 7504.543]
      - [0.3, 7571.774]
      - [0.35, 7648.872]
      - [0.4, 7921.41]
      - [0.45, 8096.99]
      - [0.5, 8273.496]
      - [0.55, 8297.814]
      - [0.6, 8329.908]
      - [0.65, 8382.448]
      - [0.7, 8522.818]
      - [0.75, 8551.817]
      - [0.8, 8585.1]
      - [0.85, 8664.037]
      - [0.9, 8756.049]
      - [0.91, 8786.993]
      - [0.92, 8817.938]
      - [0.93, 8884.833]
      - [0.94, 8967.705]
      - [0.95, 9040.459]
      - [0.96, 9044.409]
      - [0.97, 9048.359]
      - [1, 9090.836]
  worstSlot:
    unended: 0
    mean: 7972.274
    p50: 8195.465
    p90: 8723.801
    p95: 9013.159
    p99: 9046.52
    intervals:
      mean: [7764.632, 8179.916]
      p50: [7625.827, 8320.733]
      p90: [8522.378, 9050.081]
      p95: [8606.506, null]
      p99: [9011.697, null]
    distribution:
      - [0, 6854.545]
      - [0.01, 6873.342]
      - [0.02, 6892.139]
      - [0.05, 6941.208]
      - [0.1, 6978.112]
      - [0.15, 7254.533]
      - [0.2, 7275.435]
      - [0.25, 7402.572]
      - [0.3, 7533.911]
      - [0.35, 7633.591]
      - [0.4, 7847.052]
      - [0.45, 8021.463]
      - [0.5, 8195.465]
      - [0.55, 8213.428]
      - [0.6, 8246.46]
      - [0.65, 8302.596]
      - [0.7, 8381.221]
      - [0.75, 8450.476]
      - [0.8, 8528.565]
      - [0.85, 8578.653]
      - [0.9, 8723.801]
      - [0.91, 8751.142]
      - [0.92, 8778.482]
      - [0.93, 8847.591]
      - [0.94, 8935.264]
      - [0.95, 9013.159]
      - [0.96, 9024.569]
      - [0.97, 9035.978]
      - [1, 9050.081]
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
      mean: 8468.623
      p50: 8344.121
      p90: 9041.521
      p99: 14548.065
      intervals:
        p50: [7949.543, 8562.451]
        p90: [8745.389, 15688.576]
        p99: [9184.469, null]
        mean: [7986.606, 8950.641]
    allBack:
      count: 40
      unended: 0
      mean: 8802.194
      p50: 8416.004
      p90: 9088.631
      p99: 18259.089
      intervals:
        p50: [8000.424, 8687.865]
        p90: [8833.971, 19790.853]
        p99: [12771.282, null]
        mean: [8053.698, 9550.69]
  withoutMaster:
    most:
      value: 1
      interval: [1, 1]
    halfBack:
      count: 40
      unended: 0
      mean: 7958.84
      p50: 8253.749
      p90: 8702.534
      p99: 8990.362
      intervals:
        p50: [7620.319, 8388.771]
        p90: [8564.144, 9037.608]
        p99: [8803.949, null]
        mean: [7727.859, 8189.822]
    allBack:
      count: 40
      unended: 0
      mean: 7958.84
      p50: 8253.749
      p90: 8702.534
      p99: 8990.362
      intervals:
        p50: [7620.319, 8388.771]
        p90: [8564.144, 9037.608]
        p99: [8803.949, null]
        mean: [7727.859, 8189.822]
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
      withoutWrites: [1, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 7500
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 8000
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 8500
      withoutWrites: [0, 0, 3]
      withoutMaster: [0, 0, 1]
    -
      time: 9000
      withoutWrites: [0, 0, 1]
      withoutMaster: [0, 0, 0]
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
  mean: 0.725
  p50: 0
  p90: 2
  p95: 2.05
  p99: 4.22
  intervals:
    mean: [0.378, 1.072]
    p50: [0, 1]
    p90: [1, 5]
    p95: [2, null]
    p99: [2, null]
longestStall:
  mean: 51.287
  p50: 0
  p90: 122.938
  p95: 131.989
  p99: 187.191
  intervals:
    mean: [31.244, 71.329]
    p50: [0, 104.288]
    p90: [113.204, 205.329]
    p95: [118.51, null]
    p99: [130.577, null]
readOutage:
  mean: 7541.871
  p50: 7745.333
  p90: 8248.418
  p95: 8503.358
  p99: 8569.653
  intervals:
    mean: [7338.404, 7745.339]
    p50: [7129.175, 7900.36]
    p90: [8096.476, 8582.166]
    p95: [8202.955, null]
    p99: [8500.899, null]
readOutageWithReplicas:
  mean: 889.775
  p50: 931.348
  p90: 1145.159
  p95: 1168.946
  p99: 1272.807
  intervals:
    mean: [807.173, 972.377]
    p50: [836.366, 978.579]
    p90: [1075.596, 1338.368]
    p95: [1097.192, null]
    p99: [1168.877, null]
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
  mean: 14859.78
  p50: 14526
  p90: 17123.04
  p95: 17941.333
  p99: 18827.867
  intervals:
    mean: [14332.329, 15387.231]
    p50: [13944, 15373.333]
    p90: [16229.333, 19394.667]
    p95: [16264, null]
    p99: [17941.333, null]
busHighest:
  mean: 27932
  p50: 27000
  p90: 31751.2
  p95: 32136
  p99: 34668.72
  intervals:
    mean: [27091.051, 28772.949]
    p50: [26896, 29464]
    p90: [29568, 36288]
    p95: [29568, null]
    p99: [32136, null]
milestones:
  firstSuspected:
    count: 39
    mean: 5663.569
    p50: 5540.274
    p90: 6296.593
    p95: 6374.01
    p99: 6804.858
    intervals:
      mean: [5517.245, 5809.893]
      p50: [5375.721, 5713.867]
      p90: [6125.042, 7056.534]
      p95: [6249.632, null]
      p99: [6371.764, null]
  lastSuspected:
    count: 39
    mean: 6777.343
    p50: 6784.997
    p90: 7498.611
    p95: 7554.244
    p99: 7608.006
    intervals:
      mean: [6581.808, 6972.878]
      p50: [6340.66, 7258.137]
      p90: [7338.415, 7612.454]
      p95: [7485.661, null]
      p99: [7549.077, null]
  failed:
    count: 38
    mean: 7156.585
    p50: 7326.196
    p90: 7796.446
    p95: 7945.752
    p99: 8226.454
    intervals:
      mean: [6954.488, 7358.681]
      p50: [6727.637, 7560.207]
      p90: [7648.995, 8286.79]
      p95: [7734.327, null]
      p99: [7914.345, null]
  stateDown:
    count: 38
    mean: 7156.585
    p50: 7326.196
    p90: 7796.446
    p95: 7945.752
    p99: 8226.454
    intervals:
      mean: [6954.488, 7358.681]
      p50: [6727.637, 7560.207]
      p90: [7648.995, 8286.79]
      p95: [7734.327, null]
      p99: [7914.345, null]
  electionScheduled:
    count: 38
    mean: 7234.482
    p50: 7393.76
    p90: 7860.944
    p95: 8030.173
    p99: 8313.046
    intervals:
      mean: [7033.634, 7435.329]
      p50: [6766.635, 7641.169]
      p90: [7720.96, 8382.208]
      p95: [7788.681, null]
      p99: [8001.036, null]
  electionStarted:
    count: 38
    mean: 7997.806
    p50: 8224.124
    p90: 8679.553
    p95: 8900.356
    p99: 9061.703
    intervals:
      mean: [7788.032, 8207.581]
      p50: [7592.365, 8360.168]
      p90: [8493.133, 9106.028]
      p95: [8646.716, null]
      p99: [8885.202, null]
  promoted:
    count: 38
    mean: 8036.565
    p50: 8274.822
    p90: 8734.922
    p95: 8926.067
    p99: 9093.552
    intervals:
      mean: [7826.624, 8246.506]
      p50: [7649.688, 8420.613]
      p90: [8545.638, 9135.258]
      p95: [8692.617, null]
      p99: [8909.043, null]
  healed:
    count: 38
    mean: 8056.213
    p50: 8291.641
    p90: 8763.721
    p95: 8935.512
    p99: 9130.328
    intervals:
      mean: [7845.737, 8266.69]
      p50: [7658.064, 8438.959]
      p90: [8565.243, 9184.469]
      p95: [8698.675, null]
      p99: [8917.401, null]
  demoted:
    count: 38
    mean: 13582.935
    p50: 13218.396
    p90: 18318.029
    p95: 18714.828
    p99: 21276.65
    intervals:
      mean: [12462.292, 14703.578]
      p50: [12143.311, 14967.798]
      p90: [16040.379, 22227.467]
      p95: [17964.295, null]
      p99: [18548.44, null]
  resynchronised:
    count: 38
    mean: 19432.26
    p50: 19198.224
    p90: 23841.65
    p95: 24851.576
    p99: 27329.71
    intervals:
      mean: [18293.916, 20570.605]
      p50: [18130.439, 20803.457]
      p90: [21872.643, 27883.295]
      p95: [23611.69, null]
      p99: [24580.598, null]
cases:
  -
    case: "median"
    replication: 30
    anySlotUnserved: 8281.069
    unended: false
    recovered: true
    milestones:
      firstSuspected: 5512.774
      lastSuspected: 7600.75
      failed: 7601.179
      stateDown: 7601.179
      electionScheduled: 7648.209
      electionStarted: 8254.067
      promoted: 8283.704
      healed: 8299.897
      demoted: 14967.798
      resynchronised: 20583.03
    unserved:
      - [113.048, 8394.117]
  -
    case: "99th percentile"
    replication: 33
    anySlotUnserved: 9090.836
    unended: false
    recovered: true
    milestones:
      firstSuspected: 6125.042
      lastSuspected: 7490.683
      failed: 8123.721
      stateDown: 8123.721
      electionScheduled: 8195.284
      electionStarted: 9106.028
      promoted: 9135.258
      healed: 9184.469
      demoted: 9183.466
      resynchronised: 15021.771
    unserved:
      - [142.424, 9233.261]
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
    value: 8273.496419
    interval: [7637.770893, 8442.621968]
  after:
    value: 154.93262
    interval: [71.010817, 176.214224]
  apply: ["# if the servers have a password: set REDISCLI_AUTH in the container's env, or redis-cli gets NOAUTH", "# in the StatefulSet's spec.template.spec.containers, next to the image", "lifecycle:", "  preStop:", "    exec:", "      command:", "        - sh", "        - -c", "        - |", "          # rehearse-handover v1", "          role() { redis-cli ROLE | head -n 1; }", "          fail() { echo \"preStop: no handover: $1\" | tee /dev/termination-log /proc/1/fd/1; exit 1; }", "          hand_over() (", "            role=$(role)", "            [ \"$role\" != slave ] || exit 0", "            [ \"$role\" = master ] || fail \"ROLE answered: $role\"", "            replica=$(redis-cli INFO replication | tr -d '\\r' |", "              sed -n 's/^slave[0-9]*:ip=\\(.*\\),port=\\(.*\\),state=online.*/-h \\1 -p \\2/p' | head -n 1)", "            [ -n \"$replica\" ] || fail 'no replica is in sync'", "            reply=$(timeout 2 redis-cli $replica CLUSTER FAILOVER)", "            [ \"$reply\" = OK ] || fail \"the replica answered: ${reply:-nothing}\"", "            for turn in $(seq 100); do [ \"$(role)\" != slave ] || exit 0; sleep 0.1; done", "            fail 'the replica did not take over'", "          )", "          hand_over"]
  outage: 154.933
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
        time: 72.163
        slots: "10923-16383"
        master: null
        clients: "no answer"
      -
        time: 106.833
        server: "redis-app-3"
        role: "master"
        shard: 1
      -
        time: 142.439
        slots: "10923-16383"
        master: "redis-app-3"
        clients: "OK"
      -
        time: 142.592
        server: "redis-app-0"
        role: "replica"
        shard: 1
      -
        time: 723.753
        server: "redis-app-0"
        state: "down"
      -
        time: 12593.437
        server: "redis-app-0"
        machine: null
      -
        time: 12608.338
        server: "redis-app-0"
        machine: "node1"
      -
        time: 14533.653
        server: "redis-app-0"
        state: "loading"
      -
        time: 14986.24
        server: "redis-app-0"
        state: "running"
      -
        time: 15066.322
        slots: "10923-16383"
        master: null
        clients: "no answer"
      -
        time: 15172.186
        slots: "10923-16383"
        master: "redis-app-3"
        clients: "OK"
      -
        time: 20322.434
        server: "redis-app-0"
        state: "frozen"
      -
        time: 20400.444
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
      time: 113.048
      slots: "10923-16383"
      master: null
      clients: "connection refused"
    -
      time: 700.388
      server: "redis-app-0"
      state: "down"
    -
      time: 5512.774
      slots: "10923-16383"
      master: null
      clients: "no route to host"
    -
      time: 7601.179
      slots: "0-5461"
      master: null
      clients: "CLUSTERDOWN"
    -
      time: 7608.364
      slots: "5462-10922"
      master: null
      clients: "CLUSTERDOWN"
    -
      time: 8283.704
      server: "redis-app-3"
      role: "master"
      shard: 1
    -
      time: 8298.842
      slots: "10923-16383"
      master: "redis-app-3"
      clients: "OK"
    -
      time: 8376.586
      slots: "0-5461"
      master: "redis-app-2"
      clients: "OK"
    -
      time: 8394.117
      slots: "5462-10922"
      master: "redis-app-1"
      clients: "OK"
    -
      time: 12569.964
      server: "redis-app-0"
      machine: null
    -
      time: 12584.864
      server: "redis-app-0"
      machine: "node1"
    -
      time: 14510.179
      server: "redis-app-0"
      state: "loading"
    -
      time: 14958.156
      server: "redis-app-0"
      state: "running"
    -
      time: 14967.798
      server: "redis-app-0"
      role: "replica"
      shard: 1
    -
      time: 20221.787
      server: "redis-app-0"
      state: "frozen"
    -
      time: 20299.796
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
notModelled: ["The individual steps of a resharding, and atomic slot migration: moving the keys takes time, and then all slots change owner at once.", "Servers that Valkey 8.1 and later re-add automatically after CLUSTER RESET or FORGET.", "Pod preemption, per-worker volume limits, kubelet evictions and cluster autoscaling.", "Memory outside full resyncs: an AOF rewrite or a snapshot kills no server. Fork pauses are simulated only in tradeoff and advise, with the durations in environment.disturbances.", "Bursts of writes, and shards of different sizes: all are as large and as busy as the busiest.", "CPU use by other pods on the worker, unless environment.process.busyNeighbours is set.", "The bandwidth that clients use, and packet loss other than a complete cut.", "NFS: freezes are underestimated if round trips take 1 s or more, and a SIGKILL after an AOF rewrite is simulated as if there had been no rewrite.", "Releases after Valkey 9.2 and Redis 8.12."]
validation:
  status: "not validated against your cluster"
  evidence: ["The protocol was validated against 192 trials on real Redis 7.0.15 clusters on loopback (SIGKILL, SIGSTOP or SIGTERM of one master; node timeout 5 s): no milestone's times differ significantly from the simulated ones (Kolmogorov-Smirnov test, 1 % level).", "The validation report (reports/live.html) compares every state transition with at least 72 trials of each of 7 faults on Redis 7.0.15 and on Valkey 9.1, and lists the disagreements.", "The Kubernetes v1.17 scheduler passes the upstream test cases. Kubelets and controllers were validated on Kubernetes 1.20: with 157 deleted and 27 killed masters, no stage's times differ significantly from the simulated ones (1 % level). On Kubernetes 1.34, the median downtime of these faults was within 0.3 s of the forecast.", "The effects of NFS storage are based on measurements of Redis 7.0.15 on a real NFS server.", "Before you rely on a number, record your own cluster (rehearse record) and validate the simulation against it (rehearse replay)."]

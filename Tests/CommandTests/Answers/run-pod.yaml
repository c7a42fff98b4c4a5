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
    mean: 7970.223
    p50: 7973.05
    p90: 9027.226
    p95: 9117.972
    p99: 9438.23
    intervals:
      mean: [7727.217, 8213.228]
      p50: [7646.213, 8327.082]
      p90: [8491.492, 9609.603]
      p95: [8944.671, null]
      p99: [9115.224, null]
    distribution:
      - [0, 6490.905]
      - [0.01, 6502.181]
      - [0.02, 6513.457]
      - [0.05, 6763.472]
      - [0.1, 6969.371]
      - [0.15, 7215.079]
      - [0.2, 7370.224]
      - [0.25, 7499.625]
      - [0.3, 7573.876]
      - [0.35, 7666.429]
      - [0.4, 7770.881]
      - [0.45, 7872.394]
      - [0.5, 7973.05]
      - [0.55, 8104.434]
      - [0.6, 8198.096]
      - [0.65, 8320.796]
      - [0.7, 8345.983]
      - [0.75, 8411.274]
      - [0.8, 8525.105]
      - [0.85, 8797.103]
      - [0.9, 9027.226]
      - [0.91, 9032.837]
      - [0.92, 9038.448]
      - [0.93, 9060.438]
      - [0.94, 9089.707]
      - [0.95, 9117.972]
      - [0.96, 9139.406]
      - [0.97, 9160.841]
      - [1, 9609.603]
  worstSlot:
    unended: 0
    mean: 7892.654
    p50: 7856.147
    p90: 8951.936
    p95: 9072.405
    p99: 9372.096
    intervals:
      mean: [7647.936, 8137.372]
      p50: [7572.898, 8230.818]
      p90: [8442.411, 9527.194]
      p95: [8860.95, null]
      p99: [9069.4, null]
    distribution:
      - [0, 6390.493]
      - [0.01, 6409.669]
      - [0.02, 6428.845]
      - [0.05, 6694.052]
      - [0.1, 6869.776]
      - [0.15, 7140.733]
      - [0.2, 7283.281]
      - [0.25, 7415.547]
      - [0.3, 7497.191]
      - [0.35, 7577.562]
      - [0.4, 7706.704]
      - [0.45, 7766.323]
      - [0.5, 7856.147]
      - [0.55, 8062.803]
      - [0.6, 8150.553]
      - [0.65, 8195.79]
      - [0.7, 8274.492]
      - [0.75, 8323.025]
      - [0.8, 8471.773]
      - [0.85, 8677.317]
      - [0.9, 8951.936]
      - [0.91, 8983.938]
      - [0.92, 9015.94]
      - [0.93, 9037.563]
      - [0.94, 9054.571]
      - [0.95, 9072.405]
      - [0.96, 9095.847]
      - [0.97, 9119.289]
      - [1, 9527.194]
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
      mean: 8012.712
      p50: 7998.432
      p90: 9115.127
      p99: 9460.153
      intervals:
        p50: [7668.757, 8376.684]
        p90: [8642.987, 9619.802]
        p99: [9133.623, null]
        mean: [7762.466, 8262.957]
    allBack:
      count: 40
      unended: 0
      mean: 8434.389
      p50: 8254.484
      p90: 9213.447
      p99: 14902.067
      intervals:
        p50: [7792.311, 8544.499]
        p90: [9073.001, 16287.443]
        p99: [9701.591, null]
        mean: [7901.135, 8967.643]
  withoutMaster:
    most:
      value: 1
      interval: [1, 1]
    halfBack:
      count: 40
      unended: 0
      mean: 7894.851
      p50: 7918.352
      p90: 9001.683
      p99: 9459.657
      intervals:
        p50: [7551.234, 8324.231]
        p90: [8539.358, 9619.183]
        p99: [9132.823, null]
        mean: [7627.838, 8161.865]
    allBack:
      count: 40
      unended: 0
      mean: 7894.851
      p50: 7918.352
      p90: 9001.683
      p99: 9459.657
      intervals:
        p50: [7551.234, 8324.231]
        p90: [8539.358, 9619.183]
        p99: [9132.823, null]
        mean: [7627.838, 8161.865]
  moments:
    -
      time: 0
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 200
      withoutWrites: [1, 1, 1]
      withoutMaster: [0, 0, 0]
    -
      time: 400
      withoutWrites: [1, 1, 1]
      withoutMaster: [0, 0, 0]
    -
      time: 600
      withoutWrites: [1, 1, 1]
      withoutMaster: [0, 0, 1]
    -
      time: 800
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 1000
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 1200
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 1400
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 1600
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 1800
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 2000
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 2200
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 2400
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 2600
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 2800
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 3000
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 3200
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 3400
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 3600
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 3800
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 4000
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 4200
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 4400
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 4600
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 4800
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 5000
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 5200
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 5400
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 5600
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 5800
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 6000
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 6200
      withoutWrites: [1, 1, 3]
      withoutMaster: [1, 1, 1]
    -
      time: 6400
      withoutWrites: [1, 1, 3]
      withoutMaster: [1, 1, 1]
    -
      time: 6600
      withoutWrites: [1, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 6800
      withoutWrites: [1, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 7000
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 7200
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 7400
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 7600
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 7800
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 8000
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 0, 1]
    -
      time: 8200
      withoutWrites: [0, 0, 3]
      withoutMaster: [0, 0, 1]
    -
      time: 8400
      withoutWrites: [0, 0, 3]
      withoutMaster: [0, 0, 1]
    -
      time: 8600
      withoutWrites: [0, 0, 3]
      withoutMaster: [0, 0, 1]
    -
      time: 8800
      withoutWrites: [0, 0, 3]
      withoutMaster: [0, 0, 1]
    -
      time: 9000
      withoutWrites: [0, 0, 3]
      withoutMaster: [0, 0, 1]
    -
      time: 9200
      withoutWrites: [0, 0, 1]
      withoutMaster: [0, 0, 0]
    -
      time: 9400
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 9600
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 9800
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
  mean: 0.55
  p50: 0
  p90: 2
  p95: 2.05
  p99: 3
  intervals:
    mean: [0.279, 0.821]
    p50: [0, 1]
    p90: [1, 3]
    p95: [1, null]
    p99: [2, null]
longestStall:
  mean: 44.139
  p50: 0
  p90: 125.599
  p95: 128.491
  p99: 147.752
  intervals:
    mean: [25.452, 62.827]
    p50: [0, 103.879]
    p90: [113.629, 158.733]
    p95: [123.146, null]
    p99: [128.381, null]
readOutage:
  mean: 7461.639
  p50: 7463.792
  p90: 8527.79
  p95: 8610.46
  p99: 8925.644
  intervals:
    mean: [7217.779, 7705.499]
    p50: [7137.617, 7812.602]
    p90: [7997.225, 9125.277]
    p95: [8446.084, null]
    p99: [8610.306, null]
readOutageWithReplicas:
  mean: 888.523
  p50: 914.46
  p90: 1119.568
  p95: 1141.422
  p99: 1185.646
  intervals:
    mean: [809.332, 967.714]
    p50: [844.521, 1007.295]
    p90: [1052.037, 1188.606]
    p95: [1101.723, null]
    p99: [1139.338, null]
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
  mean: 16095.6
  p50: 16203.333
  p90: 17903.707
  p95: 17959.533
  p99: 19352.16
  intervals:
    mean: [15699.965, 16491.235]
    p50: [15408, 16246.667]
    p90: [17068, 20232]
    p95: [17120, null]
    p99: [17958.667, null]
busHighest:
  mean: 28231.2
  p50: 27000
  p90: 32136
  p95: 32338.4
  p99: 36784.24
  intervals:
    mean: [27294, 29168.4]
    p50: [26896, 29360]
    p90: [29568, 37168]
    p95: [32136, null]
    p99: [32136, null]
milestones:
  firstSuspected:
    count: 40
    mean: 5691.859
    p50: 5575.791
    p90: 6348.222
    p95: 6446.488
    p99: 6543.098
    intervals:
      mean: [5549.771, 5833.947]
      p50: [5350.241, 5911.36]
      p90: [6149.738, 6601.871]
      p95: [6328.13, null]
      p99: [6446.241, null]
  lastSuspected:
    count: 40
    mean: 6721.618
    p50: 6966.045
    p90: 7465.764
    p95: 7534.21
    p99: 7665.511
    intervals:
      mean: [6517.406, 6925.829]
      p50: [6403.038, 7146.557]
      p90: [7236.989, 7705.092]
      p95: [7387.761, null]
      p99: [7530.558, null]
  failed:
    count: 38
    mean: 7075.188
    p50: 7126.157
    p90: 8050.935
    p95: 8141.59
    p99: 8393.386
    intervals:
      mean: [6832.406, 7317.97]
      p50: [6654.79, 7485.237]
      p90: [7648.853, 8459.877]
      p95: [7992.966, null]
      p99: [8117.134, null]
  stateDown:
    count: 38
    mean: 7075.188
    p50: 7126.157
    p90: 8050.935
    p95: 8141.59
    p99: 8393.386
    intervals:
      mean: [6832.406, 7317.97]
      p50: [6654.79, 7485.237]
      p90: [7648.853, 8459.877]
      p95: [7992.966, null]
      p99: [8117.134, null]
  electionScheduled:
    count: 38
    mean: 7151.102
    p50: 7238.539
    p90: 8127.05
    p95: 8202.072
    p99: 8486.684
    intervals:
      mean: [6910.275, 7391.928]
      p50: [6779.738, 7522.899]
      p90: [7712.605, 8560.654]
      p95: [8086.296, null]
      p99: [8174.072, null]
  electionStarted:
    count: 38
    mean: 7914.018
    p50: 7906.853
    p90: 8989.889
    p95: 9107.029
    p99: 9423.507
    intervals:
      mean: [7661, 8167.035]
      p50: [7516.318, 8279.589]
      p90: [8416.093, 9567.222]
      p95: [8719.324, null]
      p99: [9094.363, null]
  promoted:
    count: 38
    mean: 7953.093
    p50: 7980.955
    p90: 9009.599
    p95: 9132.816
    p99: 9461.82
    intervals:
      mean: [7699.703, 8206.482]
      p50: [7534.731, 8327.344]
      p90: [8527.41, 9613.99]
      p95: [8748.703, null]
      p99: [9120.48, null]
  healed:
    count: 38
    mean: 7972.276
    p50: 7998.551
    p90: 9026.866
    p95: 9145.242
    p99: 9468.576
    intervals:
      mean: [7720.097, 8224.455]
      p50: [7565.322, 8334.377]
      p90: [8539.858, 9619.802]
      p95: [8770.347, null]
      p99: [9133.623, null]
  demoted:
    count: 38
    mean: 13564.407
    p50: 13184.768
    p90: 18403.722
    p95: 18686.176
    p99: 21304.03
    intervals:
      mean: [12436.17, 14692.643]
      p50: [12131.085, 15033.253]
      p90: [16003.714, 22280.512]
      p95: [17942.471, null]
      p99: [18517.612, null]
  resynchronised:
    count: 38
    mean: 19415.836
    p50: 19261.299
    p90: 23917.929
    p95: 24958.075
    p99: 27400.424
    intervals:
      mean: [18270.857, 20560.815]
      p50: [18192.548, 20735.32]
      p90: [21760.245, 27974.761]
      p95: [23657.497, null]
      p99: [24699.648, null]
cases:
  -
    case: "median"
    replication: 38
    anySlotUnserved: 8025.409
    unended: false
    recovered: true
    milestones:
      firstSuspected: 5911.36
      lastSuspected: 6582.56
      failed: 7053.237
      stateDown: 7053.237
      electionScheduled: 7089.078
      electionStarted: 7894.711
      promoted: 7982.581
      healed: 7999.645
      demoted: 16148.671
      resynchronised: 21551.149
    unserved:
      - [150.17, 8061.951]
      - [16173.814, 16287.443]
  -
    case: "99th percentile"
    replication: 0
    anySlotUnserved: 9609.603
    unended: false
    recovered: true
    milestones:
      firstSuspected: 5234.818
      lastSuspected: 7249.464
      failed: 8459.877
      stateDown: 8459.877
      electionScheduled: 8560.654
      electionStarted: 9567.222
      promoted: 9613.99
      healed: 9619.802
      demoted: 11604.752
      resynchronised: 16477.002
    unserved:
      - [91.988, 9701.591]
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
    value: 7973.049737
    interval: [7646.212677, 8327.081654]
  after:
    value: 146.825881
    interval: [70.249751, 162.631073]
  apply: ["# if the servers have a password: set REDISCLI_AUTH in the container's env, or redis-cli gets NOAUTH", "# in the StatefulSet's spec.template.spec.containers, next to the image", "lifecycle:", "  preStop:", "    exec:", "      command:", "        - sh", "        - -c", "        - |", "          role() { redis-cli ROLE | head -n 1; }", "          fail() { echo \"preStop: no handover: $1\" | tee /dev/termination-log /proc/1/fd/1; exit 1; }", "          hand_over() (", "            role=$(role)", "            [ \"$role\" != slave ] || exit 0", "            [ \"$role\" = master ] || fail \"ROLE answered: $role\"", "            replica=$(redis-cli INFO replication | tr -d '\\r' |", "              sed -n 's/^slave[0-9]*:ip=\\(.*\\),port=\\(.*\\),state=online.*/-h \\1 -p \\2/p' | head -n 1)", "            [ -n \"$replica\" ] || fail 'no replica is in sync'", "            reply=$(timeout 2 redis-cli $replica CLUSTER FAILOVER)", "            [ \"$reply\" = OK ] || fail \"the replica answered: ${reply:-nothing}\"", "            for turn in $(seq 100); do [ \"$(role)\" != slave ] || exit 0; sleep 0.1; done", "            fail 'the replica did not take over'", "          )", "          hand_over"]
  outage: 146.826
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
        time: 798.135
        server: "redis-app-0"
        state: "down"
      -
        time: 12473.749
        server: "redis-app-0"
        machine: null
      -
        time: 12485.061
        server: "redis-app-0"
        machine: "node1"
      -
        time: 15754.965
        server: "redis-app-0"
        state: "loading"
      -
        time: 16183.167
        server: "redis-app-0"
        state: "running"
      -
        time: 16254.812
        slots: "5462-10922"
        master: null
        clients: "no answer"
      -
        time: 16255.293
        slots: "0-5461"
        master: null
        clients: "no answer"
      -
        time: 16282.378
        slots: "10923-16383"
        master: null
        clients: "no answer"
      -
        time: 16360.391
        slots: "5462-10922"
        master: "redis-app-1"
        clients: "OK"
      -
        time: 16398.234
        slots: "0-5461"
        master: "redis-app-2"
        clients: "OK"
      -
        time: 16421.523
        slots: "10923-16383"
        master: "redis-app-3"
        clients: "OK"
      -
        time: 21335.334
        server: "redis-app-0"
        state: "frozen"
      -
        time: 21413.344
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
      time: 150.17
      slots: "10923-16383"
      master: null
      clients: "connection refused"
    -
      time: 665.98
      server: "redis-app-0"
      state: "down"
    -
      time: 5911.36
      slots: "10923-16383"
      master: null
      clients: "no route to host"
    -
      time: 7053.237
      slots: "0-5461"
      master: null
      clients: "CLUSTERDOWN"
    -
      time: 7073.465
      slots: "5462-10922"
      master: null
      clients: "CLUSTERDOWN"
    -
      time: 7982.581
      server: "redis-app-3"
      role: "master"
      shard: 1
    -
      time: 7999.147
      slots: "10923-16383"
      master: "redis-app-3"
      clients: "OK"
    -
      time: 8018.686
      slots: "0-5461"
      master: "redis-app-2"
      clients: "OK"
    -
      time: 8061.951
      slots: "5462-10922"
      master: "redis-app-1"
      clients: "OK"
    -
      time: 12341.632
      server: "redis-app-0"
      machine: null
    -
      time: 12352.944
      server: "redis-app-0"
      machine: "node1"
    -
      time: 15622.848
      server: "redis-app-0"
      state: "loading"
    -
      time: 16094.096
      server: "redis-app-0"
      state: "running"
    -
      time: 16148.671
      server: "redis-app-0"
      role: "replica"
      shard: 1
    -
      time: 16173.814
      slots: "0-5461"
      master: null
      clients: "no answer"
    -
      time: 16287.443
      slots: "0-5461"
      master: "redis-app-2"
      clients: "OK"
    -
      time: 21189.905
      server: "redis-app-0"
      state: "frozen"
    -
      time: 21267.915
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

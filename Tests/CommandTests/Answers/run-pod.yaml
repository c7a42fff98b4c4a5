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
    mean: 8799.501
    p50: 8930.019
    p90: 9551.847
    p95: 9693.102
    p99: 9872.147
    intervals:
      mean: [8583.194, 9015.809]
      p50: [8548.201, 9150.66]
      p90: [9313.561, 9982.381]
      p95: [9500.359, null]
      p99: [9692.753, null]
    distribution:
      - [0, 7071.115]
      - [0.01, 7104.047]
      - [0.02, 7136.98]
      - [0.05, 7690.867]
      - [0.1, 7887.644]
      - [0.15, 8185.124]
      - [0.2, 8246.674]
      - [0.25, 8425.52]
      - [0.3, 8459.446]
      - [0.35, 8646.006]
      - [0.4, 8744.362]
      - [0.45, 8843.224]
      - [0.5, 8930.019]
      - [0.55, 9041.408]
      - [0.6, 9083.401]
      - [0.65, 9145.637]
      - [0.7, 9193.11]
      - [0.75, 9230.492]
      - [0.8, 9329.451]
      - [0.85, 9457.733]
      - [0.9, 9551.847]
      - [0.91, 9566.419]
      - [0.92, 9580.991]
      - [0.93, 9614.44]
      - [0.94, 9656.279]
      - [0.95, 9693.102]
      - [0.96, 9695.823]
      - [0.97, 9698.543]
      - [1, 9982.381]
  worstSlot:
    unended: 0
    mean: 8730.356
    p50: 8861.577
    p90: 9473.194
    p95: 9556.535
    p99: 9814.665
    intervals:
      mean: [8518.37, 8942.343]
      p50: [8456.353, 9097.333]
      p90: [9216.624, 9911.015]
      p95: [9436.634, null]
      p99: [9550.88, null]
    distribution:
      - [0, 7037.402]
      - [0.01, 7060.379]
      - [0.02, 7083.356]
      - [0.05, 7635.08]
      - [0.1, 7850.618]
      - [0.15, 8147.3]
      - [0.2, 8207.415]
      - [0.25, 8324.12]
      - [0.3, 8431.492]
      - [0.35, 8554.717]
      - [0.4, 8693.438]
      - [0.45, 8803.437]
      - [0.5, 8861.577]
      - [0.55, 8924.845]
      - [0.6, 9000.872]
      - [0.65, 9090.387]
      - [0.7, 9132.997]
      - [0.75, 9165.528]
      - [0.8, 9222.112]
      - [0.85, 9330.282]
      - [0.9, 9473.194]
      - [0.91, 9494.484]
      - [0.92, 9515.774]
      - [0.93, 9530.035]
      - [0.94, 9541.172]
      - [0.95, 9556.535]
      - [0.96, 9600.637]
      - [0.97, 9644.739]
      - [1, 9911.015]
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
      mean: 8905.454
      p50: 8990.6
      p90: 9649.364
      p99: 11367.429
      intervals:
        p50: [8542.506, 9230.792]
        p90: [9395.133, 12216.074]
        p99: [9788.428, null]
        mean: [8628.044, 9182.864]
    allBack:
      count: 40
      unended: 0
      mean: 9090.856
      p50: 9080.997
      p90: 9792.3
      p99: 12659.249
      intervals:
        p50: [8697.996, 9265.817]
        p90: [9553.079, 12941.036]
        p99: [10040.606, null]
        mean: [8762.544, 9419.168]
  withoutMaster:
    most:
      value: 1
      interval: [1, 1]
    halfBack:
      count: 40
      unended: 0
      mean: 8755.605
      p50: 8990.32
      p90: 9534.161
      p99: 9941.585
      intervals:
        p50: [8542.159, 9198.476]
        p90: [9301.595, 10039.759]
        p99: [9644.688, null]
        mean: [8507.319, 9003.892]
    allBack:
      count: 40
      unended: 0
      mean: 8755.605
      p50: 8990.32
      p90: 9534.161
      p99: 9941.585
      intervals:
        p50: [8542.159, 9198.476]
        p90: [9301.595, 10039.759]
        p99: [9644.688, null]
        mean: [8507.319, 9003.892]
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
      withoutMaster: [0, 0, 0]
    -
      time: 800
      withoutWrites: [1, 1, 1]
      withoutMaster: [0, 0, 0]
    -
      time: 1000
      withoutWrites: [1, 1, 1]
      withoutMaster: [0, 0, 1]
    -
      time: 1200
      withoutWrites: [1, 1, 1]
      withoutMaster: [0, 1, 1]
    -
      time: 1400
      withoutWrites: [1, 1, 1]
      withoutMaster: [0, 1, 1]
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
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 6400
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 6600
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 6800
      withoutWrites: [1, 1, 1]
      withoutMaster: [1, 1, 1]
    -
      time: 7000
      withoutWrites: [1, 1, 3]
      withoutMaster: [1, 1, 1]
    -
      time: 7200
      withoutWrites: [1, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 7400
      withoutWrites: [1, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 7600
      withoutWrites: [1, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 7800
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 8000
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 8200
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 8400
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 8600
      withoutWrites: [0, 3, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 8800
      withoutWrites: [0, 3, 3]
      withoutMaster: [0, 1, 1]
    -
      time: 9000
      withoutWrites: [0, 1, 3]
      withoutMaster: [0, 0, 1]
    -
      time: 9200
      withoutWrites: [0, 0, 3]
      withoutMaster: [0, 0, 1]
    -
      time: 9400
      withoutWrites: [0, 0, 3]
      withoutMaster: [0, 0, 1]
    -
      time: 9600
      withoutWrites: [0, 0, 3]
      withoutMaster: [0, 0, 1]
    -
      time: 9800
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 10000
      withoutWrites: [0, 0, 0]
      withoutMaster: [0, 0, 0]
    -
      time: 10200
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
  mean: 0.475
  p50: 0
  p90: 2
  p95: 2.05
  p99: 3.61
  intervals:
    mean: [0.176, 0.774]
    p50: [0, 0]
    p90: [1, 4]
    p95: [1, null]
    p99: [2, null]
longestStall:
  mean: 36.66
  p50: 0
  p90: 136.653
  p95: 147.516
  p99: 183.603
  intervals:
    mean: [16.826, 56.494]
    p50: [0, 0]
    p90: [103.77, 187.754]
    p95: [129.306, null]
    p99: [145.958, null]
readOutage:
  mean: 7713.264
  p50: 7724.629
  p90: 8507.034
  p95: 8568.752
  p99: 8771.744
  intervals:
    mean: [7503.622, 7922.905]
    p50: [7560.219, 8018.935]
    p90: [8277.49, 8878.769]
    p95: [8491.277, null]
    p99: [8566.878, null]
readOutageWithReplicas:
  mean: 923.15
  p50: 924.198
  p90: 1158.528
  p95: 1177.667
  p99: 1321.453
  intervals:
    mean: [852.539, 993.762]
    p50: [853.16, 985.785]
    p90: [1078.027, 1356.607]
    p95: [1148.015, null]
    p99: [1172.993, null]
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
  mean: 14861.853
  p50: 14543.333
  p90: 17153.04
  p95: 18559.333
  p99: 19502.68
  intervals:
    mean: [14311.075, 15412.632]
    p50: [13696, 15169.6]
    p90: [15864, 19628]
    p95: [16246.667, null]
    p99: [18520, null]
busHighest:
  mean: 29161.2
  p50: 29516
  p90: 34516.8
  p95: 36411.2
  p99: 39161.92
  intervals:
    mean: [27937.457, 30384.943]
    p50: [27000, 29568]
    p90: [32032, 39424]
    p95: [32136, null]
    p99: [36288, null]
milestones:
  firstSuspected:
    count: 39
    mean: 6409.826
    p50: 6298.122
    p90: 7126.254
    p95: 7160.476
    p99: 7491.233
    intervals:
      mean: [6248.821, 6570.831]
      p50: [6141.466, 6635.27]
      p90: [6791.564, 7627.354]
      p95: [7114.139, null]
      p99: [7148.402, null]
  lastSuspected:
    count: 39
    mean: 7525.238
    p50: 7764.122
    p90: 8171.81
    p95: 8247.324
    p99: 8318.306
    intervals:
      mean: [7325.108, 7725.369]
      p50: [7257.887, 7917.246]
      p90: [8020.783, 8344.19]
      p95: [8074.175, null]
      p99: [8244.129, null]
  failed:
    count: 39
    mean: 7926
    p50: 8095.468
    p90: 8614.625
    p95: 8769.476
    p99: 8905.946
    intervals:
      mean: [7713.624, 8138.376]
      p50: [7649.766, 8278.523]
      p90: [8494.707, 8950.386]
      p95: [8546.265, null]
      p99: [8762.369, null]
  stateDown:
    count: 39
    mean: 7926
    p50: 8095.468
    p90: 8614.625
    p95: 8769.476
    p99: 8905.946
    intervals:
      mean: [7713.624, 8138.376]
      p50: [7649.766, 8278.523]
      p90: [8494.707, 8950.386]
      p95: [8546.265, null]
      p99: [8762.369, null]
  electionScheduled:
    count: 39
    mean: 8013.359
    p50: 8178.022
    p90: 8687.284
    p95: 8877.647
    p99: 9012.069
    intervals:
      mean: [7801.395, 8225.324]
      p50: [7743.625, 8347.356]
      p90: [8552.914, 9050.885]
      p95: [8609.484, null]
      p99: [8869.749, null]
  electionStarted:
    count: 39
    mean: 8780.801
    p50: 8929.524
    p90: 9491.639
    p95: 9591.458
    p99: 9879.565
    intervals:
      mean: [8552.62, 9008.982]
      p50: [8487.604, 9212.265]
      p90: [9297.877, 9954.407]
      p95: [9467.651, null]
      p99: [9573.014, null]
  promoted:
    count: 39
    mean: 8817.655
    p50: 8978.494
    p90: 9558.613
    p95: 9649.977
    p99: 9905.74
    intervals:
      mean: [8592.956, 9042.355]
      p50: [8530.997, 9224.112]
      p90: [9326.044, 9981.377]
      p95: [9501.836, null]
      p99: [9635.271, null]
  healed:
    count: 39
    mean: 8838.798
    p50: 8990.668
    p90: 9570.246
    p95: 9659.383
    p99: 9944.992
    intervals:
      mean: [8615.136, 9062.46]
      p50: [8542.77, 9234.41]
      p90: [9340.107, 10040.606]
      p95: [9522.891, null]
      p99: [9644.982, null]
  demoted:
    count: 39
    mean: 14003.456
    p50: 13704.546
    p90: 18848.755
    p95: 19548.012
    p99: 21777.892
    intervals:
      mean: [12865.548, 15141.365]
      p50: [12216.034, 15427.016]
      p90: [16575.594, 22997.656]
      p95: [18704.639, null]
      p99: [19521.374, null]
  resynchronised:
    count: 39
    mean: 19819.616
    p50: 19604.216
    p90: 24636.619
    p95: 25245.909
    p99: 27916.232
    intervals:
      mean: [18675.285, 20963.948]
      p50: [18403.85, 21506.944]
      p90: [21800.565, 28869.049]
      p95: [24537.656, null]
      p99: [25121.939, null]
cases:
  -
    case: "median"
    replication: 11
    anySlotUnserved: 8944.426
    unended: false
    recovered: true
    milestones:
      firstSuspected: 6791.564
      lastSuspected: 7917.246
      failed: 8095.468
      stateDown: 8095.468
      electionScheduled: 8123.265
      electionStarted: 8929.524
      promoted: 8986.688
      healed: 9012.257
      demoted: 13029.165
      resynchronised: 19454.942
    unserved:
      - [140.538, 9084.964]
  -
    case: "99th percentile"
    replication: 9
    anySlotUnserved: 9982.381
    unended: false
    recovered: true
    milestones:
      firstSuspected: 7627.354
      lastSuspected: 8074.175
      failed: 8833.44
      stateDown: 8833.44
      electionScheduled: 8948.737
      electionStarted: 9954.407
      promoted: 9981.377
      healed: 10040.606
      demoted: 13704.546
      resynchronised: 19685.563
    unserved:
      - [128.743, 10111.125]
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
    value: 8930.019427
    interval: [8548.200685, 9150.659682]
  after:
    value: 108.726092
    interval: [73.497033, 174.98074]
  apply: ["# if the servers have a password: set REDISCLI_AUTH in the container's env, or redis-cli gets NOAUTH", "# in the StatefulSet's spec.template.spec.containers, next to the image", "lifecycle:", "  preStop:", "    exec:", "      command:", "        - sh", "        - -c", "        - |", "          # rehearse-handover v2", "          role() { redis-cli ROLE | head -n 1; }", "          fail() { echo \"preStop: no handover: $1\" | tee /dev/termination-log /proc/1/fd/1; exit 1; }", "          hand_over() (", "            role=$(role)", "            [ \"$role\" != slave ] || exit 0", "            [ \"$role\" = master ] || fail \"ROLE answered: $role\"", "            replica=$(redis-cli INFO replication | tr -d '\\r' |", "              sed -n 's/^slave[0-9]*:ip=\\(.*\\),port=\\(.*\\),state=online.*/-h \\1 -p \\2/p' | head -n 1)", "            [ -n \"$replica\" ] || fail 'no replica is in sync'", "            reply=$(timeout 2 redis-cli $replica CLUSTER FAILOVER)", "            [ \"$reply\" = OK ] || fail \"the replica answered: ${reply:-nothing}\"", "            for turn in $(seq 100); do [ \"$(role)\" != slave ] || break; sleep 0.1; done", "            [ \"$(role)\" = slave ] || fail 'the replica did not take over'", "            # Clients learn of the new master from this server.", "            sleep 12", "          )", "          hand_over"]
  outage: 108.726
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
        time: 69.991
        slots: "10923-16383"
        master: null
        clients: "no answer"
      -
        time: 106.967
        server: "redis-app-3"
        role: "master"
        shard: 1
      -
        time: 175.907
        slots: "10923-16383"
        master: "redis-app-3"
        clients: "OK"
      -
        time: 176.008
        server: "redis-app-0"
        role: "replica"
        shard: 1
      -
        time: 12820.298
        server: "redis-app-0"
        state: "down"
      -
        time: 19701.874
        server: "redis-app-0"
        machine: null
      -
        time: 19705.123
        server: "redis-app-0"
        machine: "node1"
      -
        time: 24469.509
        server: "redis-app-0"
        state: "loading"
      -
        time: 24819.874
        server: "redis-app-0"
        state: "running"
      -
        time: 31199.87
        server: "redis-app-0"
        state: "frozen"
      -
        time: 31277.88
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
      time: 140.538
      slots: "10923-16383"
      master: null
      clients: "connection refused"
    -
      time: 1027.699
      server: "redis-app-0"
      state: "down"
    -
      time: 6791.564
      slots: "10923-16383"
      master: null
      clients: "no route to host"
    -
      time: 7896.615
      server: "redis-app-0"
      machine: null
    -
      time: 7899.863
      server: "redis-app-0"
      machine: "node1"
    -
      time: 8099.401
      slots: "0-5461"
      master: null
      clients: "CLUSTERDOWN"
    -
      time: 8100.087
      slots: "5462-10922"
      master: null
      clients: "CLUSTERDOWN"
    -
      time: 8986.688
      server: "redis-app-3"
      role: "master"
      shard: 1
    -
      time: 9011.632
      slots: "10923-16383"
      master: "redis-app-3"
      clients: "OK"
    -
      time: 9032.713
      slots: "0-5461"
      master: "redis-app-2"
      clients: "OK"
    -
      time: 9084.964
      slots: "5462-10922"
      master: "redis-app-1"
      clients: "OK"
    -
      time: 12664.249
      server: "redis-app-0"
      state: "loading"
    -
      time: 13010.904
      server: "redis-app-0"
      state: "running"
    -
      time: 13029.165
      server: "redis-app-0"
      role: "replica"
      shard: 1
    -
      time: 19093.698
      server: "redis-app-0"
      state: "frozen"
    -
      time: 19171.708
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

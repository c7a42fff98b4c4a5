/// The keys of `--set`, apart from directives and scenario parameters. Shell completion offers them, and `make answers`
/// generates docs/settings.md from them. A test compares them with the keys that the readers accept.
package struct SettingGroup: Sendable {
    let title: String
    let prefix: String
    var note: String?
    /// The meaning of each key, without the prefix.
    let settings: KeyValuePairs<String, String>

    package static var keys: [String] { all.flatMap { group in group.settings.map { group.prefix + $0.key } } }

    static let all: [SettingGroup] = [
        SettingGroup(
            title: "The cluster", prefix: "", note: "The files usually show these.",
            settings: [
                "engine": "The server version, such as `valkey:8.1`. The default comes from the image.",
                "kubernetes": "The scheduler's rules, `1.17` or `current`. The default comes from the workers.",
                "cluster.masters": "The number of shards.",
                "cluster.replicas-per-master": "The number of replicas in each shard.",
                "cluster.workers": "On Kubernetes: the number of workers. The pods of removed workers move to others.",
                "cluster.zones": "Without Kubernetes: the number of zones, with a host for each server.",
                "cluster.racks-per-zone": "Without Kubernetes: the number of racks in a zone.",
                "cluster.addresses": "Whether the addresses in CLUSTER NODES are `hosts` or `pods`.",
                "environment.redis.statefulSet": "`NAME` or `NAMESPACE/NAME`, if the files have several clusters.",
                "environment.storage": "Without Kubernetes: `local` or `nfs`.",
                "environment.load": "Writes per second on each master.",
            ]),
        SettingGroup(
            title: "Workload", prefix: "demand.", note: "Amounts are for the whole cluster.",
            settings: [
                "keys": "The number of keys, such as `1.5M`.",
                "reads": "The rate of reads, such as `500/s`.",
                "writes": "The rate of writes.",
                "connections": "Client connections per server.",
                "newKeys": "The rate at which keys are created.",
                "growth": "The growth of these five, such as `5%/month`.",
                "asOf": "The date of these numbers. They grow from then to the current date.",
                "keySize": "The size of a key's name.",
                "expiring": "The fraction of keys that expire.",
                "lifetime": "Their TTL.",
                "pipelining": "The requests that a client sends together.",
                "hottestShard": "The busiest shard's keys relative to the average.",
                "hottestLoad": "Its relative load, if that differs.",
                "unexplained": "The fraction of the memory that a measurement could not see.",
                "replicaReads": "The fraction of reads that replicas serve.",
                "hardware.workerBandwidth": "The network link of a worker.",
                "hardware.storageBandwidth": "The link of the storage server.",
                "expect.latency.p99": "The latency objective at the server's socket.",
                "expect.availability": "The fraction of requests to answer in time.",
                "expect.timeout": "The time after which a request has failed.",
            ]),
        SettingGroup(
            title: "Server costs", prefix: "demand.server.",
            note: "`import` and `capacity --from` measure most of these.",
            settings: [
                "fragmentation": "Resident memory divided by allocated memory.",
                "requestTime": "The CPU time to receive and answer a request.",
                "commandTime": "The CPU time of the command itself.",
                "connectionsAtHalf": "The connections at which throughput halves.",
                "forkPerGiB": "The pause of a fork per GiB.",
                "snapshotRate": "The speed of writing a snapshot.",
                "loadRate": "The speed of loading it.",
                "ratesIncludeCPULimit": "Whether both were measured under the CPU limit.",
                "compression": "A snapshot's size after compression.",
                "bundledAllocator": "Whether the server uses its own jemalloc.",
                "bytesPerKey": "Measured memory per key.",
                "snapshotPerKey": "Measured snapshot size per key.",
                "bytesPerWrite": "Measured replication traffic per write.",
                "bytesPerRequest": "The measured size of a request.",
                "bytesPerReply": "The measured size of a reply.",
            ]),
        SettingGroup(
            title: "Failure rates", prefix: "environment.rates.",
            note: "Write a rate as `1/month`. `availability` lists the range and the source of each default.",
            settings: [
                "workerFailure": "Failures of each worker.",
                "zoneFailure": "Failures of each zone.",
                "workerUpgrade": "Upgrades of all workers.",
                "rollingRestart": "Rolling restarts of the cluster.",
                "serverCrash": "Crashes of each server.",
                "nfsFailure": "Failures of a single NFS server. Unless it is set, it follows `workerFailure`.",
                "spotInterruption":
                    "Interruptions of each spot worker, or of every worker if none is labelled as spot.",
            ]),
        SettingGroup(
            title: "Operations", prefix: "environment.operations.", note: "A [cloud](clouds.md) has its own defaults.",
            settings: [
                "responseTime": "The time until an operator ends a lasting outage.",
                "repairTime": "The time until a failed worker or NFS server is back.",
                "zoneRepairTime": "The same for a zone.",
                "upgradeStrategy": "`surge` if a new worker joins before the old one is drained, or `inPlace`.",
                "upgradeAtOnce": "The workers that are drained together.",
                "upgradeTime": "The time from a drain until the worker is Ready.",
                "upgradePause": "The pause before the next drain.",
                "spotNotice": "The warning before a spot interruption.",
                "failoverFirst": "Without Kubernetes: whether you run CLUSTER FAILOVER before you stop a master.",
                "failbackAfter": "The quiet time of a failback job that is not in the manifests.",
            ]),
        SettingGroup(
            title: "Network", prefix: "environment.network.",
            settings: [
                "withinHost": "The one-way latency within a worker.",
                "betweenHosts": "The one-way latency between workers.",
                "staleNeighbour": "How long connects to a vanished address get no answer.",
                "unreachableAfter": "How long each connect takes to fail after that.",
                "linearSynTimeouts": "`net.ipv4.tcp_syn_linear_timeouts`, which is 0 before Linux 6.5.",
                "delayedAcknowledgements": "Whether ACKs are delayed on loopback. It is off for pods.",
                "backend": "The pod network, `vxlan` or `host-gw`.",
            ]),
        SettingGroup(
            title: "Servers", prefix: "environment.process.",
            note: "The workload gives the defaults of `loading`, `fullCopy` and `emptying`.",
            settings: [
                "wakeUp": "The delay from a timer to its handler.",
                "tickCost": "The CPU time of one serverCron.",
                "packetCost": "The CPU time of one bus packet.",
                "connectCost": "The CPU time of one connection attempt.",
                "startUp": "The start of a server without data.",
                "loading": "The time to load the AOF or snapshot.",
                "fullCopy": "The time that the data adds to a full resync.",
                "emptying": "The time for a replica to free its old data.",
                "busyNeighbours": "The fraction of a worker's CPU that other pods want.",
            ]),
        SettingGroup(
            title: "Disks", prefix: "environment.disk.",
            settings: [
                "save": "Writing nodes.conf, without fsync.",
                "sync": "One fsync.",
            ]),
        SettingGroup(
            title: "NFS", prefix: "environment.nfs.",
            settings: [
                "server": "`single` for one host, `redundant` for a service that fails over, or `auto` to detect it.",
                "version": "`4.1` or `3`.",
                "export": "`sync` or `async`.",
                "rtt": "A round trip to the NFS server.",
                "commit": "Its time to make data stable.",
                "service": "Its time for any other request.",
                "thaw": "The delay after the end of a stall.",
                "grace": "How long opens wait after it restarts.",
                "fullGrace": "The same if a client is gone.",
                "lease": "NFS 4.1: how long a lost host's locks last.",
                "recall": "NFS 4.1: how long opening its files hangs.",
                "notification": "NFS 3: the time to release a returned host's locks.",
                "reclaim": "The time for a server on that host to get its lock.",
            ]),
        SettingGroup(
            title: "Kubernetes", prefix: "environment.kubernetesTimings.",
            note: "The release, the container runtime and the pods' timestamps in a dump change some defaults.",
            settings: [
                "schedule": "The time until a pod is bound.",
                "bindToKubelet": "The time until the kubelet knows.",
                "podStart": "The start of a pod whose image is present.",
                "startRetry": "The extra time if the kubelet repeats a start.",
                "startRetryProbability": "The probability of that.",
                "imagePull": "The first start on a worker without the image.",
                "registryCheck": "The image check at a restart.",
                "containerRestart": "The time from a container's exit to its next start.",
                "sandboxStop": "The time until an ended pod's address is gone.",
                "removal": "The time until its object is removed.",
                "controller": "The time until the next pod is created.",
                "diskMove": "The time to move a disk to another worker.",
                "leaseRenew": "The kubelet's lease interval.",
                "nodeMonitorPeriod": "The node controller's interval.",
                "nodeMonitorGrace": "The time until a silent worker is NotReady.",
                "toleration": "How long pods then stay on it.",
                "endpoints": "The time until endpoints reflect a change.",
                "kubeProxy": "The time until Services do.",
                "dnsCache": "The time until DNS does.",
                "reboot": "The time from power-on until pods start.",
            ]),
        SettingGroup(
            title: "Disturbances", prefix: "environment.disturbances.",
            note: "`tradeoff` and `advise` estimate false failovers from these.",
            settings: [
                "forkPause": "The pause of a server that forks.",
                "forkPausesPerMonth": "Its rate per server.",
                "copyOnWritePause": "The pause for page faults after a fork.",
                "copyOnWritePausesPerMonth": "Its rate per server.",
                "storageStall": "A stall of all servers' storage.",
                "storageStallsPerMonth": "Its rate.",
                "networkLoss": "A loss of all packets of one worker.",
                "networkLossesPerMonth": "Its rate per worker.",
            ]),
    ]
}

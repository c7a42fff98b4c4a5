package import DiscreteEvent
package import Kubernetes

/// The latencies of the network, the disks and Kubernetes, which manifests don't show: the content of environment.yaml.
/// Distributions are of nanoseconds.
package struct Environment: Sendable {
    package var network = Network()
    package var process = Process()
    package var disk = Disk()
    package var nfs = NFS()
    package var kubernetes = KubernetesTimings()
    package var disturbances = Disturbances()
    package var operations = Operations()
    /// Writes per second and master; 0 is idle.
    package var load: Double = 0
    /// Clients send WAIT 1 after each write, and take it as acknowledged only if a replica has confirmed it.
    package var clientsWait: Bool = false
    /// Where each number came from, for `check` and for reports.
    package var provenance: [Provenance] = []

    package init() {}

    /// The value and the source of one setting. `path` is its key path in the file, such as `network.withinHost`.
    package struct Provenance: Sendable, Equatable {
        package var path: String
        package var value: String
        /// "guess" is a legal source; "default" means that the file does not say.
        package let source: String
        /// The meaning of `source`.
        package let origin: ValueOrigin

        package init(path: String, value: String, source: String) {
            self.path = path
            self.value = value
            self.source = source
            origin = ValueOrigin(source)
        }

        /// Whether the value is a guess rather than a measurement.
        package var isGuess: Bool { origin == .guess }

        /// The source of a setting that the file omits.
        package static let defaultSource = "default"
    }

    private func hasSource(_ source: String, at path: String) -> Bool {
        provenance.contains { $0.path == path && $0.source == source }
    }

    /// Replaces a duration that the file omits, and records its source.
    ///
    /// - Parameters:
    ///   - path: the key path in environment.yaml.
    ///   - omittedSource: the source label that marks an omitted duration.
    package mutating func fillIn(
        _ path: String, _ setting: WritableKeyPath<Environment, Distribution>, _ value: Distribution,
        _ source: String, insteadOf omittedSource: String
    ) {
        guard hasSource(omittedSource, at: path) else { return }
        self[keyPath: setting] = value
        recordDefault(path, value.description, source, insteadOf: omittedSource)
    }

    /// Records a new value and source for a setting that the file omits.
    ///
    /// - Parameter omittedSource: the source label that marks an omitted setting.
    package mutating func recordDefault(
        _ path: String, _ value: String, _ source: String, insteadOf omittedSource: String = Provenance.defaultSource
    ) {
        for index in provenance.indices
        where provenance[index].path == path && provenance[index].source == omittedSource {
            provenance[index] = Provenance(path: path, value: value, source: source)
        }
    }

    /// Uses the pod removal time of kubelets since 1.27, unless the file sets one.
    ///
    /// - Parameter omittedSource: the source label that marks an omitted setting.
    package mutating func setPromptRemoval(insteadOf omittedSource: String) {
        let path = "kubernetesTimings.removal"
        guard hasSource(omittedSource, at: path) else { return }
        kubernetes.removal = KubernetesTimings.promptRemoval
        recordDefault(
            path, kubernetes.removal.description, "guess: kubelets since 1.27 do it at once", insteadOf: omittedSource)
    }

    /// Sets the default for delayed acknowledgements, which occur when bus messages fit in one segment.
    package mutating func setDelayedAcknowledgements(byDefault isDelayed: Bool) {
        let path = "network.delayedAcknowledgements"
        guard hasSource(Provenance.defaultSource, at: path) else { return }
        network.delayedAcknowledgements = isDelayed
        recordDefault(path, "\(isDelayed)", Provenance.defaultSource)
    }

    /// Takes the number of linear SYN timeouts from the kernel release, unless the file sets it.
    ///
    /// - Parameter kernel: its release, such as `5.4.0-42-generic`.
    package mutating func setLinearSynTimeouts(of kernel: String) {
        let path = "network.linearSynTimeouts"
        let numbers = kernel.split(separator: ".").prefix(2).map { Int($0.prefix { $0.isASCII && $0.isNumber }) }
        guard numbers.count == 2, let major = numbers[0], let minor = numbers[1],
            hasSource(Provenance.defaultSource, at: path)
        else { return }
        // Linux 6.5 introduced `tcp_syn_linear_timeouts`, with a default of 4.
        network.linearSynTimeouts = (major, minor) < (6, 5) ? 0 : 4
        recordDefault(path, "\(network.linearSynTimeouts)", "Linux \(kernel) of the nodes")
    }

    /// Transient delays of a healthy server, and their frequency per 30-day month. Only long-term analyses use these; a
    /// scenario defines its own faults.
    package struct Disturbances: Sendable {
        /// fork() for a snapshot or a rewrite: 9 to 23 ms for each GB of data (redis.io, latency page).
        package var forkPause = Distribution.lognormal(p50: 20e6, p99: 200e6)
        /// Per server: one snapshot an hour, as `save 3600 1` asks for.
        package var forkPausesPerMonth = 720.0
        /// Page faults after a fork; with transparent huge pages beyond 2 s were reported (valkey-operator#434).
        package var copyOnWritePause = Distribution.lognormal(p50: 50e6, p99: 2e9)
        /// Per server.
        package var copyOnWritePausesPerMonth = 720.0
        /// The storage shared by all servers stops responding.
        package var storageStall = Distribution.lognormal(p50: 1e9, p99: 30e9)
        package var storageStallsPerMonth = 4.0
        /// All packets of one worker are dropped.
        package var networkLoss = Distribution.lognormal(p50: 500e6, p99: 20e9)
        /// Per worker.
        package var networkLossesPerMonth = 2.0

        package init() {}
    }

    /// One-way delays between sockets, and related TCP behaviour.
    package struct Network: Sendable {
        /// One way between processes of one host (or pods of one worker).
        package var withinHost = Distribution.lognormal(p50: 40_000, p99: 150_000)
        /// One way between hosts.
        package var betweenHosts = Distribution.lognormal(p50: 200_000, p99: 1_000_000)
        /// Whether Nagle's algorithm on outbound bus links interacts with delayed ACKs between processes of one host.
        /// It does if a bus message fits one segment, as over loopback, but not at MTU 1500, where a message of 2256
        /// bytes is acknowledged at once. The model reader defaults it to false if the servers are in pods.
        package var delayedAcknowledgements = true
        /// The number of connect retries at the initial interval of one second before intervals double
        /// (`net.ipv4.tcp_syn_linear_timeouts`): 4 since Linux 6.5, none before.
        package var linearSynTimeouts = 4
        /// How long a vanished pod's address, or a host that is cut off, stays silent before connects fail with
        /// EHOSTUNREACH.
        package var staleNeighbour = Distribution.uniform(8e9, 50e9)
        /// How long a connect takes to fail with EHOSTUNREACH once neighbour resolution is tried.
        package var unreachableAfter = Distribution.constant(3e9)
        /// Determines the result of a connect to a dead worker.
        package var backend = PodNetwork.vxlan

        package init() {}
    }

    /// The event loop of one redis-server. CPU times were measured between the waits of idle 7.0.15 servers, on a
    /// virtual machine with two cores.
    package struct Process: Sendable, Equatable {
        /// From a timer's due time (epoll's timeout is rounded up to the next ms) to its handler running.
        package var wakeUp = Distribution.lognormal(p50: 220_000, p99: 2.6e6)
        /// CPU time of one serverCron.
        package var tickCost = Distribution.lognormal(p50: 178_000, p99: 480_000)
        /// CPU time to read and process one bus packet, or to handle a refused connect.
        package var packetCost = Distribution.lognormal(p50: 45_000, p99: 175_000)
        /// CPU time to begin one outbound connection: a tick spends it on each peer without a link.
        ///
        /// This is too much for many dead peers. Valkey 9.0.3 needs 145 µs for the first and 21 µs for each further
        /// one (thread CPU time on loopback), so a tick with 250 takes 5.4 ms, and 31 ms here. A replica reads no
        /// packet in that pass before it picks its epoch (clusterCron), so simulated elections collide too often. With
        /// 70 of 200 masters killed, 21 µs takes the downtime from 30.3 s to 28.4 s. The default stays because
        /// it errs on the safe side, and elections of that size have not been measured on a host for each server.
        package var connectCost = Distribution.lognormal(p50: 105_000, p99: 400_000)
        /// From exec to the first tick, with an empty dataset.
        package var startUp = Distribution.lognormal(p50: 15e6, p99: 60e6)
        /// Additional time to load the dataset from the AOF or snapshot; no requests are served meanwhile.
        package var loading = Distribution.constant(0)
        /// The time that the dataset adds to a full resync: it is written, sent, and then loaded by the replica, which
        /// takes as long as `loading`.
        package var fullCopy = Distribution.constant(0)
        /// Time for a replica to free its old data in a full resynchronisation. It is silent meanwhile, depending on
        /// `replica-lazy-flush` and its version.
        package var emptying = Distribution.constant(0)
        /// The fraction of a worker's CPU that other pods demand, 0 ... 1. The model reader has already scaled the
        /// other durations by it.
        package var busyNeighbours = 0.0

        package init() {}

        /// The dataset is empty or negligible.
        package var loadsNothing: Bool { loading.mean == 0 }

        /// The median time from exec to an answer, ns.
        package var typicalStart: Double { startUp.quantile(0.5) + loading.quantile(0.5) }
    }

    /// A local disk under nodes.conf and the AOF.
    package struct Disk: Sendable, Equatable {
        /// open, write in place, close: a save without fsync.
        package var save = Distribution.lognormal(p50: 26_000, p99: 200_000)
        /// One fsync of a few KiB.
        package var sync = Distribution.lognormal(p50: 1.2e6, p99: 12e6)

        package init() {}
    }

    /// The NFS server under all volumes.
    package struct NFS: Sendable, Equatable {
        /// Time to take in a byte: 1 MiB took 3.8 ms with no round trip (measured).
        package static let nanosecondsPerByte: Double = 3.3
        /// The bytes that one round trip of a large write carries. A measured 1 MiB took three, including its COMMIT.
        package static let windowBytes: Int = 640 * 1024

        /// Round trip between client and server.
        package var rtt = Distribution.constant(200_000)
        /// Time the server needs to make one commit stable.
        package var commit = Distribution.lognormal(p50: 300_000, p99: 3e6)
        /// Time the server needs for any other request.
        package var service = Distribution.lognormal(p50: 30_000, p99: 200_000)
        /// `sync` replies after stable storage, `async` before.
        package var export = Export.sync
        package var version = Version.v41
        package var server: Server = .auto
        /// After a restart new opens and locks wait until every client has reclaimed, or for this long.
        package var grace = Distribution.uniform(1.1e9, 2.2e9)
        /// How long after a stall's end the file system answers.
        package var thaw = Distribution.uniform(0, 0.2e9)
        /// The grace period in which opens wait if a client is gone and never reclaims.
        package var fullGrace = Distribution.constant(90e9)
        /// How long the locks of a vanished 4.1 client outlive it.
        package var lease = Distribution.uniform(90e9, 93e9)
        /// How long open() hangs in 4.1 until a vanished client's read delegation is revoked.
        package var recall = Distribution.uniform(104e9, 106e9)
        /// From an NFSv3 client's return until its statd has had its old locks released.
        package var notification = Distribution.uniform(12e9, 14e9)
        /// The time from a start on a rebooted host until it gets the lock. NFSv3 and 4.1 must clear its old state
        /// first.
        package var reclaim = Distribution.uniform(11e9, 15e9)

        /// Whether it is one host, or a service that fails over. With `auto`, the volumes decide.
        package enum Server: String, Sendable, CaseIterable { case auto, single, outside, redundant }
        package enum Export: String, Sendable, CaseIterable { case sync, async }
        package enum Version: String, Sendable, CaseIterable { case v41 = "4.1", v3 = "3" }
        package init() {}
    }

    /// Durations of the control plane and the kubelets.
    package struct KubernetesTimings: Sendable {
        package var schedule = Distribution.lognormal(p50: 10e6, p99: 100e6)
        package var bindToKubelet = Distribution.uniform(10e6, 100e6)
        /// Start of a pod whose image is cached: mount, sandbox, pull check, container. This and the following start
        /// and stop times are containerd's; `StartDefaults` has others.
        package var podStart = Distribution.lognormal(p50: 0.6e9, p99: 1.6e9)
        /// The probability that a start needs the kubelet's sync retry, and the delay that this adds.
        package var startRetryProbability = 0.0
        package var startRetry = Distribution.constant(10e9)
        /// From the containers' exit to the pod object's removal, for kubelets older than 1.27.
        package var removal = Distribution.uniform(1e9, 12e9)
        /// The removal time since 1.27: volumes are unmounted, then the object is removed at once
        /// (kubernetes/kubernetes#115331).
        package static let promptRemoval = Distribution.uniform(0.3e9, 1.5e9)
        /// From the pod's exit to the loss of its address (sandbox stopped).
        package var sandboxStop = Distribution.lognormal(p50: 200e6, p99: 1e9)
        /// From a pod's removal to its successor's creation by the StatefulSet controller.
        package var controller = Distribution.lognormal(p50: 50e6, p99: 500e6)
        /// From a container's exit to its start in the same sandbox, the back-off not counted: the kubelet relists
        /// containers once a second.
        package var containerRestart = Distribution.uniform(0.2e9, 1.2e9)
        /// Time that the registry check adds to a restart under `imagePullPolicy: Always` with a cached image: kubelet
        /// events show 0.2 to 1 s for public registries.
        package var registryCheck = Distribution.lognormal(p50: 0.4e9, p99: 1.5e9)
        /// Image pull time for the first pod on a node that lacks the image.
        package var imagePull = Distribution.uniform(10e9, 25e9)
        /// How long a pod that moves to another worker waits for its disk to be detached from the old one.
        package var diskMove = Distribution.lognormal(p50: 15e9, p99: 60e9)
        /// The interval at which a kubelet renews its node's Lease.
        package var leaseRenew = Distribution.constant(10e9)
        package var nodeMonitorPeriod = Distribution.constant(5e9)
        /// Nil means the release's default: 40 s before 1.32, 50 s since.
        package var nodeMonitorGrace: Distribution?
        /// How long a pod tolerates an unreachable node before it is evicted.
        package var toleration = Distribution.constant(300e9)
        package var endpoints = Distribution.uniform(10e6, 500e6)
        package var kubeProxy = Distribution.uniform(0, 100e6)
        /// How long the cluster's DNS keeps serving an outdated answer.
        package var dnsCache = Distribution.uniform(0, 30e9)
        /// Neither the user nor a Corefile states `dnsCache`.
        package var isDNSCacheAssumed = false
        /// How long the cache keeps a new answer, ns.
        package var dnsLifetime: Int64 { Int64(dnsCache.quantile(0.999)) }
        /// The time from power-on until the kubelet starts pods again.
        package var reboot = Distribution.lognormal(p50: 45e9, p99: 180e9)

        package init() {}
    }
}

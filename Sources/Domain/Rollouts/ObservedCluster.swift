package import Indirection
package import RedisCluster

/// A call to a cluster that failed. It may still have taken effect.
package struct CallFailure: Error, Sendable, Equatable, CustomStringConvertible {
    package var description: String
    /// Another attempt would fail in the same way.
    package var isFinal: Bool
    /// The bytes that the server has loaded so far, if it refuses commands for that reason.
    package var loadedBytes: Int64?

    package init(_ description: String, isFinal: Bool = false) {
        self.description = description
        self.isFinal = isFinal
    }
}

/// A snapshot of the cluster, as a `RolloutDriver` has just read it. A server that does not answer is part of the
/// snapshot. If Kubernetes can't be read, the driver throws instead.
package struct ObservedCluster: Sendable {
    package struct Server: Sendable {
        package var name: String
        /// Nil if the pod does not exist, or if the cluster does not run on Kubernetes.
        package var pod: Pod?
        @Indirect package var reply: Result<ServerStatus, CallFailure>

        package init(name: String, pod: Pod?, reply: Result<ServerStatus, CallFailure>) {
            self.name = name
            self.pod = pod
            self.reply = reply
        }

        package var status: ServerStatus? { if case .success(let status) = reply { status } else { nil } }
    }

    package struct Pod: Sendable {
        package var worker: String?
        /// The server's container is running.
        package var isRunning: Bool = false
        package var isReady: Bool = false
        package var isTerminating: Bool = false
        /// It was not created from its workload's current template, or it has a claim that must be replaced.
        package var isOutdated: Bool = false
        /// The memory limit in its spec, and that of its running container; bytes.
        package var memoryLimit: (wanted: Int64?, actual: Int64?)
        /// Its memory can be raised without a restart.
        package var canResize: Bool = false
        package var claims: ClaimState = .ready

        package init(worker: String?) { self.worker = worker }
    }

    /// The state of a pod's claims, as far as the plan changes them.
    package enum ClaimState: Sendable, Equatable {
        case ready
        /// The pod waits for a claim or a volume that it gets only if it is created again.
        case missing
        case tooSmall
        /// The storage system, and then the kubelet, are expanding a volume.
        case growingVolume, growingFileSystem
        /// An attempt to expand a volume has failed, with this message. Kubernetes tries again, unless it `isFinal`.
        case failedToGrow(String, isFinal: Bool)
    }

    /// A StatefulSet or Deployment that runs servers.
    package struct Workload: Sendable {
        package var name: String
        package var replicas: Int
        /// Its update strategy, in the driver's own form. Nil for OnDelete, with which it replaces no pod by itself.
        package var strategy: String?
        /// Its controller has seen its latest change, so `Pod.isOutdated` can be trusted.
        package var isCurrent: Bool
        /// `metadata.generation`, which grows with each change of the spec.
        package var generation: Int = 0
        /// Whether something other than this rollout has changed the pod template.
        package var hasForeignTemplate: Bool = false

        package init(name: String, replicas: Int, strategy: String?, isCurrent: Bool) {
            self.name = name
            self.replicas = replicas
            self.strategy = strategy
            self.isCurrent = isCurrent
        }
    }

    package struct Worker: Sendable {
        package var name: String
        package var zone: String?
        package var isCordoned: Bool
        package var isReady: Bool
        package var labels: [String: String] = [:]
        /// The servers' node selectors, node affinity and tolerations allow it.
        package var admitsServers: Bool = true
        /// The memory is in bytes. Nil in a simulation, which has the sizes that it needs.
        package var allocatable: (memory: Int, cpuMilli: Int)?

        package init(name: String, zone: String?, isCordoned: Bool, isReady: Bool) {
            self.name = name
            self.zone = zone
            self.isCordoned = isCordoned
            self.isReady = isReady
        }
    }

    package var servers: [Server]
    /// The plan's workloads that exist.
    package var workloads: [Workload]
    /// Empty unless the controller needs them.
    package var workers: [Worker]
    /// The results of the extra checks that the controller has requested with `RolloutDecision.inspect`.
    package var inspections: [Inspection: Inspection.Result] = [:]

    package init(servers: [Server], workloads: [Workload] = [], workers: [Worker] = []) {
        self.servers = servers
        self.workloads = workloads
        self.workers = workers
    }

    package subscript(name: String) -> Server? { servers.first { $0.name == name } }
}

/// One server's answers to CLUSTER NODES, CLUSTER INFO, INFO and CONFIG GET.
package struct ServerStatus: Sendable {
    /// Another server, as this server's CLUSTER NODES shows it.
    package struct Peer: Sendable {
        package var id: NodeName
        package var master: NodeName?
        /// It is connected, and flagged neither PFAIL nor FAIL.
        package var isReachable: Bool

        package init(id: NodeName, master: NodeName?, isReachable: Bool) {
            self.id = id
            self.master = master
            self.isReachable = isReachable
        }
    }

    /// The replication history that the server had before its last change of master.
    package enum PreviousHistory: Sendable, Equatable {
        case unknown
        /// It has had no other history since its start or its last full resync.
        case absent
        case ended(atOffset: Int64)
    }

    package var id: NodeName
    /// `run_id` of INFO, which changes with each restart.
    package var runID: String = ""
    /// Nil for a master.
    package var master: NodeName?
    package var slots: [ClosedRange<Int>]
    package var peers: [Peer]
    /// The servers, including itself, that it flags `nofailover`.
    package var ineligible: [NodeName] = []
    package var isClusterOK: Bool = false
    /// It is a replica whose link to its master is up.
    package var isInSync: Bool = false
    /// It knows its master's new address, but still connects to the old one.
    package var followsOldAddress: Bool = false
    /// It lists itself at the address of an earlier pod.
    package var hasOldOwnAddress: Bool = false
    /// The replication offset, in bytes.
    package var offset: Int64 = 0
    package var previousHistory: PreviousHistory = .unknown
    /// The fields of INFO that grow while it writes, receives or loads a full resync.
    package var resyncCounters: [String: Int64] = [:]
    @Indirect package var contents = ShardContents()
    /// The AOF is on, and its first rewrite has succeeded.
    package var hasAOF: Bool = false
    package var usedMemory: Int64 = 0
    /// CONFIG GET values by directive. A directive that the server refuses to show is absent.
    package var settings: [String: String] = [:]

    package init(id: NodeName, master: NodeName?, slots: [ClosedRange<Int>], peers: [Peer]) {
        self.id = id
        self.master = master
        self.slots = slots
        self.peers = peers
    }

    package var isMigrating: Bool { contents.hasAtomicMigration || !contents.openSlots.isEmpty }

    /// The node ID of its master, or its own if it is a master.
    var shardMasterID: NodeName { master ?? id }

    var hasKeys: Bool { contents.keys > 0 }
    /// For a server that has started empty: a full resync has ended, even if its master has died since.
    var hasReceivedData: Bool { isInSync || ownsSlots || (master != nil && hasKeys) }

    package var ownsSlots: Bool { !slots.isEmpty }

    package func owns(_ slot: Int) -> Bool { slots.contains { $0 ~= slot } }

    func peer(_ id: NodeName) -> Peer? { peers.first { $0.id == id } }
}

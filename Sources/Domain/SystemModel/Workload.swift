/// The data and the traffic of a model, from which `Capacity` derives its times and each shard's `ShardLoad`.
package struct Workload: Sendable {
    /// The settings of the environment that can follow from a workload, by their paths in environment.yaml.
    package enum Setting: String, Sendable, CaseIterable {
        case loading = "process.loading"
        case fullCopy = "process.fullCopy"
        case emptying = "process.emptying"
        case load
        case forkPause = "disturbances.forkPause"
        case forkPausesPerMonth = "disturbances.forkPausesPerMonth"
    }

    package var demand: Demand
    package var directives: SizingDirectives
    /// The size of each server's volume; nil if unknown.
    package var volumeBytes: Int?
    /// False if the input does not show the number of keys.
    package var isSizeKnown: Bool
    /// The settings that are computed from this workload, because the user has not stated them.
    package var derived: Set<Setting>

    package init(
        demand: Demand, directives: SizingDirectives, volumeBytes: Int?, isSizeKnown: Bool, derived: Set<Setting>
    ) {
        self.volumeBytes = volumeBytes
        self.demand = demand
        self.directives = directives
        self.isSizeKnown = isSizeKnown
        self.derived = derived
    }
}

/// The reason why a full resync does not finish. The raw values appear in JSON.
package enum ResyncFailure: String, CaseIterable, Sendable, BitwiseCopyable {
    /// The writes that accumulate meanwhile exceed `client-output-buffer-limit`.
    case outputBuffer
    case masterMemory
    case replicaMemory
    /// The operator takes the resync for a broken link, and makes it start again.
    case operatorRepair
}

/// The sizes that decide how one shard replicates. Units are bytes and seconds. The defaults are those of an empty
/// shard with the average write rate.
package struct ShardLoad: Sendable, Equatable {
    /// The amounts of the replication stream, since the fork, beyond which a full resync fails. A negative amount
    /// means that it fails even without writes.
    package struct StreamLimits: Sendable, Equatable {
        /// The master reaches `client-output-buffer-limit`.
        package var outputBuffer = Double.infinity
        /// The master reaches its memory limit while its forked child writes the snapshot.
        package var masterWithChild = Double.infinity
        /// The master reaches its memory limit after the child has exited.
        package var master = Double.infinity
        /// The replica reaches its memory limit.
        package var replica = Double.infinity

        package init() {}
    }

    /// Its writes, as a multiple of `Environment.load`, which is the average of all masters.
    package var relativeWrites = 1.0
    /// Its times to load, copy and free its data, as multiples of those in `Environment.process`, which are the busiest
    /// shard's.
    package var relativeLoading = 1.0
    package var relativeFullCopy = 1.0
    package var relativeEmptying = 1.0
    /// The bytes that each write adds to the replication stream.
    package var bytesPerWrite = 100.0
    package var snapshotBytes = 0.0
    /// The time to write a snapshot to the volume.
    package var saveSeconds = 0.0
    /// Its master's forks for snapshots and rewrites of the AOF.
    package var forksPerSecond: Double = 0
    package var children = ChildLoad()
    /// The part of a full resync in which the replica loads the received file; nil if unknown.
    package var loadingFraction: Double?
    /// Bytes per second that resyncs share.
    package var workerBandwidth = Double.infinity
    package var storageBandwidth = Double.infinity
    package var limits = StreamLimits()
    /// The unread stream at which a master disconnects a replica that is in sync.
    package var unreadLimit = Double.infinity
    /// The way in which a full resync fails even if nothing else happens.
    package var resyncFailure: ResyncFailure?

    package init() {}

    /// The mean seconds from a random moment until its master has no child that writes a snapshot or an AOF.
    package var meanWaitForChild: Double { min(1, forksPerSecond * saveSeconds) * saveSeconds / 2 }
}

extension SystemModel {
    /// The writes per second and master that are assumed if a question needs writes and the input has none.
    package static let defaultLoad = 60.0

    /// - Parameter shard: the number of its master at the start.
    package func load(ofShard shard: Int) -> ShardLoad {
        shardLoads.indices.contains(shard) ? shardLoads[shard] : shardLoads.first ?? ShardLoad()
    }

    /// The longest time that a server takes to write a snapshot, in seconds.
    package var longestSave: Double { shardLoads.map(\.saveSeconds).max() ?? 0 }

    /// The way in which a full resync of some shard fails even if nothing else happens.
    package var resyncFailure: ResyncFailure? {
        let failures = shardLoads.compactMap(\.resyncFailure)
        return failures.contains(.masterMemory) ? .masterMemory : failures.first
    }
}

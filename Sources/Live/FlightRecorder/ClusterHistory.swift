package import Recording
package import RedisCluster

/// The history of a cluster's shards: write downtime and failovers.
///
/// `add` applies each observation to `liveState`, and derives the events from the changes in its shards. Times are in
/// µs on the recorder's clock, and shards are identified by their one-based number.
package struct ClusterHistory: Sendable {
    /// A period in which some of a shard's slots accepted no writes. Times are in µs.
    package struct Outage: Sendable, Equatable {
        package var shard: Int
        /// The middle of the interval in which the outage began.
        package var from: Int64
        /// The outage may have begun this much earlier or later.
        package var margin: Int64
        /// The first error of a master that answered but refused writes.
        package var error: WriteError?
        /// Nil while the outage lasts.
        package var to: Int64?

        package func length(at now: Int64) -> Int64 { max(0, (to ?? now) - from) }

        /// Whether the outage has certainly lasted longer than a reconnect takes.
        func isConfirmed(at now: Int64) -> Bool { length(at: now) - margin >= ClusterHistory.shortest }
    }

    package struct Failover: Sendable, Equatable {
        package var at: Int64
        package var shard: Int
        package var from: NodeName
        package var to: NodeName
        /// Inferred to be a manual failover, because the old master still answered and was not flagged as failing.
        package var isOrdered: Bool
    }

    package private(set) var liveState = LiveClusterState()
    /// The time of the latest entry.
    package private(set) var now: Int64 = 0
    /// The total length of ended outages, by shard.
    private var endedDowntime: [Int: Int64] = [:]
    private var ongoingOutages: [Int: Outage] = [:]
    /// Shards that have been writable at some time.
    private var everWritable = Set<Int>()
    /// Outages since creation or the last `dropEndedEvents`.
    package private(set) var outages: [Outage] = []
    package private(set) var failovers: [Failover] = []
    /// The number of automatic failovers.
    package private(set) var elections = 0
    package private(set) var manualFailovers = 0

    /// When the recorder is cut off, servers stop responding one by one. This is the time until that is evident, in µs.
    private static let blindDetectionDelay: Int64 = 3_000_000
    /// A shorter outage can't be distinguished from a reconnect. In µs.
    static let shortest: Int64 = 250_000

    package init() {}

    package mutating func add(_ entry: Recording.Entry) {
        now = max(now, entry.time)
        let before = liveState.shards
        liveState.add(entry)
        guard entry.affectsWrites else { return }
        if liveState.isBlind {
            // No server answers. Outages that began just before were only the recorder's own loss of contact, so drop
            // them.
            ongoingOutages = ongoingOutages.filter { _, outage in
                let minimumAge = now - outage.from - outage.margin
                return minimumAge > ClusterHistory.blindDetectionDelay
            }
        } else {
            updateOutages(entry)
        }
        detectFailovers(before)
    }

    /// The uncertainty of the entry's time: half the interval between the two polls that enclose the change. It is 0
    /// for entries that don't date a change.
    private static func margin(of entry: Recording.Entry) -> Int64 {
        switch entry {
        case .silence, .status, .change: min(max(0, entry.time - entry.earliest) / 2, widestMargin)
        case .view, .server, .note: 0
        }
    }

    /// A quiet server is polled for INFO at least every 2 s. A longer interval is a gap in the observation. In µs.
    private static let widestMargin: Int64 = 1_000_000

    private mutating func updateOutages(_ entry: Recording.Entry) {
        let margin = ClusterHistory.margin(of: entry)
        for shard in liveState.shards {
            if shard.isDown {
                var outage =
                    ongoingOutages[shard.number]
                    ?? Outage(shard: shard.number, from: entry.time - margin, margin: margin)
                if case .refused(let error) = shard.writes { outage.error = outage.error ?? error }
                ongoingOutages[shard.number] = outage
                continue
            }
            // Until every node has been polled once, a shard may only seem to have no master.
            let wasWritableBefore = !everWritable.insert(shard.number).inserted
            guard var outage = ongoingOutages.removeValue(forKey: shard.number), outage.isConfirmed(at: entry.time),
                wasWritableBefore || outage.length(at: entry.time) >= ClusterHistory.blindDetectionDelay
            else { continue }
            outage.to = entry.time
            endedDowntime[shard.number, default: 0] += outage.length(at: entry.time)
            outages.append(outage)
        }
    }

    /// Records a failover for each shard that has the same slots as `before`, but another master.
    private mutating func detectFailovers(_ before: [LiveClusterState.Shard]) {
        guard before.count == liveState.shards.count else { return }
        for (old, new) in zip(before, liveState.shards) where old.master != new.master && old.slots == new.slots {
            let isFlaggedFailing = liveState.servers.values.contains { server in
                server.answers && server.view?[old.master]?.flags.has(.failing) == true
            }
            let isSilent = liveState.servers[old.master].map { $0.silence != nil } ?? true
            let isOrdered = !isFlaggedFailing && !isSilent
            if isOrdered { manualFailovers += 1 } else { elections += 1 }
            failovers.append(
                Failover(at: now, shard: new.number, from: old.master, to: new.master, isOrdered: isOrdered))
        }
    }

    /// The write downtime of each shard so far in µs, starting with the first shard.
    package func timeWithoutWrites(at time: Int64) -> [(shard: Int, microseconds: Int64)] {
        liveState.shards.map { shard in
            var downtime = endedDowntime[shard.number, default: 0]
            if let outage = ongoingOutages[shard.number], outage.isConfirmed(at: time) {
                downtime += outage.length(at: time)
            }
            return (shard.number, downtime)
        }
    }

    /// All outages, including ongoing ones.
    package var allOutages: [Outage] {
        outages + ongoingOutages.sorted { $0.key < $1.key }.map(\.value)
    }

    /// Drops the events that have ended and were reported.
    package mutating func dropEndedEvents() {
        outages.removeAll()
        failovers.removeAll()
    }
}

extension Recording.Entry {
    /// Whether the entry can affect which servers accept writes.
    fileprivate var affectsWrites: Bool {
        switch self {
        case .view, .change, .silence: true
        case .status(let status): !status.fields.isEmpty
        case .server, .note: false
        }
    }
}

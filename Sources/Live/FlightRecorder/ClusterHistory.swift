package import Recording
package import RedisCluster

/// The history of a cluster's shards: write downtime and failovers.
package struct ClusterHistory: Sendable {
    /// A time in which some of a shard's slots took no writes, µs.
    package struct Outage: Sendable, Equatable {
        package var shard: Int
        package var from: Int64
        /// nil while it lasts.
        package var to: Int64?

        package func length(at now: Int64) -> Int64 { max(0, (to ?? now) - from) }
    }

    package struct Failover: Sendable, Equatable {
        package var at: Int64
        package var shard: Int
        package var from: NodeName
        package var to: NodeName
        /// A manual failover: the old master was not considered lost.
        package var isOrdered: Bool
    }

    package private(set) var standing = ClusterStanding()
    package private(set) var now: Int64 = 0
    /// The total length of ended outages by shard, µs, for shards that have been writable.
    private var ended: [Int: Int64] = [:]
    private var open: [Int: Int64] = [:]
    /// Shards that have been writable at some time.
    private var served = Set<Int>()
    /// Outages since creation or the last `forgetWhatEnded`.
    package private(set) var outages: [Outage] = []
    package private(set) var failovers: [Failover] = []
    package private(set) var elections = 0
    package private(set) var orders = 0

    /// When the recorder is cut off, nodes fall silent one by one. This is the time until that is evident, µs.
    private static let blindness: Int64 = 3_000_000
    /// A shorter outage can't be told from a connection that was lost and made again, µs.
    static let shortest: Int64 = 250_000

    package init() {}

    package mutating func add(_ entry: Recording.Entry) {
        now = max(now, entry.time)
        let before = standing.shards
        standing.add(entry)
        guard entry.isTelling else { return }
        if standing.isBlind {
            // These apparent outages were the recorder's own loss of contact.
            open = open.filter { now - $0.value > ClusterHistory.blindness }
        } else {
            count(at: ClusterHistory.moment(of: entry))
        }
        compare(before)
    }

    /// A silence counts from its start, not from when it was detected.
    private static func moment(of entry: Recording.Entry) -> Int64 {
        if case .silence(let silence) = entry { silence.interval.before } else { entry.time }
    }

    private mutating func count(at moment: Int64) {
        for shard in standing.shards {
            if !shard.isWritable {
                if open[shard.number] == nil { open[shard.number] = moment }
                continue
            }
            // Until every node has been polled once, a shard may only seem to have no master.
            let isKnown = !served.insert(shard.number).inserted
            if let from = open.removeValue(forKey: shard.number),
                moment - from >= (isKnown ? ClusterHistory.shortest : ClusterHistory.blindness)
            {
                ended[shard.number, default: 0] += max(0, moment - from)
                outages.append(Outage(shard: shard.number, from: from, to: moment))
            }
        }
    }

    private mutating func compare(_ before: [ClusterStanding.Shard]) {
        guard before.count == standing.shards.count else { return }
        for (old, new) in zip(before, standing.shards) where old.master != new.master && old.slots == new.slots {
            let isLost = standing.servers.values.contains { server in
                server.answers && server.view?[old.master]?.flags.has(.failing) == true
            }
            let isSilent = standing.servers[old.master].map { $0.silence != nil } ?? true
            let isOrdered = !isLost && !isSilent
            if isOrdered { orders += 1 } else { elections += 1 }
            failovers.append(
                Failover(at: now, shard: new.number, from: old.master, to: new.master, isOrdered: isOrdered))
        }
    }

    /// µs without writes so far, of each shard from the first on.
    package func timeWithoutWrites(at time: Int64) -> [(shard: Int, microseconds: Int64)] {
        standing.shards.map { shard in
            let lasting = open[shard.number].map { time - $0 } ?? 0
            return (shard.number, ended[shard.number, default: 0] + (lasting >= ClusterHistory.shortest ? lasting : 0))
        }
    }

    /// All outages, including ongoing ones.
    package var allOutages: [Outage] {
        outages + open.sorted { $0.key < $1.key }.map { Outage(shard: $0.key, from: $0.value, to: nil) }
    }

    /// Drops what has ended and was reported.
    package mutating func forgetWhatEnded() {
        outages.removeAll()
        failovers.removeAll()
    }
}

extension Recording.Entry {
    /// Whether the entry can affect which servers take writes.
    fileprivate var isTelling: Bool {
        switch self {
        case .view, .change, .silence: true
        case .status(let status): !status.fields.isEmpty
        case .server, .note: false
        }
    }
}

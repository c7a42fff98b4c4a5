package import Recording

/// What a recording says of its incident, in a sentence: for how long which shards took no writes.
package struct IncidentAccount: Sendable, Equatable {
    /// µs, the longest first.
    package private(set) var outages: [(shard: Int, length: Int64)] = []
    package private(set) var failovers = 0
    package private(set) var isOver = true

    /// - Parameter recording: complete, or as far as it goes.
    package init(_ recording: Recording) {
        var history = ClusterHistory()
        for entry in recording.entries { history.add(entry) }
        let end = recording.end
        var lengths: [Int: Int64] = [:]
        for outage in history.allOutages {
            lengths[outage.shard, default: 0] += outage.length(at: end)
            if outage.to == nil { isOver = false }
        }
        outages = lengths.map { (shard: $0.key, length: $0.value) }.sorted {
            ($1.length, $0.shard) < ($0.length, $1.shard)
        }
        failovers = history.elections + history.orders
    }

    package static func == (one: IncidentAccount, other: IncidentAccount) -> Bool {
        one.outages.map(\.shard) == other.outages.map(\.shard)
            && one.outages.map(\.length) == other.outages.map(\.length) && one.failovers == other.failovers
            && one.isOver == other.isOver
    }

    /// - Parameter forecast: from when to when a replica was to be promoted after the fault, seconds.
    package func sentence(forecast: (low: Double, high: Double)?) -> String {
        guard let worst = outages.first else { return "every shard took writes all the time" }
        func seconds(_ microseconds: Int64) -> String { IncidentAccount.tenths(Double(microseconds) / 1e6) }
        var text = "shard \(worst.shard): \(seconds(worst.length)) s without writes" + (isOver ? "" : " so far")
        if let forecast {
            text += ", forecast \(IncidentAccount.tenths(forecast.low)) to \(IncidentAccount.tenths(forecast.high)) s"
        }
        guard outages.count > 1 else { return text }
        let others = outages.count == 2 ? "another shard" : "\(outages.count - 1) other shards"
        return text + "; \(others): up to \(seconds(outages[1].length)) s"
    }

    /// `8.3`.
    private static func tenths(_ seconds: Double) -> String {
        let tenths = Int64((min(max(seconds, 0), 1e12) * 10).rounded())
        return "\(tenths / 10).\(tenths % 10)"
    }
}

package import Recording

/// Summarises a recording in a sentence: which shards were down, and for how long.
package struct IncidentSummary: Sendable, Equatable {
    /// The total downtime of one shard, in µs.
    package struct Downtime: Sendable, Equatable {
        package var shard: Int
        package var length: Int64 = 0
        /// The true length may differ by this much.
        package var margin: Int64 = 0
        package var error: WriteError?
    }

    /// The longest first.
    package private(set) var outages: [Downtime] = []
    package private(set) var failovers = 0
    package private(set) var isOver = true

    /// - Parameter recording: a complete or partial recording.
    package init(_ recording: Recording) {
        var history = ClusterHistory()
        for entry in recording.entries { history.add(entry) }
        let end = recording.end
        var totals: [Int: Downtime] = [:]
        for outage in history.allOutages {
            var total = totals[outage.shard] ?? Downtime(shard: outage.shard)
            total.length += outage.length(at: end)
            total.margin += outage.margin
            total.error = total.error ?? outage.error
            totals[outage.shard] = total
            if outage.to == nil { isOver = false }
        }
        outages = totals.values.sorted { first, second in
            if first.length != second.length { return first.length > second.length }
            return first.shard < second.shard
        }
        failovers = history.elections + history.manualFailovers
    }

    /// - Parameter forecast: the forecast range for the downtime of the shard that is down longest, in seconds.
    package func sentence(forecast: (low: Double, high: Double)?) -> String {
        let forecastClause = forecast.map { ", forecast \(Self.tenths($0.low)) to \(Self.tenths($0.high)) s" } ?? ""
        guard let worst = outages.first else { return "no shard was seen to refuse writes" + forecastClause }
        func seconds(_ microseconds: Int64) -> String { IncidentSummary.tenths(Double(microseconds) / 1e6) }
        let shortest = worst.length - worst.margin
        let longest = worst.length + worst.margin
        // A fault that begins while polling is slow is dated only roughly. Give a range if the margin exceeds 0.1 s.
        let isImprecise = worst.margin > 100_000
        let length = isImprecise ? "\(seconds(shortest)) to \(seconds(longest))" : seconds(worst.length)
        var text = "shard \(worst.shard): \(length) s without writes"
        if !isOver { text += " so far" }
        if let error = worst.error { text += " (\(error.rawValue))" }
        text += forecastClause
        guard outages.count > 1 else { return text }
        let others = outages.count == 2 ? "another shard" : "\(outages.count - 1) other shards"
        return text + "; \(others): up to \(seconds(outages[1].length)) s"
    }

    /// Formats seconds with one decimal: `8.3`.
    private static func tenths(_ seconds: Double) -> String {
        let tenths = Int64((min(max(seconds, 0), 1e12) * 10).rounded())
        return "\(tenths / 10).\(tenths % 10)"
    }
}

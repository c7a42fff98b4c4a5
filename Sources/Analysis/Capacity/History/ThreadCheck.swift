import SystemModel

/// The modelled CPU use of the busiest main thread beside the observed one, at the least and the most traffic that a
/// history has seen.
package struct ThreadCheck: Sendable {
    package struct Reading: Sendable {
        /// Reads and writes per second of the whole cluster.
        package let requests: Double
        /// Reads and writes per second of the busiest master.
        package let ofMaster: Double
        /// In cores.
        package let modelled: Double
        package let observed: Double

        /// At least 1. Differences of less than 0.1 cores don't count, because idle servers differ by that much.
        fileprivate var factor: Double {
            abs(modelled - observed) < 0.1 ? 1 : max(modelled, observed) / max(0.01, min(modelled, observed))
        }
    }

    package let low: Reading
    package let high: Reading
    /// The factor within which the model claims to be right.
    private let tolerance: Double

    /// The larger of the two differences, as a factor from 1 to 10.
    package var factor: Double { min(10, max(low.factor, high.factor)) }
    package var agrees: Bool { factor <= tolerance }

    /// Nil unless the history has the CPU use, the reads and the writes.
    package init?(_ model: CapacityModel, _ history: HistoryForecast) {
        guard let cpu = history[.cpu]?.series.recent, let reads = history[.reads]?.series,
            let writes = history[history.writeMetric]?.series
        else { return nil }
        let writesPerUnit = history.writeMetric == .writes ? 1 : 1 / max(1, model.bytes.stream)
        func reading(reads: Double?, writes: Double?, cores: Double?, isPeak: Bool) -> Reading? {
            guard let reads, let writes, let cores else { return nil }
            var amounts = model.demand
            amounts.reads.value = reads
            amounts.writes.value = writes * writesPerUnit
            // The smaller rate may have its peak at another hour.
            let smaller: WritableKeyPath<Demand, Demand.Amount> = reads < amounts.writes.value ? \.reads : \.writes
            if isPeak { amounts[keyPath: smaller].value *= model.demand.historyUse?.overlap ?? 1 }
            // A server's use is raised to the observed one, which would always agree.
            let master = model.busiestMaster(amounts)
            let thread = model.threadUse(
                master.server, reads: master.reads, writes: master.writes, connections: amounts.connections.value)
            let otherCores = master.observed.map(\.otherCores).max() ?? 0
            let modelled = min(thread.cores + otherCores, 1, model.site.coreLimit ?? 1)
            return Reading(
                requests: amounts.requests, ofMaster: master.reads + master.writes, modelled: modelled,
                observed: cores)
        }
        let readings = cpu.points.flatMap { point -> [Reading] in
            let (read, write) = (reads.points.last { $0.day == point.day }, writes.points.last { $0.day == point.day })
            return [
                reading(reads: read?.peak, writes: write?.peak, cores: point.peak, isPeak: true),
                reading(reads: read?.usual, writes: write?.usual, cores: point.usual, isPeak: false),
            ].compactMap(\.self)
        }.sorted { $0.requests < $1.requests }
        // Medians leave out a day on which a resync kept a thread busy.
        func median(_ part: ArraySlice<Reading>) -> Reading {
            Reading(
                requests: part.map(\.requests).median ?? 0, ofMaster: part.map(\.ofMaster).median ?? 0,
                modelled: part.map(\.modelled).median ?? 0,
                observed: part.map(\.observed).median ?? 0)
        }
        guard !readings.isEmpty else { return nil }
        low = median(readings.prefix(5))
        high = median(readings.suffix(5))
        tolerance = model.usualUncertainty(at: 1)
    }
}

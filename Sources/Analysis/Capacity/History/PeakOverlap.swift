import RedisCluster
import SystemModel

/// A night's batch of writes does not share the main thread with the reads of noon.
extension HistoryForecast {
    /// The largest fraction of their peaks that the reads and the writes reach at the same time; 1 if it is unknown.
    package var overlap: Double {
        guard let daily = self[.overlap]?.series, let reads = self[.reads], let writes = self[.writes] else { return 1 }
        let days: [(overlap: Double, reads: Double, writes: Double)] = daily.points.compactMap { point in
            guard let read = reads.series.points.last(where: { $0.day == point.day }),
                let written = writes.series.points.last(where: { $0.day == point.day })
            else { return nil }
            return (point.peak, read.peak, written.peak)
        }
        // Nothing is known about a peak on another day than these.
        guard let mostReads = days.map(\.reads).max(), let mostWrites = days.map(\.writes).max(),
            mostReads > 0.9 * reads.peak, mostWrites > 0.9 * writes.peak
        else { return 1 }
        let overlap: Double = days.reduce(0) { highest, day in
            let (read, written) = (day.reads / mostReads, day.writes / mostWrites)
            return max(highest, min(read, written, day.overlap * max(read, written)))
        }
        // Two peaks that nearly coincide may do so tomorrow.
        return overlap < 0.8 ? overlap : 1
    }
}

extension CapacityModel {
    /// A server's requests at the peak of its reads or at that of its writes, whichever keeps its thread busier.
    func busiestMoment(of server: ClusterSite.Server, reads: Double, writes: Double) -> (reads: Double, writes: Double)
    {
        guard let overlap = demand.historyUse?.overlap, overlap < 1 else { return (reads, writes) }
        // With an fsync for each write, a few writes can delay requests more than many reads do.
        if model.conf.appendOnly, model.conf.appendFsync == .always { return (reads, writes) }
        func time(_ reads: Double, _ writes: Double) -> Double {
            threadUse(server, reads: reads, writes: writes, connections: demand.connections.value).leastCores
        }
        let isOfReads: Bool = time(reads, overlap * writes) > time(overlap * reads, writes)
        return isOfReads ? (reads, overlap * writes) : (overlap * reads, writes)
    }
}

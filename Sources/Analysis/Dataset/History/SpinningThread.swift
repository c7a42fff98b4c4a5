import Capacity
import RedisCluster
import SystemModel

extension HistoryForecast {
    /// With I/O threads, the main thread polls for work, so its CPU time does not show its load (valkey#2065).
    func threadMaySpin(on model: SystemModel, directives: SizingDirectives) -> Bool {
        guard showsFullThread, let cpu = self[.cpu]?.series.recent else { return false }
        // More than one core is the time of several threads.
        if directives.ioThreads > 1 || cpu.recurringPeak > 1.05 { return true }
        // The files may lack that directive. A thread that really works is less busy outside the peaks.
        return model.engine.version.product == .valkey && cpu.usual ?? 1 > 0.9
    }
}

extension Demand {
    /// Leaves the cost of a request to a measurement. Without one, it is unknown.
    mutating func distrustRecordedCPU() {
        guard [.measurement, .statedMeasurement].contains(origin(of: "server.requestTime")), var recorded = history
        else {
            return observed.gaps.append(.replies)
        }
        for day in recorded.total.indices { recorded.total[day].figures[.cpu] = nil }
        for shard in recorded.shards.indices {
            for day in recorded.shards[shard].days.indices { recorded.shards[shard].days[day].figures[.cpu] = nil }
        }
        history = recorded
    }
}

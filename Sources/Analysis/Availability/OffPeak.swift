import Capacity
import SystemModel

/// The hours of the day in which events are simulated with less than the peak's load.
///
/// Each load needs its own detailed runs, so there are only two. Every hour gets the lower one that still covers it.
struct OffPeak {
    /// From 0 to 23.
    let hours: Set<Int>
    /// The highest load of those hours, as a fraction of the peak.
    let load: Double

    /// Chooses the load that overstates the day least; nil if no hour is clearly below the peak.
    init?(hourlyLoad: [Double]) {
        func saving(_ level: Double) -> Double { Double(hourlyLoad.count { $0 <= level }) * (1 - level) }
        guard let best = hourlyLoad.filter({ $0 < 0.8 }).max(by: { saving($0) < saving($1) }) else { return nil }
        load = best
        hours = Set(hourlyLoad.indices.filter { hourlyLoad[$0] <= best })
    }

    /// The cluster with this load, and with the data of the peak; nil if it has no workload.
    func applied(to model: SystemModel) -> SystemModel? {
        guard let scale = WorkloadModel(model) else { return nil }
        var amounts = scale.workload.demand
        amounts.reads.value *= load
        amounts.writes.value *= load
        amounts.historyUse?.hourlyLoad = []
        var quiet = scale.model(at: amounts, deriving: scale.workload.derived.union([.load]))
        quiet.workload?.demand = amounts
        return quiet
    }
}

import Statistics
import SystemModel

/// A quick forecast of the requests at the busiest master, for comparing two clusters. It has one short run for each
/// load, so it is coarser than that of `CapacityPlan`.
package struct RequestForecast: Sendable {
    /// The busiest thread's load as a fraction of the load that saturates it.
    package let threadLoad: Double
    /// The quantile of the latency target, in seconds at the server's socket; infinite if the thread is overloaded.
    package let latency: Double
    /// The reads and writes per second of the whole cluster up to which the target is met.
    package let highestTraffic: Double
    package let meetsTarget: Bool

    private static let roundTripsPerRun = 150_000.0

    /// Nil without requests.
    package init?(_ model: CapacityModel, seed: UInt64) {
        let demand = model.demand
        guard let setup = model.loadSetup(demand),
            let thread = model.limits(demand, .server).first(where: { $0.name == LimitUse.threadName })
        else { return nil }
        var study = LoadStudy(setup, expectations: demand.expectations, seed: seed, runCount: 1)
        study.maxRoundTrips = Self.roundTripsPerRun
        guard let answers = study.answers(), let factor = study.largestFactor()?.value else { return nil }
        threadLoad = thread.ratio
        latency = thread.ratio < 1 ? answers.expected.value / 1e9 : .infinity
        highestTraffic = factor * (demand.reads.value + demand.writes.value)
        meetsTarget = factor >= 1
    }
}

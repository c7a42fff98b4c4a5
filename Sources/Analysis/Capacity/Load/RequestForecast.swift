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
    /// The latency target as one of the cluster's limits.
    package let limit: LimitForecast
    /// `highestTraffic` as a fraction of the traffic that saturates the thread.
    private let utilization: Double

    package var meetsTarget: Bool { !limit.isExceeded }

    private static let roundTripsPerRun = 150_000.0

    /// Nil without requests.
    ///
    /// - Parameter similar: the forecast of a similar cluster, from whose result the search for the highest traffic
    ///   begins. That takes two loads in place of eleven if the change does not affect the requests.
    package init?(_ model: CapacityModel, seed: UInt64, near similar: RequestForecast? = nil) {
        let demand = model.demand
        guard let setup = model.loadSetup(demand), let saturatingFactor = setup.saturatingFactor,
            let thread = model.limits(demand, .server).first(where: { $0.name == LimitUse.threadName })
        else { return nil }
        var study = LoadStudy(setup, expectations: demand.expectations, seed: seed, runCount: 1)
        study.maxRoundTrips = Self.roundTripsPerRun
        study.expectedUtilization = similar?.utilization
        guard let answers = study.answers(), let factor = study.largestFactor()?.value else { return nil }
        threadLoad = thread.ratio
        latency = thread.ratio < 1 ? answers.expected.value / 1e9 : .infinity
        highestTraffic = factor * (demand.reads.value + demand.writes.value)
        utilization = factor / saturatingFactor
        limit = LimitForecast(LimitUse(latency: answers, of: demand), factor: Estimate(exactly: factor), of: demand)
    }
}

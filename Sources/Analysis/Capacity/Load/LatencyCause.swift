import Clients
import ClusterModel
import RedisCluster
import SystemModel

/// The mechanism that requests wait for most at the busiest master, at the quantile of the latency target.
package enum LatencyCause: Sendable, CaseIterable {
    case cpuLimit, fsync, slowCommands, forks
    /// No single mechanism causes half of the latency, so requests mostly wait for each other.
    case queue

    /// Simulates the load without each mechanism in turn. Nil without requests.
    package init?(_ model: CapacityModel, seed: UInt64) {
        guard let setup = model.loadSetup(model.demand) else { return nil }
        func use(of setup: LoadSetup) -> Double {
            var study = LoadStudy(setup, expectations: model.demand.expectations, seed: seed, runCount: 1)
            study.maxRoundTrips = RequestForecast.roundTripsOfShortRun
            return study.use(at: 1)
        }
        var best: (cause: Self, use: Double) = (.queue, use(of: setup) / 2)
        for cause in Self.allCases {
            if let without = cause.removed(from: setup).map(use), without < best.use { best = (cause, without) }
        }
        self = best.cause
    }

    /// Nil if the setup does not have this mechanism.
    private func removed(from setup: LoadSetup) -> LoadSetup? {
        var changed: LoadSetup = setup
        switch self {
        case .cpuLimit where setup.coreLimit != nil: changed.coreLimit = nil
        case .fsync where setup.storage.appendOnly: changed.storage.appendOnly = false
        case .slowCommands where !setup.thread.slowCommands.isEmpty: changed.thread.slowCommands = []
        case .forks where setup.children.perSecond > 0: changed.children = LoadSetup.Children()
        default: return nil
        }
        return changed
    }
}

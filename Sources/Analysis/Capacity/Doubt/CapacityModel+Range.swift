import Clients
import Glibc
import Statistics
package import SystemModel

extension Demand {
    /// Below this many requests a second, a master is nearly idle, and housekeeping takes most of its CPU time.
    package static let idleRate: Double = 15

    /// Whether the requests were seen on running servers, even if they have been scaled since.
    package var isMeasured: Bool {
        server.measuredAt >= Self.idleRate || [.measurement, .history].contains(origin(of: "reads"))
    }

    /// Whether the user has stated the cost of a request.
    package var hasTypedCosts: Bool {
        server.turnTime != nil && [.option, .stated, .statedMeasurement].contains(origin(of: "server.requestTime"))
    }

    /// The same workload on a thread that needs `factor` times as long for everything.
    func withCosts(times factor: Double) -> Demand {
        var changed: Demand = self
        for cost in [\Server.requestTime, \.commandTime, \.byteTime, \.fsyncTime] {
            changed.server[keyPath: cost] *= factor
        }
        changed.server.turnTime = server.turnTime.map { $0 * factor }
        changed.server.connectionTime = server.connectionTime.map { $0 * factor }
        // A command keeps its length, which decides whether it outlasts the node timeout.
        for index in slowCommands.indices { changed.slowCommands[index].share *= factor }
        for index in observed.servers.indices { changed.observed.servers[index].otherCores *= factor }
        return changed
    }
}

/// How far the real speed of the main thread may be from the estimate.
extension CapacityModel {
    /// The factors for costs that were measured at the load in question, and for default costs.
    private static let leastUncertainty: Double = 1.3
    private static let defaultUncertainty: Double = 2
    static let mostUncertainty: Double = 4
    /// The further factor if the turns of the event loop were not counted.
    private static let uncountedTurns: Double = 1.1

    package var hasMeasuredThread: Bool { demand.provenance.contains { $0.path == "server.turnTime" && !$0.isGuess } }

    /// The measured load of the busiest master as a multiple of its load in this workload; nil if there is none.
    package var measuredFactor: Double? {
        let requests: Double =
            profile.shards.map { $0.reads(of: demand) * masterPart + $0.writes(of: demand) }.max() ?? 0
        return demand.isMeasured && demand.server.measuredAt > 0 && requests > 0
            ? demand.server.measuredAt / requests : nil
    }

    private var masterPart: Double { model.shape.isReplicated ? 1 - demand.replicaReads : 1 }

    /// The factor by which the thread may be faster or slower at a multiple of this workload.
    package func uncertainty(at factor: Double) -> Double {
        max(usualUncertainty(at: factor), demand.historyUse?.widening ?? 1)
    }

    /// The same unless a history contradicts it. It grows with the distance from the measured load, to 1.7 at ten
    /// times that load, and to 2.3 at fifty times. These widths are calibrated on the trials in docs/accuracy.md.
    func usualUncertainty(at factor: Double) -> Double {
        guard let measuredFactor, !demand.hasTypedCosts else {
            return hasMeasuredThread ? Self.leastUncertainty : Self.defaultUncertainty
        }
        let distance: Double = log(max(1, factor / measuredFactor))
        let widening: Double = exp(0.08 * distance + 0.016 * distance * distance)
        let uncertainty: Double = min(Self.mostUncertainty, Self.leastUncertainty * widening)
        if demand.server.turnTime == nil { return max(Self.defaultUncertainty, uncertainty) }
        return hasMeasuredThread ? uncertainty : uncertainty * Self.uncountedTurns
    }

    /// The range of a limit that is estimated at this multiple of the workload.
    func range(around factor: Double) -> Interval {
        let uncertainty: Double = uncertainty(at: factor)
        return Interval(low: factor / uncertainty, high: factor * uncertainty * uncorrectedSlowdown)
    }

    /// The costs in imports that predate `measuredAt` include the cold caches of a quiet server.
    private var uncorrectedSlowdown: Double {
        guard demand.server.measuredAt > 0, demand.source(of: "server.measuredAt") == nil,
            demand.origin(of: "server.requestTime") == .measurement
        else { return 1 }
        return EventLoopCosts.commandSlowdown(afterIdle: 1 / demand.server.measuredAt)
    }

    /// The same cluster under another workload.
    package func replacingDemand(by other: Demand, placesPods: Bool = true) -> CapacityModel {
        var changed: SystemModel = model
        changed.workload?.demand = other
        return CapacityModel(
            changed, directives: directives, volumeBytes: volumeBytes.map { Int($0) }, demand: other,
            placesPods: placesPods)
    }

    /// Whether the threads and the workers' cores keep up with a workload even at the low end of their speed.
    package func holdsAtPessimisticEnd(_ amounts: Demand) -> Bool {
        guard demand.requests > 0 else { return true }
        let slower: Demand = demand.withCosts(times: uncertainty(at: amounts.requests / demand.requests))
        return replacingDemand(by: slower).limits(amounts).worstViolation == nil
    }
}

import Clients
import Glibc
import Statistics
package import SystemModel

extension Demand {
    /// The weight, 0 ... 1, of costs that were measured at this rate, against those that were known before.
    ///
    /// - Parameter even: the rate at which both weigh the same.
    package static func weightOfCosts(measuredAt rate: Double, even: Double = idleRate) -> Double {
        rate * rate / (rate * rate + even * even)
    }
}

extension CapacityModel {
    /// A CPU time does not show which work took it. The event loop is taken to be at most this much slower than was
    /// known, and the rest to be in commands, which don't get cheaper under load.
    private static let slowestLoop: Double = 1.5
    /// From this use of a core on, the CPU time hardly rises with the costs, so it only bounds them from below.
    private static let flatUse: Double = 0.9

    /// The costs with which the busiest master takes `cores` for `rate` requests a second.
    package func costs(taking cores: Double, at rate: Double) -> Demand.Server {
        let known: ServerThread = serverThread(connections: demand.connections.value)
        let writes: Double = demand.requests > 0 ? rate * demand.writes.value / demand.requests : 0
        let otherCores: Double = housekeeping + (demand.observed.servers.map(\.otherCores).max() ?? 0)
        let idle: Double = max(0, 1 - cores) * demand.pipelining / rate
        func parts(of factor: Double) -> (scale: Double, added: Double) {
            (min(factor, Self.slowestLoop), max(0, factor - Self.slowestLoop) * Demand.Server().requestTime)
        }
        let found: Double? = Bisection.first(in: 0.01...10_000, within: 1.001) { factor in
            let (scale, added) = parts(of: factor)
            var thread: ServerThread = known
            thread.turnTime *= scale * max(1, EventLoopCosts.turn(afterIdle: idle) / EventLoopCosts.turn)
            thread.requestTime *= scale
            thread.readTime = known.readTime * scale + added
            thread.writeTime = known.writeTime * scale + added
            return otherCores + thread.cores(reads: rate - writes, writes: writes) >= min(1, cores)
        }
        var factor: Double = pow(found ?? 1, Demand.weightOfCosts(measuredAt: rate))
        if cores > Self.flatUse, known.leastCores(reads: rate - writes, writes: writes) < 1 { factor = max(1, factor) }
        let (scale, added) = parts(of: factor)
        var costs: Demand.Server = threadCosts
        costs.requestTime *= scale
        costs.byteTime *= scale
        costs.commandTime = costs.commandTime * scale + added
        costs.turnTime = costs.turnTime.map { $0 * scale }
        costs.connectionTime = costs.connectionTime.map { $0 * scale }
        return costs
    }
}

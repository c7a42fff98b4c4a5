package import Assessment
import ClusterModel
import Glibc
import RedisCluster
package import Statistics
package import SystemModel

/// The trade-off between downtime after a failure and false failovers per month, as functions of
/// `cluster-node-timeout`.
///
/// Each timeout is simulated to give one point of a curve. The recommended timeout is the curve's knee, where reducing
/// either cost starts to raise the other sharply.
package enum TimeoutTradeoff {
    package struct Point: Sendable {
        /// `cluster-node-timeout`, ms.
        package let timeout: Int64
        /// The downtime after the loss of a master.
        package let outage: Durations
        package let falseFailovers: FalseFailovers
    }

    /// A monthly false failover rate below this counts as zero: one in eight years.
    package static let negligible = 0.01
    /// Commonly used timeouts, ms.
    package static let usual: [Int64] = [1, 2, 3, 4, 5, 7, 10, 15, 20, 30].map { $0 * 1000 }
    /// Runs per timeout behind the recommendation.
    private static let runsForDecision = 12

    /// The recommended timeout in ms; nil without failovers, or if the curve has no clear bend.
    package static func best(for model: SystemModel, _ effort: Effort) throws(Interrupted) -> Int64? {
        guard model.shape.isReplicated, model.defect == nil else { return nil }
        var points: [Point] = []
        for timeout in timeouts(of: model) {
            guard let point = point(model, timeout, effort.with(runCount: runsForDecision)) else { throw Interrupted() }
            if point.falseFailovers.canFailOver { points.append(point) }
        }
        let index: Int? = knee(
            points.map { ($0.outage.p50.value, $0.falseFailovers.total.value) },
            now: points.firstIndex { $0.timeout == model.conf.nodeTimeout })
        return index.map { points[$0].timeout }
    }

    /// The `usual` timeouts and the model's current one, in ms and ascending.
    package static func timeouts(of model: SystemModel) -> [Int64] {
        let current = model.conf.nodeTimeout
        return usual.contains(current) ? usual : (usual + [current]).sorted()
    }

    /// Simulates one timeout, given in ms. Nil if interrupted.
    package static func point(_ model: SystemModel, _ timeout: Int64, _ effort: Effort) -> Point? {
        let changed = model.configured { $0.setEverywhere("cluster-node-timeout", to: "\(timeout)") }
        let faults = StandardFaults(changed)
        guard let outcomes = effort.settledOutcomes(changed, faults.unresponsiveMaster),
            let outage = Durations(outcomes.map(\.anySlotOutage)),
            let falseFailovers = FalseFailovers.estimate(changed, effort)
        else { return nil }
        return Point(timeout: timeout, outage: outage, falseFailovers: falseFailovers)
    }

    /// The point farthest below the chord between the first and last points, with downtime and the logarithm of false
    /// failovers both scaled to 0 ... 1 ("kneedle", Satopää et al., 2011). Left of it, a shorter timeout saves little
    /// downtime and adds many false failovers; right of it, the reverse is true. Nil if there is no curve.
    ///
    /// - Parameter currentIndex: the index in `curve` of the model's current timeout. This point is preferred if it is
    ///   almost as far below the chord as the best one.
    package static func knee(_ curve: [(outage: Double, falseFailovers: Double)], now currentIndex: Int? = nil) -> Int?
    {
        let points = curve.map { (x: $0.outage, y: log10(max($0.falseFailovers, negligible))) }
        guard points.count >= 3, points.allSatisfy({ $0.x.isFinite }) else { return nil }
        let lowX = points.map(\.x).min() ?? 0
        let highX = points.map(\.x).max() ?? 0
        let lowY = points.map(\.y).min() ?? 0
        let highY = points.map(\.y).max() ?? 0
        guard highX > lowX, highY > lowY else { return nil }
        // After scaling, the chord is the line x + y = 1.
        let depths = points.map { 1 - ($0.x - lowX) / (highX - lowX) - ($0.y - lowY) / (highY - lowY) }
        guard let best = depths.indices.max(by: { depths[$0] < depths[$1] }), depths[best] > minimumKneeDepth else {
            return nil
        }
        if let currentIndex, depths[currentIndex] > depths[best] - depthTolerance { return currentIndex }
        return best
    }

    /// Differences in distance from the chord below this are noise, or too small to justify a change.
    private static let depthTolerance: Double = 0.08
    /// A curve that dips no further than this below its chord counts as straight.
    private static let minimumKneeDepth: Double = 0.05
}

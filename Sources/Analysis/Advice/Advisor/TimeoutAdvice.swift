import Assessment
import RedisCluster
import Statistics
import Survival
import SystemModel

/// Proposes another `cluster-node-timeout`: the one that `tradeoff` recommends.
struct TimeoutAdvice {
    private let before: Assessment
    private let reader: ChangeReader?

    init(_ before: Assessment, reader: ChangeReader?) {
        self.before = before
        self.reader = reader
    }

    /// Nil if the timeout should stay as it is.
    func judged() throws(Interrupted) -> JudgedProposal? {
        let model = before.model
        guard SampleSize(model).triesTimeouts, model.shape.isReplicated, model.defect == nil else { return nil }
        let curve = try TimeoutTradeoff.decisive(for: model, before.effort)
        guard let knee = curve.knee, let now = curve.points.first(where: { $0.timeout == model.conf.nodeTimeout }),
            curve.points[knee].timeout != now.timeout
        else { return nil }
        let point = curve.points[knee]
        let proposal = Proposals(before.state, reader: reader).nodeTimeout(point.timeout)
        let measures = [
            Measure(
                name: "outage of a master that hangs, p50", unit: .duration, isBetterWhenSmaller: true,
                before: now.outage.p50, after: point.outage.p50),
            Measure(
                name: "false failovers a month", unit: .amount, isBetterWhenSmaller: true, dependsOn: "disturbances",
                before: now.falseFailovers.total, after: point.falseFailovers.total),
        ]
        return JudgedProposal(proposal: proposal, measures: measures, after: before.assessing(proposal.model))
    }
}

import RedisCluster
package import Survival
import SystemModel

extension Assessment {
    /// Like `judge`, but tries to decide a pod deletion that is undecided only because the version of the Kubernetes
    /// operator is unknown.
    ///
    /// The deletion passes if it stays within the limit at both extremes: with the newest release of the operator, and
    /// without any help from an operator.
    package func judgeForAnyOperator(_ kind: FaultKind, within limit: Double?, maxRuns: Int = .max) throws(Interrupted)
        -> RequirementResult
    {
        let result = try judge(kind, within: limit, maxRuns: maxRuns)
        guard kind == .deletePod, result.verdict.needs == [.clusterOperator], !state.isStrict,
            let unaided = model.withoutOperatorHelp
        else { return result }
        // Vouching for a missing fact tells the verdict to accept the model's assumption about it.
        let vouched = model.evidence.vouched.merging([MissingEvidence.clusterOperator.rawValue: ""]) { existing, _ in
            existing
        }
        func judgeAssumingKnownOperator(_ model: SystemModel) throws(Interrupted) -> RequirementResult {
            try Assessment(ClusterState(model.vouching(for: vouched)), effort).judge(
                kind, within: limit, maxRuns: maxRuns)
        }
        let unaidedResult = try judgeAssumingKnownOperator(unaided)
        guard unaidedResult.verdict.isSurvival, try judgeAssumingKnownOperator(model).verdict.isSurvival else {
            return result
        }
        return unaidedResult
    }
}

extension SystemModel {
    /// The cluster without the operator's repairs, and without any failover before a pod stops.
    ///
    /// Nil if a deleted pod loses its files, if the input names an operator release whose behaviour is not modelled, or
    /// if some server's own settings still make it fail over at shutdown.
    fileprivate var withoutOperatorHelp: SystemModel? {
        guard var pods = kubernetes, pods.resource?.release.tag == nil,
            pods.files.allSatisfy({ $0.identity == .volume && $0.dataset == .volume })
        else { return nil }
        pods.clusterOperator = nil
        for set in pods.stops.indices { pods.stops[set].hook = [] }
        var model = self
        model.deployment = .kubernetes(pods)
        model.conf.failoverAtShutdown = false
        return (0..<shape.nodes).contains { model.conf(of: $0).failoverAtShutdown } ? nil : model
    }
}

import RedisCluster
package import Survival
import SystemModel

extension Assessment {
    /// Like `judge`, but the deletion of a pod also passes without the operator's version if it stays within the limit
    /// both with the newest release and without any help from an operator.
    package func judgeForAnyOperator(_ kind: FaultKind, within limit: Double?, maxRuns: Int = .max) throws(Interrupted)
        -> RequirementResult
    {
        let result = try judge(kind, within: limit, maxRuns: maxRuns)
        guard kind == .deletePod, result.verdict.needs == [.clusterOperator], !state.isStrict,
            let unaided = model.withoutOperatorHelp
        else { return result }
        let vouched = model.evidence.vouched.merging([MissingEvidence.clusterOperator.rawValue: ""]) { own, _ in own }
        func trying(_ model: SystemModel) throws(Interrupted) -> RequirementResult {
            try Assessment(ClusterState(model.vouching(for: vouched)), effort).judge(
                kind, within: limit, maxRuns: maxRuns)
        }
        let slowest = try trying(unaided)
        guard slowest.verdict.isSurvival, try trying(model).verdict.isSurvival else { return result }
        return slowest
    }
}

extension SystemModel {
    /// The cluster without handovers and repairs. Nil if a deleted pod loses its files, or if the input names a release
    /// whose source was not read.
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

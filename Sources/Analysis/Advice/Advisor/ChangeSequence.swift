import Assessment
import Kubernetes
import RedisCluster
import Survival
package import SystemModel

/// Changes that are applied one after another; none for the cluster as it is.
package struct ChangeSequence {
    package let proposals: [Proposal]
    private let original: SystemModel

    package init(unchanged model: SystemModel) { (proposals, original) = ([], model) }

    private init(_ proposals: [Proposal], to original: SystemModel) {
        (self.proposals, self.original) = (proposals, original)
    }

    /// Each advised change alone, and the first two, three or more steps of the plan.
    package static func all(of plan: AdvicePlan, for model: SystemModel) -> [ChangeSequence] {
        let single = plan.proposals.filter { $0.isAdvised && (!$0.isDriftFix || $0.step == 1) }.map { [$0.proposal] }
        let stacked = plan.steps.indices.dropFirst().map { plan.steps[...$0].map(\.proposal) }
        // A change with another baseline is advice for a new cluster.
        return (single + stacked).filter { $0.allSatisfy { $0.insteadOf == nil } }.map { ChangeSequence($0, to: model) }
    }

    /// The cluster after the last change.
    package var model: SystemModel { proposals.last?.model ?? original }

    /// The workers, then the servers, then the number of changes. Compare it lexicographically.
    package var size: [Int] {
        let workers =
            switch model.deployment {
            case .kubernetes(let deployment): deployment.objects.nodes.count
            case .processes(let deployment): deployment.hosts.count
            }
        return [workers, model.shape.nodes, proposals.count]
    }

    /// The same changes, with this node timeout in ms as the last one, in place of any other.
    package func with(nodeTimeout: Int64) -> ChangeSequence {
        let before = model.configured { $0.setEverywhere("cluster-node-timeout", to: "\(original.conf.nodeTimeout)") }
        let last = Proposals(ClusterState(before)).nodeTimeout(nodeTimeout)
        return ChangeSequence(proposals.filter { $0.kind != .nodeTimeout } + [last], to: original)
    }
}

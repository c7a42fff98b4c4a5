import InputFields
import Kubernetes
import SystemModel
import Wording

extension ServerSet {
    var crossedShards: [Finding] {
        guard index == 0, case let replicas = model.crossedReplicas, !replicas.isEmpty else { return [] }
        let names = Phrase.list(replicas.prefix(4).map(deployment.roster.name(of:)))
        return [
            Finding(
                .crossedShards, .problem, object,
                "replicas follow masters of other shards than their labels name (\(names)): after a failover, the "
                    + "operator stops its rollouts and its repairs",
                advice:
                    "run CLUSTER REPLICATE on each, with the master that has the same \(ManagedResource.shardLabel)",
                isFundamental: true)
        ]
    }
}

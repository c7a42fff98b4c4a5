import InputFields
import Kubernetes
import SystemModel
import Wording

extension ServerSet {
    /// An operator labels each pod with its shard, and relies on replicas following the master with the same label.
    var crossedShards: [Finding] {
        guard reportsClusterFindings else { return [] }
        let replicas = model.crossedReplicas
        guard !replicas.isEmpty else { return [] }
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

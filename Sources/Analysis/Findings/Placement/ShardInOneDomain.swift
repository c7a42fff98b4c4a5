import InputFields
import Kubernetes
import SystemModel

extension SameKindDomains {
    /// Reported if a zone is more likely than a worker to hold a whole shard.
    var shardInOneDomain: [Finding] {
        guard odds.shape.isReplicated else { return [] }
        let chance = odds.sharesDomain(name)
        let kind = domains[0].kind
        guard chance > odds.sharesDomain({ $0 }) + 1e-9 else { return [] }
        let pair = odds.exampleOfShard(in: name).map { " (such as \(odds.shard($0)))" } ?? ""
        let sets = odds.roster.sets.count
        return [
            Finding(
                .shardInOneDomain, .problem, "cluster",
                "a master can share a \(kind) with \(odds.replicas)\(pair): \(odds.likelihood(chance)) at least one "
                    + "does, and its slots are lost with that \(kind)",
                advice: sets >= odds.shape.masters && sets > 2
                    ? "add required anti-affinity on \(domains[0].key) between the pods of each shard"
                    : "once the pods are placed, assign replicas to masters in other \(kind)s (rehearse advise prints "
                        + "the commands)"
            )
        ]
    }
}

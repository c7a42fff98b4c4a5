import InputFields
import Survival
import SystemModel

extension ClusterState {
    /// Shards whose servers are all on one host, or in one zone or rack.
    var shardOnOneHost: [Finding] {
        guard workers.count > 1 else { return [] }
        let situation = situations.likeliest
        let faultDomains =
            workers.map { (object: "host/\($0)", hosts: [$0]) }
            + domains.map { (object: "\($0.kind)/\($0.name)", hosts: $0.workers) }
        return situation.shards.compactMap { shard in
            // The hosts of the shard's servers. A server that can't take over has none.
            let copies = shard.compactMap { situation.workers[$0] }
            // A master without a replica that can take over has its own finding.
            guard copies.count > 1, let domain = faultDomains.first(where: { copies.allSatisfy($0.hosts.contains) })
            else {
                return nil
            }
            let qualifier = copies.count == shard.count ? "" : " that can take over"
            return Finding(
                .shardOnOneHost, .problem, domain.object,
                "it holds master \(shard[0]) and all its replicas\(qualifier): their slots are lost with it",
                advice: "move a replica to another \(domain.hosts.count > 1 ? "zone" : "host")")
        }
    }
}

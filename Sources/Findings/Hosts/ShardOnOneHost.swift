import ModelFile
import SystemModel

extension HostedCluster {
    var shardOnOneHost: [Finding] {
        guard deployment.hosts.count != 1, shape.isReplicated else { return [] }
        return (0..<shape.masters).compactMap { master in
            let host = deployment.placement[master]
            // A master without replicas has its own finding.
            guard shape.hasReplicas(master), shape.replicas(of: master).allSatisfy({ deployment.placement[$0] == host })
            else { return nil }
            return Finding(
                .problem, "host/\(deployment.hosts[host])",
                "it holds master \(master) and all its replicas: their slots are lost with it",
                advice: "move a replica to another host")
        }
    }
}

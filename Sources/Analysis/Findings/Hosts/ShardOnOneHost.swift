import ModelFile
import SystemModel

extension HostedCluster {
    var shardOnOneHost: [Finding] {
        guard deployment.hosts.count != 1, shape.isReplicated else { return [] }
        return (0..<shape.masters).compactMap { master in
            let host = deployment.placement[master]
            let copies = shape.replicas(of: master).filter { !unsynced.contains($0) }
            // A master without a replica that can take over has its own finding.
            guard !copies.isEmpty, copies.allSatisfy({ deployment.placement[$0] == host }) else { return nil }
            let which = copies.count == shape.replicas(of: master).count ? "" : " that can take over"
            return Finding(
                .problem, "host/\(deployment.hosts[host])",
                "it holds master \(master) and all its replicas\(which): their slots are lost with it",
                advice: "move a replica to another host")
        }
    }
}

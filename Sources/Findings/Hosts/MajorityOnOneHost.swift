import ModelFile
import SystemModel

extension HostedCluster {
    var majorityOnOneHost: [Finding] {
        guard deployment.hosts.count != 1 else { return [] }
        return deployment.hosts.indices.compactMap { host in
            let held = (0..<shape.masters).filter { deployment.placement[$0] == host }.count
            guard held > 0, shape.masters - held < shape.quorum else { return nil }
            return Finding(
                .problem, "host/\(deployment.hosts[host])",
                "it holds \(held) of \(shape.masters) masters: when it is lost, less than a majority is left and "
                    + "nothing is promoted",
                advice: "spread the masters over at least three hosts")
        }
    }
}

import ModelFile
import SystemModel

extension HostedCluster {
    var majorityOnOneHost: [Finding] {
        guard deployment.hosts.count != 1 else { return [] }
        return deployment.hosts.indices.compactMap { host in
            let held = voters.count { deployment.placement[$0] == host }
            guard held > 0, voters.count - held <= voters.count / 2 else { return nil }
            return Finding(
                .problem, "host/\(deployment.hosts[host])",
                "it holds \(held) of \(voters.count) masters: when it is lost, less than a majority is left and "
                    + "nothing is promoted",
                advice: "spread the masters over at least three hosts")
        }
    }
}

import ModelFile
import SystemModel

extension HostedCluster {
    /// With a single host, the other findings about hosts are skipped.
    var everythingOnOneHost: [Finding] {
        guard deployment.hosts.count == 1 else { return [] }
        return [
            Finding(
                .note, "host/\(deployment.hosts[0])",
                "all processes run on this host: losing it takes down the whole cluster",
                advice: "use several hosts if machines can fail")
        ]
    }
}

import ModelFile
import SystemModel

extension HostedCluster {
    /// Then nothing else is to be said of hosts.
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

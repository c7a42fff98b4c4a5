import InputFields
import Survival

extension ClusterState {
    /// With a single host, the other findings about hosts are skipped.
    var everythingOnOneHost: [Finding] {
        guard workers.count == 1 else { return [] }
        return [
            Finding(
                .everythingOnOneHost, .note, "host/\(workers[0])",
                "all servers run on this host: losing it takes down the whole cluster",
                advice: "use several hosts to survive a host failure")
        ]
    }
}

import InputFields
import RedisCluster

extension ConfiguredCluster {
    /// Even if no AOF waits for NFS, saves of nodes.conf do.
    var identityOnNFS: [Finding] {
        guard isOnNFS, !conf.appendOnly || conf.appendFsync == .no else { return [] }
        return [
            Finding(
                .identityOnNFS, .note, "redis.conf",
                "nodes.conf is on NFS: every failover waits while the main thread saves it",
                advice: "keep NFS latency far below the node timeout")
        ]
    }
}

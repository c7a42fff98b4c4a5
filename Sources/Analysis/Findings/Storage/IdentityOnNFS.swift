import ModelFile
import RedisCluster

extension ConfiguredCluster {
    /// Even if no AOF waits for NFS, saves of nodes.conf do.
    var identityOnNFS: [Finding] {
        guard isOnNFS, !conf.appendOnly || conf.appendFsync == .no else { return [] }
        return [
            Finding(
                .note, "redis.conf", "nodes.conf is on NFS: every failover waits for its saves on the main thread",
                advice: "keep round trips far below the node timeout")
        ]
    }
}

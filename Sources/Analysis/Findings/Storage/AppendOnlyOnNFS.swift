import InputFields
import RedisCluster

extension ConfiguredCluster {
    var appendOnlyOnNFS: [Finding] {
        guard isOnNFS, conf.appendOnly, conf.appendFsync == .everysec else { return [] }
        return [
            Finding(
                .appendOnlyOnNFS, .warning, "redis.conf",
                "appendonly on NFS: if an fsync hangs, the next write freezes the whole server after about 2 s, and "
                    + "it does not respond until the storage is back",
                advice: "keep the AOF on a local disk, or simulate an NFS stall under load")
        ]
    }
}

import InputFields
import RedisCluster

extension ConfiguredCluster {
    var everyWriteWaitsForNFS: [Finding] {
        guard isOnNFS, conf.appendOnly, conf.appendFsync == .always else { return [] }
        return [
            Finding(
                .everyWriteWaitsForNFS, .problem, "redis.conf",
                "appendfsync always on NFS: every write waits for a round trip and a commit on the main thread",
                advice: "use appendfsync everysec, or a local disk")
        ]
    }
}

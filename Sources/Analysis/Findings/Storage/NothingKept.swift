import InputFields
import RedisCluster

extension ConfiguredCluster {
    var nothingKept: [Finding] {
        guard !conf.appendOnly && !conf.savePoints else { return [] }
        return [
            Finding(
                .nothingKept, .warning, "redis.conf",
                "nothing is persisted: a master that restarts before it is failed over comes back empty, and its "
                    + "replicas lose their data too",
                advice: "set appendonly yes, or configure save points")
        ]
    }
}

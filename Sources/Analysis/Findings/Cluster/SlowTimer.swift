import InputFields
import RedisCluster

extension ConfiguredCluster {
    var slowTimer: [Finding] {
        guard conf.hz < 10 else { return [] }
        return [
            Finding(
                .slowTimer, .warning, "redis.conf",
                "hz \(conf.hz) runs the cluster's timer every \(1000 / max(conf.hz, 1)) ms instead of every 100 ms",
                advice: "leave hz at 10")
        ]
    }
}

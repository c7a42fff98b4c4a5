import InputFields
import RedisCluster
import SystemModel

extension ConfiguredCluster {
    var fullCoverage: [Finding] {
        guard conf.requireFullCoverage, shape.masters > 1 else { return [] }
        return [
            Finding(
                .fullCoverage, .note, "redis.conf",
                "cluster-require-full-coverage yes\(origin("cluster-require-full-coverage")): while one shard has no "
                    + "master, every server refuses commands on keys",
                advice: "set it to no if the other shards should keep serving", isCommon: true)
        ]
    }
}

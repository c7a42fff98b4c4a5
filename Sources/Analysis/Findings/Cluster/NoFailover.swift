import InputFields
import RedisCluster

extension ConfiguredCluster {
    var noFailover: [Finding] {
        guard conf.replicaNoFailover, mastersWithoutReplicas == 0 else { return [] }
        return [
            Finding(
                .noFailover, .problem, "redis.conf",
                "cluster-replica-no-failover yes: no replica ever starts a failover by itself",
                advice: "set it to no, unless failovers are done by hand")
        ]
    }
}

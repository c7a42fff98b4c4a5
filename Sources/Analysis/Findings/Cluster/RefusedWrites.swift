import InputFields
import RedisCluster
import SystemModel

extension ConfiguredCluster {
    /// How many replicas a master needs to accept writes; 0 if it needs none.
    var replicasForWrites: Int { conf.minReplicasMaxLagSeconds > 0 ? conf.minReplicasToWrite : 0 }

    var refusedWrites: [Finding] {
        guard replicasForWrites > shape.replicasPerMaster else { return [] }
        return [
            Finding(
                .refusedWrites, .problem, "redis.conf",
                "min-replicas-to-write \(replicasForWrites) with \(shape.replicasPerMaster) replicas per master: every "
                    + "write is refused",
                advice: "set it to \(shape.replicasPerMaster) or less")
        ]
    }
}

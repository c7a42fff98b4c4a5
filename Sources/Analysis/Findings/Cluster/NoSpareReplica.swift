import InputFields
import SystemModel

extension ConfiguredCluster {
    var noSpareReplica: [Finding] {
        guard replicasForWrites > 0, replicasForWrites == shape.replicasPerMaster else { return [] }
        return [
            Finding(
                .noSpareReplica, .warning, "redis.conf",
                "min-replicas-to-write \(replicasForWrites) leaves no replica to spare: after a failover the new "
                    + "master refuses writes until the old one is back and in sync",
                advice: "add replicas, or accept the refused writes")
        ]
    }
}

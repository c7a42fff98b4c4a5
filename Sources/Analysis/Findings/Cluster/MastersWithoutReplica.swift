import InputFields
import SystemModel

extension ConfiguredCluster {
    var mastersWithoutReplica: [Finding] {
        let alone = mastersWithoutReplicas
        guard alone > 0 else { return [] }
        let whose = alone == shape.masters ? "no master has a replica" : "\(alone) of the masters have no replica"
        return [
            Finding(
                .mastersWithoutReplica, .problem, "cluster",
                "\(whose): if such a master is lost, its slots are down until it returns",
                advice: "give each master a replica")
        ]
    }
}

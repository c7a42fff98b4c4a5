import InputFields
import SystemModel

extension ConfiguredCluster {
    var mastersWithoutReplica: [Finding] {
        let count = mastersWithoutReplicas
        guard count > 0 else { return [] }
        let subject = count == shape.masters ? "no master has a replica" : "\(count) of the masters have no replica"
        return [
            Finding(
                .mastersWithoutReplica, .problem, "cluster",
                "\(subject): if such a master is lost, its slots are down until it returns",
                advice: "give each master a replica")
        ]
    }
}

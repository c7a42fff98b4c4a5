package import SystemModel

extension ClusterShape {
    /// The description used in reports: "3 masters with 1 replica each".
    package var displayName: String {
        func counted(_ count: Int, _ noun: String) -> String { count == 1 ? "1 \(noun)" : "\(count) \(noun)s" }
        let masterText = counted(masters, "master")
        let replicas = nodes - masters
        guard replicas == masters * replicasPerMaster else { return "\(masterText) with \(replicas) replicas in total" }
        return "\(masterText) with \(counted(replicasPerMaster, "replica")) each"
    }
}

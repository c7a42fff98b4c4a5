package import SystemModel

extension ClusterShape {
    /// The description used in reports: "3 masters with 1 replica each".
    package var displayName: String {
        let leading = "\(masters) master\(masters == 1 ? "" : "s")"
        let following = nodes - masters
        guard following == masters * replicasPerMaster else { return "\(leading) with \(following) replicas in total" }
        return "\(leading) with \(replicasPerMaster) replica\(replicasPerMaster == 1 ? "" : "s") each"
    }
}

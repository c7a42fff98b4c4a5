import Kubernetes
package import SystemModel

/// Facts about the settings of an environment, by their paths.
package enum SettingPath {
    package static let busyNeighbours: String = "process.busyNeighbours"

    /// Whether anything in the model depends on a setting of the environment.
    package static func isRelevant(_ path: String, _ model: SystemModel) -> Bool {
        switch model.deployment {
        case .processes(let deployment):
            let ofSeveralHosts = ["network.staleNeighbour", "network.unreachableAfter", "disturbances.networkLoss"]
            let podSettings = ["network.backend", SettingPath.busyNeighbours]
            if path.hasPrefix("kubernetesTimings.") || podSettings.contains(path) { return false }
            if deployment.hosts.count == 1, ofSeveralHosts.contains(where: path.hasPrefix) { return false }
            return appliesToStorage(path, onNFS: deployment.storage == .nfs)
        case .kubernetes(let deployment):
            if path == "kubernetesTimings.diskMove", !deployment.roster.sets.contains(where: deployment.hasDisks) {
                return false
            }
            return appliesToStorage(path, onNFS: deployment.dataOnNFS)
        }
    }

    /// False for settings that apply only to the other kind of storage.
    private static func appliesToStorage(_ path: String, onNFS: Bool) -> Bool {
        let others = onNFS ? ["disk."] : ["nfs.", "disturbances.storageStall"]
        return !others.contains(where: path.hasPrefix)
    }
}

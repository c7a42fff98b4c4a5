import Kubernetes
import PodAnalysis
import SystemModel

extension LoadedModel {
    /// Where the servers of each StatefulSet keep nodes.conf: the directory inside the container, and the volume that
    /// is mounted there (nil for the container's writable layer).
    package var serverDirectories: [(directory: String, volume: String?)] {
        guard case .kubernetes(let deployment) = model.deployment else { return [] }
        return deployment.roster.sets.map { set in
            let data = DataVolume(of: set, in: deployment, model.conf)
            let parts = data.identityPath.split(separator: "/").dropLast()
            return ("/" + parts.joined(separator: "/"), data.volume)
        }
    }
}

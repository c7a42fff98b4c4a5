import InputFields
import Kubernetes
import PodAnalysis
import SystemModel

extension ClusterVolumes {
    /// Reports that all data is on one storage server, and where that server is.
    var oneServerForAll: [Finding] {
        let servers = data.flatMap(\.servers)
        guard deployment.dataOnNFS, let first = servers.first, servers.allSatisfy({ $0 == first }) else { return [] }
        guard let host = deployment.nfsServerNode, let node = objects.nodes.first(where: { $0.name == host }) else {
            return [
                Finding(
                    .oneServerForAll, .note, "nfs/\(first)",
                    "all volumes are on this one server: when it stalls, all pods stall together",
                    advice: "see the events nfs-stall and lose-nfs")
            ]
        }
        let consequence =
            node.isControlPlane
            ? "the control plane node: losing it takes down both the control plane and the storage"
            : "a worker: losing it takes down its pods and the storage of all pods"
        return [
            Finding(
                .nfsServerOnNode, .warning, "nfs/\(first)",
                "the only NFS server for all volumes is node \(host), \(consequence)",
                advice: "move the NFS exports to a dedicated host")
        ]
    }
}

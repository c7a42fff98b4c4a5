package import Kubernetes
package import SystemModel

extension KubernetesDeployment {
    /// The names of the claims that a pod gets from its StatefulSet.
    package func claimNames(of pod: Int) -> [String] {
        roster.set(of: pod).claims(ordinal: roster.seats[pod].ordinal).map(\.name)
    }

    /// The volumes that are bound to the pods' claims and, if some claim has none, the free ones of their class.
    package var volumesOfServers: [PersistentVolume] {
        let claims = Set(roster.seats.indices.flatMap(claimNames))
        let claimedCount = objects.persistentVolumes.count { volume in
            volume.claim?.namespace == roster.namespace && claims.contains(volume.claim?.name ?? "")
        }
        let classes = Set(roster.sets.flatMap(\.volumeClaimTemplates).map { $0.storageClass ?? "" })
        return objects.persistentVolumes.filter { volume in
            guard let claim = volume.claim else {
                return claimedCount < claims.count && classes.contains(volume.storageClass)
            }
            return claim.namespace == roster.namespace && claims.contains(claim.name)
        }
    }
}

extension SystemModel {
    /// The number of pods whose volumes keep them from moving to any other worker.
    package var podsTiedToWorkers: Int {
        guard let deployment = kubernetes else { return 0 }
        let objects = deployment.objects
        let hasLocalVolumes = deployment.volumesOfServers.contains { objects.nodes.contains(where: $0.isLocal) }
        let tiedSets = deployment.roster.sets.filter { set in
            set.volumeClaimTemplates.contains {
                hasLocalVolumes || VolumeBinder.storageClass(of: $0, in: objects)?.reach == .node
            }
        }
        return tiedSets.reduce(0) { $0 + $1.replicas }
    }
}

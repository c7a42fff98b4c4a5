/// A Namespace object: affinity terms select namespaces by these labels.
package struct Namespace: Sendable, Equatable {
    package var name: String
    package var labels: Labels

    package init(name: String, labels: Labels = [:]) {
        self.name = name
        self.labels = labels
    }
}

/// The objects of a cluster that matter here, in the order in which they were given.
package struct ClusterObjects: Sendable, Equatable {
    package var nodes: [KubernetesNode]
    package var pods: [Pod]
    package var statefulSets: [StatefulSet]
    package var services: [Service]
    package var persistentVolumes: [PersistentVolume]
    package var persistentVolumeClaims: [PersistentVolumeClaim]
    package var storageClasses: [StorageClass]
    package var configMaps: [ConfigMap]
    package var podDisruptionBudgets: [PodDisruptionBudget]
    package var otherWorkloads: [OtherWorkload]
    package var namespaces: [Namespace]

    package init(
        nodes: [KubernetesNode] = [], pods: [Pod] = [], statefulSets: [StatefulSet] = [], services: [Service] = [],
        persistentVolumes: [PersistentVolume] = [], persistentVolumeClaims: [PersistentVolumeClaim] = [],
        storageClasses: [StorageClass] = [], configMaps: [ConfigMap] = [],
        podDisruptionBudgets: [PodDisruptionBudget] = [], otherWorkloads: [OtherWorkload] = [],
        namespaces: [Namespace] = []
    ) {
        self.nodes = nodes
        self.pods = pods
        self.statefulSets = statefulSets
        self.services = services
        self.persistentVolumes = persistentVolumes
        self.persistentVolumeClaims = persistentVolumeClaims
        self.storageClasses = storageClasses
        self.configMaps = configMaps
        self.podDisruptionBudgets = podDisruptionBudgets
        self.otherWorkloads = otherWorkloads
        self.namespaces = namespaces
    }
}

/// Lookups that don't copy the objects that they pass over.
extension ClusterObjects {
    func indexOfClaim(_ name: String, in namespace: String) -> Int? {
        persistentVolumeClaims.withUnsafeBufferPointer { claims in
            claims.indices.first { claims[$0].name == name && claims[$0].namespace == namespace }
        }
    }

    func volume(named name: String?) -> PersistentVolume? {
        guard let name else { return nil }
        return persistentVolumes.withUnsafeBufferPointer { volumes in
            volumes.indices.first { volumes[$0].name == name }.map { volumes[$0] }
        }
    }
}

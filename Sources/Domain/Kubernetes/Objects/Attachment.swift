/// Whether a volume is a disk that attaches to one node at a time. A pod that moves to another node waits until the
/// disk is detached from the old node, or for six minutes if that node is unresponsive (attachdetach/reconciler).
package enum Attachment {
    /// Drivers that need no attach step, or whose disks never leave a node (`attachRequired: false`).
    private static let driversWithoutAttach = [
        "", "local", "hostPath", "kubernetes.io/no-provisioner", "kubernetes.io/host-path", "portworxVolume",
        "kubernetes.io/portworx-volume", "pxd.portworx.com", "storageos", "kubernetes.io/storageos", "scaleIO",
        "kubernetes.io/scaleio", "docker.io/hostpath", "k8s.io/minikube-hostpath",
    ]

    /// - Parameters:
    ///   - driver: a CSI driver, a provisioner, or a kind of volume that is built into Kubernetes.
    ///   - parameters: the class's parameters.
    ///   - modes: the access modes. A volume that several nodes may use at once attaches to several.
    package static func isExclusive(driver: String, parameters: Labels = [:], modes: [AccessMode]) -> Bool {
        // Disks of the large clouds are exclusive, whatever the claim asks for.
        if case .zone = VolumeTopology(provisioner: driver) { return true }
        let isShared = modes.contains(.readWriteMany) || modes.contains(.readOnlyMany)
        guard !isShared, !driversWithoutAttach.contains(driver), VolumeTopology(provisioner: driver) != .node else {
            return false
        }
        return StorageKind(driver: driver, parameters: parameters) == .disk
    }

    /// Whether the volumes that a set's pods claim are exclusive. The driver comes from a bound volume, or else the
    /// class.
    package static func isExclusive(toPodsOf set: StatefulSet, in objects: ClusterObjects) -> Bool {
        let claimNames = set.template.spec.claimNames
        let namedClaims = objects.persistentVolumeClaims.filter {
            $0.namespace == set.namespace && claimNames.contains($0.name)
        }
        return (set.volumeClaimTemplates + namedClaims).contains { claim in
            let isTemplate = set.volumeClaimTemplates.contains { $0.name == claim.name }
            let names =
                isTemplate ? (0..<set.replicas).map { set.claimName(template: claim, ordinal: $0) } : [claim.name]
            if let volume = volume(of: names, like: claim, in: objects) {
                return volume.nfs == nil && isExclusive(driver: volume.driver, modes: volume.accessModes)
            }
            guard let storageClass = VolumeBinder.storageClass(of: claim, in: objects) else { return false }
            return isExclusive(
                driver: storageClass.provisioner, parameters: storageClass.parameters, modes: claim.accessModes)
        }
    }

    /// A volume bound to the claims, else an unclaimed one of the same class; nil if none states its driver.
    private static func volume(
        of names: [String], like claim: PersistentVolumeClaim, in objects: ClusterObjects
    ) -> PersistentVolume? {
        let withDriver = objects.persistentVolumes.filter { $0.nfs != nil || !$0.driver.isEmpty }
        let bound = withDriver.first { volume in
            volume.claim.map { $0.namespace == claim.namespace && names.contains($0.name) } ?? false
        }
        let name = VolumeBinder.className(of: claim, in: objects)
        return bound ?? withDriver.first { $0.claim == nil && $0.storageClass == name }
    }
}

/// Whether a volume is a disk that is attached to one node at a time. A pod that comes to another node waits until it
/// is detached from the one before, and for six minutes if that one does not answer (attachdetach/reconciler).
package enum Attachment {
    /// Drivers that need no attach step, or whose disks never leave a node (`attachRequired: false`).
    private static let unattached = [
        "", "local", "hostPath", "kubernetes.io/no-provisioner", "kubernetes.io/host-path", "portworxVolume",
        "kubernetes.io/portworx-volume", "pxd.portworx.com", "storageos", "kubernetes.io/storageos", "scaleIO",
        "kubernetes.io/scaleio",
    ]

    /// - Parameters:
    ///   - driver: a CSI driver, a provisioner, or a kind of volume that is built into Kubernetes.
    ///   - parameters: of the class.
    ///   - modes: what may be done with it from several nodes at once is attached to several.
    package static func isExclusive(driver: String, parameters: Labels = [:], modes: [AccessMode]) -> Bool {
        // Disks of the large clouds, whatever a claim asks for.
        if case .zone = VolumeReach(provisioner: driver) { return true }
        let isShared = modes.contains(.readWriteMany) || modes.contains(.readOnlyMany)
        guard !isShared, !unattached.contains(driver), VolumeReach(provisioner: driver) != .node else { return false }
        return StorageKind(driver: driver, parameters: parameters) == .disk
    }

    /// The same for the volumes that a set's pods claim. A bound volume gives its own driver; for the others the class
    /// does.
    package static func isExclusive(toPodsOf set: StatefulSet, in objects: ClusterObjects) -> Bool {
        let named = set.template.spec.claimNames
        let own = objects.persistentVolumeClaims.filter { $0.namespace == set.namespace && named.contains($0.name) }
        return (set.volumeClaimTemplates + own).contains { claim in
            let isTemplate = set.volumeClaimTemplates.contains { $0.name == claim.name }
            let names =
                isTemplate ? (0..<set.replicas).map { set.claimName(template: claim, ordinal: $0) } : [claim.name]
            if let volume = volume(of: names, like: claim, in: objects) {
                return volume.nfs == nil && isExclusive(driver: volume.driver, modes: volume.accessModes)
            }
            guard let made = VolumeBinder.storageClass(of: claim, in: objects) else { return false }
            return isExclusive(driver: made.provisioner, parameters: made.parameters, modes: claim.accessModes)
        }
    }

    /// A volume bound to the claims, else an unclaimed one of the same class; nil if none states its driver.
    private static func volume(
        of names: [String], like claim: PersistentVolumeClaim, in objects: ClusterObjects
    ) -> PersistentVolume? {
        let known = objects.persistentVolumes.filter { $0.nfs != nil || !$0.driver.isEmpty }
        let bound = known.first { volume in
            volume.claim.map { $0.namespace == claim.namespace && names.contains($0.name) } ?? false
        }
        let name = VolumeBinder.className(of: claim, in: objects)
        return bound ?? known.first { $0.claim == nil && $0.storageClass == name }
    }
}

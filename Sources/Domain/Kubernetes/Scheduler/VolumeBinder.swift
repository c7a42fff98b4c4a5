package import Randomness

/// The persistent volume controller's matching of claims and volumes.
///
/// kubernetes v1.17 pkg/controller/volume/persistentvolume: util/util.go FindMatchingVolume, index.go,
/// pv_controller.go.
package enum VolumeBinder {
    /// The result of binding one claim.
    package enum Binding: Sendable, Equatable {
        /// Bound to this volume, either earlier or just now.
        case bound(volume: String)
        /// The class provisions a volume for the claim.
        case provisioned(volume: String)
        /// It waits for the pod that uses it to be scheduled.
        case waitsForConsumer
        /// Nothing fits; the claim stays Pending.
        case pending
    }

    /// The volumes that the controller may choose for a pending claim, in the objects' order: all of the smallest
    /// capacity that fits, or the one reserved for the claim. Empty if none fits.
    ///
    /// The controller considers volumes with the fewest access modes first, and keeps the first of the smallest. It
    /// iterates in Go map order, so each of the smallest is equally likely here.
    ///
    /// Given a node, returns the volumes that the scheduler may choose for a claim that waited for its pod. The
    /// scheduler considers all volumes together (component-helpers/storage/volume/pv_helpers.go, FindMatchingVolume).
    package static func candidates(
        for claim: PersistentVolumeClaim, in objects: ClusterObjects, on node: KubernetesNode? = nil
    ) -> [PersistentVolume] {
        // A volume is being provisioned for the claim.
        if node != nil, claim.selectedNode != nil { return [] }
        // Most volumes belong to other claims, so that is tested first, without copying them.
        let fitting = objects.persistentVolumes.withUnsafeBufferPointer { volumes in
            volumes.indices.filter { index in
                if let owner = volumes[index].claim?.name, owner != claim.name { return false }
                return volumes[index].volumeMode == claim.volumeMode
                    && volumes[index].capacityBytes >= claim.requestBytes
                    && claim.accessModes.allSatisfy(volumes[index].accessModes.contains)
            }.map { volumes[$0] }
        }
        if fitting.isEmpty { return [] }
        if let requestedName = claim.volumeName {
            return fitting.filter { volume in
                guard volume.name == requestedName else { return false }
                return (volume.claim == nil && isFree(volume)) || isReserved(volume, for: claim)
            }
        }
        var eligible = fitting.filter { isReserved($0, for: claim) || isAvailable($0, to: claim, in: objects) }
        if node == nil {
            let fewestAccessModes = eligible.map(\.accessModes.count).min()
            eligible.removeAll { $0.accessModes.count != fewestAccessModes }
        }
        if let reserved = eligible.first(where: { isReserved($0, for: claim) }) {
            return isMountable(reserved, node) ? [reserved] : []
        }
        let mountable = eligible.filter { isMountable($0, node) }
        let smallest = mountable.map(\.capacityBytes).min()
        return mountable.filter { $0.capacityBytes == smallest }
    }

    /// Binds one claim, choosing at random among equal volumes, and writes the outcome into `objects`.
    package static func bind(
        claim name: String, namespace: String, in objects: inout ClusterObjects, random: inout RandomStream
    ) -> Binding {
        guard let index = objects.indexOfClaim(name, in: namespace) else { return .pending }
        let claim = objects.persistentVolumeClaims[index]
        if claim.phase == .bound, let volume = claim.volumeName { return .bound(volume: volume) }
        if waitsForConsumer(claim, in: objects) { return .waitsForConsumer }
        let candidates = candidates(for: claim, in: objects)
        if !candidates.isEmpty {
            let chosen = candidates[candidates.count == 1 ? 0 : random.below(candidates.count)].name
            join(claim: index, to: chosen, in: &objects)
            return .bound(volume: chosen)
        }
        return provision(claim: index, in: &objects, on: nil)
    }

    /// Binds a claim to a volume of the given name, in both objects.
    ///
    /// - Parameter index: the claim's index in `objects.persistentVolumeClaims`.
    package static func join(claim index: Int, to volume: String, in objects: inout ClusterObjects) {
        guard objects.persistentVolumeClaims.indices.contains(index),
            let volumeIndex = objects.persistentVolumes.firstIndex(where: { $0.name == volume })
        else { return }
        let claim = objects.persistentVolumeClaims[index]
        objects.persistentVolumeClaims[index].volumeName = volume
        objects.persistentVolumeClaims[index].phase = .bound
        objects.persistentVolumes[volumeIndex].phase = .bound
        objects.persistentVolumes[volumeIndex].claim = ClaimReference(
            namespace: claim.namespace, name: claim.name, uid: claim.uid)
    }

    /// Whether the claim's class binds only when a pod that uses it is scheduled.
    package static func waitsForConsumer(_ claim: PersistentVolumeClaim, in objects: ClusterObjects) -> Bool {
        storageClass(of: claim, in: objects)?.bindingMode == .waitForFirstConsumer && claim.volumeName == nil
    }

    /// Whether all of a pod's waiting claims could be bound on `node`. No volume is used twice, and if none is left, a
    /// class must be able to provision one there (volumebinding/binder.go, FindPodVolumes).
    static func canBind(
        _ claims: [PersistentVolumeClaim], on node: KubernetesNode, in objects: ClusterObjects
    ) -> Bool {
        var remaining = objects
        return smallestFirst(claims).allSatisfy { claim in
            if let selected = claim.selectedNode, selected != node.name { return false }
            guard let volume = candidates(for: claim, in: remaining, on: node).first else {
                return storageClass(of: claim, in: objects).map { $0.provisions && $0.allows(node) } ?? false
            }
            remaining.persistentVolumes.removeAll { $0.name == volume.name }
            return true
        }
    }

    /// The order in which the claims of one pod choose their volumes once it has a node (findMatchingVolumes).
    static func smallestFirst(_ claims: [PersistentVolumeClaim]) -> [PersistentVolumeClaim] {
        claims.sorted { $0.requestBytes < $1.requestBytes }
    }

    /// Provisions a volume from the claim's class. If the claim waited for its pod, the volume is for the pod's node.
    static func provision(
        claim index: Int, in objects: inout ClusterObjects, on node: KubernetesNode?
    ) -> Binding {
        let claim = objects.persistentVolumeClaims[index]
        // The manifests have no volumes if the user may not list them, but the claim still names its volume.
        if let volumeName = claim.volumeName, objects.persistentVolumes.isEmpty {
            objects.persistentVolumeClaims[index].phase = .bound
            return .bound(volume: volumeName)
        }
        guard claim.volumeName == nil, let storage = storageClass(of: claim, in: objects), storage.provisions else {
            return .pending
        }
        let name = "pvc-\(claim.uid ?? "\(claim.namespace)-\(claim.name)")"
        let targetNode =
            node ?? storage.reach.provisioningNode(of: claim.name, among: objects.nodes.filter(storage.allows))
        objects.persistentVolumes.append(
            PersistentVolume(
                name: name, capacityBytes: claim.requestBytes, accessModes: claim.accessModes,
                storageClass: storage.name,
                volumeMode: claim.volumeMode, reclaimPolicy: .delete,
                nodeAffinity: targetNode.flatMap(storage.reach.affinity)))
        join(claim: index, to: name, in: &objects)
        return .provisioned(volume: name)
    }

    /// The claim's class; a claim that names none takes the default class, if there is one.
    static func className(of claim: PersistentVolumeClaim, in objects: ClusterObjects) -> String {
        claim.storageClass ?? objects.storageClasses.first(where: \.isDefault)?.name ?? ""
    }

    package static func storageClass(of claim: PersistentVolumeClaim, in objects: ClusterObjects) -> StorageClass? {
        let name = className(of: claim, in: objects)
        return objects.storageClasses.first { $0.name == name }
    }

    /// Whether the volume's `claimRef` points to this claim, and not to a deleted claim of the same name.
    private static func isReserved(_ volume: PersistentVolume, for claim: PersistentVolumeClaim) -> Bool {
        guard let reference = volume.claim, reference.name == claim.name, reference.namespace == claim.namespace else {
            return false
        }
        // A claim from a manifest has no UID to compare, so the volume's phase decides: Bound means bound to this
        // claim, and Released means that it belonged to a deleted claim of the same name.
        if volume.phase == .bound, claim.uid == nil { return true }
        return isFree(volume) && (reference.uid == nil || reference.uid == claim.uid)
    }

    private static func isFree(_ volume: PersistentVolume) -> Bool {
        volume.phase == .available || volume.phase == .pending
    }

    /// Whether the volume is unclaimed, and matches the claim's selector and storage class.
    private static func isAvailable(
        _ volume: PersistentVolume, to claim: PersistentVolumeClaim, in objects: ClusterObjects
    ) -> Bool {
        guard volume.phase == .available, volume.claim == nil else { return false }
        if let selector = claim.selector, !selector.matches(volume.labels) { return false }
        return volume.storageClass == className(of: claim, in: objects)
    }

    /// Whether the volume's node affinity admits `node`. True if no node is chosen yet.
    private static func isMountable(_ volume: PersistentVolume, _ node: KubernetesNode?) -> Bool {
        guard let node, let terms = volume.nodeAffinity else { return true }
        return terms.contains { $0.matches(node) }
    }
}

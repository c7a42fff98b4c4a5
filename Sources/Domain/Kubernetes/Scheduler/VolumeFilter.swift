/// The scheduler's filters VolumeBinding and VolumeRestrictions, and the checks before them.
enum VolumeFilter {
    static let unboundReason = "pod has unbound immediate PersistentVolumeClaims"
    static let noVolumeReason = "node(s) didn't find available persistent volumes to bind"

    /// The problem that ends the cycle before any node is checked; nil if there is none.
    ///
    /// Missing or terminating claims end the cycle in both versions. Unbound claims end it only in the current release,
    /// whose VolumeBinding has a PreFilter.
    static func preliminaryProblem(of pod: Pod, in objects: ClusterObjects, version: KubernetesVersion) -> String? {
        for name in pod.spec.claimNames {
            guard let claim = claim(name, of: pod, in: objects) else {
                return "persistentvolumeclaim \"\(name)\" not found"
            }
            if claim.isTerminating { return "persistentvolumeclaim \"\(name)\" is being deleted" }
        }
        guard version == .current, hasUnboundImmediateClaim(pod, in: objects) else { return nil }
        return unboundReason
    }

    /// In v1.17 an unbound claim is a filter error, not a verdict. If any node reaches that filter, the error ends the
    /// cycle and is the event's only message.
    static func abortingProblem(of pod: Pod, version: KubernetesVersion, verdicts: [NodeVerdict]) -> String? {
        guard version == .v117, verdicts.contains(where: { $0.reasons == [unboundReason] }) else { return nil }
        return "error while running \"VolumeBinding\" filter plugin for pod \"\(pod.name)\": \(unboundReason)"
    }

    /// A pod's claims and their volumes, which are looked up once for all nodes.
    struct Claims {
        fileprivate let hasUnboundImmediate: Bool
        fileprivate let boundVolumes: [PersistentVolume]
        fileprivate let unbound: [PersistentVolumeClaim]
        /// The labels of the volumes that the claims name.
        let volumeLabels: [Labels]

        init(of pod: Pod, in objects: ClusterObjects) {
            let claims = pod.spec.claimNames.compactMap { claim($0, of: pod, in: objects) }
            let volumes = claims.map { objects.volume(named: $0.volumeName) }
            unbound = claims.filter { $0.phase != .bound }
            hasUnboundImmediate = unbound.contains { !VolumeBinder.waitsForConsumer($0, in: objects) }
            boundVolumes = zip(claims, volumes).compactMap { $0.phase == .bound ? $1 : nil }
            volumeLabels = volumes.compactMap { $0?.labels }.filter { !$0.isEmpty }
        }
    }

    /// The filter's verdict on one node.
    static func reasons(
        for claims: Claims, on node: KubernetesNode, in objects: ClusterObjects, version: KubernetesVersion
    ) -> [String] {
        if claims.hasUnboundImmediate { return [unboundReason] }
        var reasons: [String] = []
        if claims.boundVolumes.contains(where: { !admits($0, node) }) {
            switch version {
            case .v117: return ["node(s) had volume node affinity conflict"]
            case .current: reasons.append("node(s) didn't match PersistentVolume's node affinity")
            }
        }
        // Claims that are still unbound here wait for their first consumer.
        if !claims.unbound.isEmpty, !VolumeBinder.canBind(claims.unbound, on: node, in: objects) {
            reasons.append(noVolumeReason)
        }
        return reasons
    }

    static let takenReason =
        "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another "
        + "pod"

    /// Whether a placed pod uses a claim of `pod` that only one may use (volumerestrictions/volume_restrictions.go;
    /// v1.17 has no ReadWriteOncePod).
    static func isClaimTaken(of pod: Pod, _ snapshot: ClusterSnapshot) -> Bool {
        let single = pod.spec.claimNames.filter {
            claim($0, of: pod, in: snapshot.objects)?.accessModes.contains(.readWriteOncePod) ?? false
        }
        guard !single.isEmpty else { return false }
        return snapshot.nodes.contains { node in
            node.pods.contains { $0.namespace == pod.namespace && $0.spec.claimNames.contains(where: single.contains) }
        }
    }

    private static func hasUnboundImmediateClaim(_ pod: Pod, in objects: ClusterObjects) -> Bool {
        pod.spec.claimNames.contains { name in
            guard let claim = claim(name, of: pod, in: objects) else { return false }
            return claim.phase != .bound && !VolumeBinder.waitsForConsumer(claim, in: objects)
        }
    }

    static func claim(_ name: String, of pod: Pod, in objects: ClusterObjects) -> PersistentVolumeClaim? {
        objects.indexOfClaim(name, in: pod.namespace).map { objects.persistentVolumeClaims[$0] }
    }

    private static func admits(_ volume: PersistentVolume, _ node: KubernetesNode) -> Bool {
        guard let terms = volume.nodeAffinity else { return true }
        return terms.contains { $0.matches(node) }
    }
}

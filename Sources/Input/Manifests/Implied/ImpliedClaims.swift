package import InputFields
package import Kubernetes

/// The claims of a cluster, including those that templates name but the manifests lack. They must exist, or no pod
/// would run.
package struct ImpliedClaims {
    package private(set) var claims: [PersistentVolumeClaim]

    /// - Parameter command: the command that lists the existing claims.
    package init(_ objects: ClusterObjects, _ roster: PodRoster, shownBy command: String, _ notes: inout Notes) {
        claims = objects.persistentVolumeClaims
        bindNamedVolumes(objects.persistentVolumes)
        rebindClaimsWithoutVolumes(objects)
        let present = claims.filter { $0.namespace == roster.namespace }.map(\.name)
        var known = Set(present)
        let missing = roster.sets.flatMap(\.template.spec.claimNames).filter { known.insert($0).inserted }
        guard let first = missing.first else { return }
        claims += missing.map { name in
            PersistentVolumeClaim(
                namespace: roster.namespace, name: name, requestBytes: 0, accessModes: [.readWriteOnce],
                volumeName: "of-\(name)", phase: .bound)
        }
        let names = missing.prefix(3).joined(separator: ", ") + (missing.count > 3 ? ", ..." : "")
        let claim = missing.count == 1 ? "a claim that is" : "claims that are"
        let them = missing.count == 1 ? "it" : "them"
        notes.findings.append(
            Finding(
                .missingClaims, present.isEmpty ? .note : .warning, "persistentvolumeclaim/\(first)",
                "pods use \(claim) not among the manifests (\(names)): assumed to exist; without \(them) they stay "
                    + "Pending",
                advice: "run \(command)"))
    }

    /// A dump has no PersistentVolumes if its author may not list them. Such claims are reset to Pending if their class
    /// waits for a consumer, so that the simulated scheduler provisions a volume where the pod runs.
    private mutating func rebindClaimsWithoutVolumes(_ objects: ClusterObjects) {
        let names = Set(objects.persistentVolumes.map(\.name))
        for index in claims.indices where claims[index].phase == .bound {
            guard let name = claims[index].volumeName, !names.contains(name) else { continue }
            var unbound = claims[index]
            unbound.volumeName = nil
            unbound.phase = .pending
            if VolumeBinder.waitsForConsumer(unbound, in: objects) { claims[index] = unbound }
        }
    }

    /// A claim that names a volume is bound, even if the volume is not listed (few users may read volumes) or the claim
    /// was saved without its status.
    private mutating func bindNamedVolumes(_ volumes: [PersistentVolume]) {
        let byName = Dictionary(volumes.map { ($0.name, $0) }) { first, _ in first }
        for index in claims.indices where claims[index].phase == .pending {
            guard let name = claims[index].volumeName, !name.isEmpty else { continue }
            let volume = byName[name]
            if volume == nil || volume?.phase == .bound && volume?.claim == nil { claims[index].phase = .bound }
        }
    }
}

import Kubernetes

/// The claims of a cluster, with those that templates name and the manifests don't hold: somebody has made them, or no
/// pod would run.
struct ImpliedClaims {
    private(set) var claims: [PersistentVolumeClaim]

    /// - Parameter command: prints the claims that are there.
    init(_ objects: ClusterObjects, _ roster: PodRoster, shownBy command: String, _ notes: inout Notes) {
        claims = objects.persistentVolumeClaims
        bindNamedVolumes(objects.persistentVolumes)
        bindAnewWhereVolumesAreMissing(objects)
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
        let (claim, them) = missing.count == 1 ? ("a claim that is", "it") : ("claims that are", "them")
        notes.findings.append(
            Finding(
                present.isEmpty ? .note : .warning, "persistentvolumeclaim/\(first)",
                "pods name \(claim) not among the manifests (\(names)): assumed to exist; without \(them) they stay "
                    + "Pending",
                advice: "run \(command)"))
    }

    /// Who may not list volumes has none among the manifests. One that was made where its first pod came to can't leave
    /// that place: it is bound again there.
    private mutating func bindAnewWhereVolumesAreMissing(_ objects: ClusterObjects) {
        let names = Set(objects.persistentVolumes.map(\.name))
        for index in claims.indices where claims[index].phase == .bound {
            guard let name = claims[index].volumeName, !names.contains(name) else { continue }
            var unbound = claims[index]
            (unbound.volumeName, unbound.phase) = (nil, .pending)
            if VolumeBinder.waitsForConsumer(unbound, in: objects) { claims[index] = unbound }
        }
    }

    /// A claim names its volume where it has it. Few may read volumes, and a claim without its status, as files that
    /// are kept have it, has one all the same.
    private mutating func bindNamedVolumes(_ volumes: [PersistentVolume]) {
        let byName = Dictionary(volumes.map { ($0.name, $0) }) { first, _ in first }
        for index in claims.indices where claims[index].phase == .pending {
            guard let name = claims[index].volumeName, !name.isEmpty else { continue }
            let volume = byName[name]
            if volume == nil || volume?.phase == .bound && volume?.claim == nil { claims[index].phase = .bound }
        }
    }
}

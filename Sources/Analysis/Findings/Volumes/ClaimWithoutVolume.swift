import InputFields
import Kubernetes

extension ClusterVolumes {
    /// Claims without a matching volume, checked one by one as the controller would bind them.
    var claimWithoutVolume: [Finding] {
        var boundSoFar = objects
        for (set, template) in sets.flatMap({ set in set.volumeClaimTemplates.map { (set, $0) } }) {
            for ordinal in 0..<set.replicas {
                let name = set.claimName(template: template, ordinal: ordinal)
                let existing = boundSoFar.persistentVolumeClaims.first {
                    $0.name == name && $0.namespace == set.namespace
                }
                var claim = existing ?? template
                claim.name = name
                claim.namespace = set.namespace
                if claim.phase == .bound { continue }
                guard !mayBeProvisioned(claim) else { break }
                if let volume = VolumeBinder.candidates(for: claim, in: boundSoFar).first {
                    bind(volume.name, for: claim, in: &boundSoFar)
                } else {
                    return [refusal(of: claim)]
                }
            }
        }
        return []
    }

    private func bind(_ volume: String, for claim: PersistentVolumeClaim, in objects: inout ClusterObjects) {
        guard let index = objects.persistentVolumes.firstIndex(where: { $0.name == volume }) else { return }
        objects.persistentVolumes[index].phase = .bound
        objects.persistentVolumes[index].claim = ClaimReference(
            namespace: claim.namespace, name: claim.name, uid: "bound")
    }

    /// True if a StorageClass provisions the volume.
    private func mayBeProvisioned(_ claim: PersistentVolumeClaim) -> Bool {
        VolumeBinder.storageClass(of: claim, in: objects)?.provisions ?? false
    }

    private func refusal(of claim: PersistentVolumeClaim) -> Finding {
        let volumes = objects.persistentVolumes
        let className = claim.storageClass ?? ""
        let ofSameClass = volumes.filter { $0.storageClass == className }
        let withAccessModes = ofSameClass.filter { volume in claim.accessModes.allSatisfy(volume.accessModes.contains) }
        let reason: String
        if volumes.isEmpty {
            reason = "there is no PersistentVolume"
        } else if ofSameClass.isEmpty {
            reason = "no volume has its class (\(className.isEmpty ? "none" : className))"
        } else if withAccessModes.isEmpty {
            reason = "no volume has its access modes (\(claim.accessModes.map(\.rawValue).joined(separator: ", ")))"
        } else if let largest = withAccessModes.map(\.capacityBytes).max(), largest < claim.requestBytes {
            reason = "it requests \(claim.requestBytes) bytes and the largest volume has \(largest)"
        } else {
            reason = "\(ofSameClass.count) volumes are too few, or are already bound"
        }
        return Finding(
            .claimWithoutVolume, .problem, "persistentvolumeclaim/\(claim.name)",
            "it matches no PersistentVolume: \(reason)",
            advice: "add a matching volume, or change the claim's size or storageClassName")
    }
}

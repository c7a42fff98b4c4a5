/// One of the ways in which the pending claims of a pod can be bound: the resulting objects, and their probability.
///
/// Volumes that differ in nothing but their names lead to the same placements, so they share a branch.
struct VolumeBranches {
    var objects: ClusterObjects
    var probability = 1.0
    /// The exact probability; nil if it overflows 64 bits.
    var fraction: Fraction? = .one

    /// Binds the immediate claims if `node` is nil, else the claims that waited for the pod's node. Never empty.
    static func binding(_ pod: Pod, in objects: ClusterObjects, on node: KubernetesNode?) -> [VolumeBranches] {
        var branches = [VolumeBranches(objects: objects)]
        let claims = pod.spec.claimNames.compactMap { VolumeFilter.claim($0, of: pod, in: objects) }
        if claims.allSatisfy({ $0.phase == .bound }) { return branches }
        for claim in node == nil ? claims : VolumeBinder.smallestFirst(claims) {
            branches = branches.flatMap { branch in branch.binding(claim.name, namespace: pod.namespace, on: node) }
        }
        return branches
    }

    private func binding(_ name: String, namespace: String, on node: KubernetesNode?) -> [VolumeBranches] {
        guard let index = objects.indexOfClaim(name, in: namespace) else { return [self] }
        let claim = objects.persistentVolumeClaims[index]
        let waits = VolumeBinder.waitsForConsumer(claim, in: objects)
        let isDue = node == nil ? !waits : waits
        guard claim.phase != .bound, isDue else { return [self] }
        let candidates = VolumeBinder.candidates(for: claim, in: objects, on: node)
        guard !candidates.isEmpty else {
            var branch = self
            _ = VolumeBinder.provision(claim: index, in: &branch.objects, on: node)
            return [branch]
        }
        var groups: [(kind: PersistentVolume, firstName: String, count: Int)] = []
        for candidate in candidates {
            let kind = candidate.anonymous
            if let known = groups.firstIndex(where: { $0.kind == kind }) {
                groups[known].count += 1
            } else {
                groups.append((kind: kind, firstName: candidate.name, count: 1))
            }
        }
        return groups.map { group in
            var branch = self
            VolumeBinder.join(claim: index, to: group.firstName, in: &branch.objects)
            branch.probability *= Double(group.count) / Double(candidates.count)
            branch.fraction = Fraction(group.count, candidates.count).flatMap { branch.fraction?.times($0) }
            return branch
        }
    }
}

extension PersistentVolume {
    /// A copy without the fields that distinguish otherwise equal volumes.
    fileprivate var anonymous: PersistentVolume {
        var volume = self
        volume.name = ""
        volume.nfs = nil
        return volume
    }
}

/// The stable name, host name and claims that a StatefulSet gives each of its pods (stateful_set_utils.go).
extension StatefulSet {
    /// The pod's name.
    ///
    /// A Deployment's pods get a new name each time, so the model uses the Deployment's own, stable name.
    package func podName(ordinal: Int) -> String {
        controller == .deployment && replicas <= 1 ? name : "\(name)-\(firstNumber + ordinal)"
    }

    /// The ordinal of a pod of this set; nil if the name does not belong to it.
    package func ordinal(ofPod podName: String) -> Int? {
        if controller == .deployment, replicas <= 1 { return isPodOfDeployment(podName) ? 0 : nil }
        guard podName.hasPrefix(name + "-"), let number = Int(podName.dropFirst(name.count + 1)),
            number >= firstNumber, podName == self.podName(ordinal: number - firstNumber)
        else { return nil }
        return number - firstNumber
    }

    /// Matches `NAME-HASH-RANDOM`. Both suffixes use the vowel-free alphabet of apimachinery/pkg/util/rand.
    private func isPodOfDeployment(_ podName: String) -> Bool {
        if podName == name { return true }
        let parts = podName.dropFirst(name.count).split(separator: "-", omittingEmptySubsequences: false)
        guard podName.hasPrefix(name), parts.count == 3, parts[0].isEmpty else { return false }
        let hash = parts[1]
        let random = parts[2]
        guard (6...10).contains(hash.count), random.count == 5 else { return false }
        return [hash, random].joined().allSatisfy { "bcdfghjklmnpqrstvwxz2456789".contains($0) }
    }

    package func claimName(template: PersistentVolumeClaim, ordinal: Int) -> String {
        "\(template.name)-\(podName(ordinal: ordinal))"
    }

    /// The claims of one pod. The controller creates those that are missing and never deletes one by itself.
    package func claims(ordinal: Int) -> [PersistentVolumeClaim] {
        volumeClaimTemplates.map { template in
            var claim = template
            claim.namespace = namespace
            claim.name = claimName(template: template, ordinal: ordinal)
            claim.labels = claim.labels.merging(selector.matchLabels)
            claim.phase = .pending
            return claim
        }
    }

    /// The pod that the controller creates for an ordinal, at a revision named by its hash
    /// (`controller-revision-hash`).
    ///
    /// A volume of the template that has a claim template's name is replaced by that claim.
    package func pod(ordinal: Int, revision: String = "", version: KubernetesVersion = .current) -> Pod {
        let podName = podName(ordinal: ordinal)
        guard controller == .statefulSet else {
            return Pod(
                namespace: namespace, name: podName, labels: template.labels,
                owners: [OwnerReference(kind: "ReplicaSet", name: name, uid: uid)], spec: template.spec)
        }
        var labels = template.labels
        labels["statefulset.kubernetes.io/pod-name"] = podName
        if !revision.isEmpty { labels["controller-revision-hash"] = revision }
        // The index label came with 1.28.
        if version == .current { labels["apps.kubernetes.io/pod-index"] = String(firstNumber + ordinal) }
        var spec = template.spec
        spec.hostname = podName
        spec.subdomain = serviceName
        let claimed = volumeClaimTemplates.map { template in
            PodVolume(name: template.name, source: .claim(claimName(template: template, ordinal: ordinal)))
        }
        spec.volumes = claimed + spec.volumes.filter { volume in !claimed.contains { $0.name == volume.name } }
        return Pod(
            namespace: namespace, name: podName, labels: labels,
            owners: [OwnerReference(kind: "StatefulSet", name: name, uid: uid)], spec: spec)
    }
}

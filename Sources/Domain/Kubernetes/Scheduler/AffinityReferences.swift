/// Resolves affinity terms that refer to namespace labels or their own pod's labels into explicit names and values.
///
/// The current release's interpodaffinity looks up namespaces once a cycle (mergeAffinityTermNamespacesIfNotEmpty); its
/// API server writes a pod's own labels into the selectors when it is created (registry/core/pod/strategy.go,
/// applyMatchLabelKeysAndMismatchLabelKeys). A namespace without an object has only the standard name label.
struct AffinityReferences {
    private var namespaces: [Namespace] = []

    init(objects: ClusterObjects, pod: Pod) {
        let listedNames = objects.namespaces.map(\.name)
        for name in [pod.namespace] + objects.pods.map(\.namespace)
        where !listedNames.contains(name) && !namespaces.contains(where: { $0.name == name }) {
            namespaces.append(Namespace(name: name))
        }
        namespaces += objects.namespaces
        for index in namespaces.indices {
            namespaces[index].labels["kubernetes.io/metadata.name"] = namespaces[index].name
        }
    }

    func resolved(_ pod: Pod) -> Pod {
        guard pod.spec.refersToLabels else { return pod }
        var resolved = pod
        resolve(&resolved.spec.affinity.pod, of: pod.labels)
        resolve(&resolved.spec.affinity.podAnti, of: pod.labels)
        return resolved
    }

    private func resolve(_ affinity: inout PodAffinity, of labels: Labels) {
        for index in affinity.required.indices { resolve(&affinity.required[index], of: labels) }
        for index in affinity.preferred.indices { resolve(&affinity.preferred[index].term, of: labels) }
    }

    private func resolve(_ term: inout PodAffinityTerm, of labels: Labels) {
        func requirements(_ keys: [String], _ operator: LabelRequirement.Operator) -> [LabelRequirement] {
            keys.compactMap { key in
                labels[key].map { LabelRequirement(key: key, operator: `operator`, values: [$0]) }
            }
        }
        term.labelSelector?.matchExpressions +=
            requirements(term.matchLabelKeys, .isIn) + requirements(term.mismatchLabelKeys, .notIn)
        guard let selector = term.namespaceSelector else { return }
        term.namespaceSelector = nil
        term.namespaces += namespaces.filter { selector.matches($0.labels) }.map(\.name)
        // Without any name the term would mean its pod's own namespace.
        if term.namespaces.isEmpty { term.labelSelector = nil }
    }
}

extension PodSpec {
    /// Whether any term of its affinity refers to a namespace's labels, or to the pod's own.
    var refersToLabels: Bool {
        affinity.pod.required.contains(where: \.refersToLabels)
            || affinity.podAnti.required.contains(where: \.refersToLabels)
            || affinity.pod.preferred.contains(where: \.term.refersToLabels)
            || affinity.podAnti.preferred.contains(where: \.term.refersToLabels)
    }

    /// Whether any term selects namespaces by a label other than the name, which requires Namespace objects.
    package var needsNamespaces: Bool {
        podAffinityTerms.compactMap(\.namespaceSelector).contains { selector in
            let keys = selector.matchLabels.entries.map(\.key) + selector.matchExpressions.map(\.key)
            return keys.contains { $0 != "kubernetes.io/metadata.name" }
        }
    }

    private var podAffinityTerms: [PodAffinityTerm] {
        [affinity.pod, affinity.podAnti].flatMap { $0.required + $0.preferred.map(\.term) }
    }
}

extension PodAffinityTerm {
    fileprivate var refersToLabels: Bool {
        namespaceSelector != nil || !matchLabelKeys.isEmpty || !mismatchLabelKeys.isEmpty
    }
}

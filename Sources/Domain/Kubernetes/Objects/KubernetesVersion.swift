/// One of the two rule sets that are simulated: `v117` follows the source of v1.17, and `current` that of v1.34.1.
/// Smaller differences between releases are properties of `KubernetesRelease`.
package enum KubernetesVersion: String, Sendable, CaseIterable {
    case v117 = "1.17"
    case current

    /// The release whose source the rules were read from. It is the default if the input names no release.
    package var release: KubernetesRelease { KubernetesRelease(major: 1, minor: self == .v117 ? 17 : 34) }

    /// Maps any release to the nearer of the two.
    package init?(rawValue: String) {
        if rawValue == "current" {
            self = .current
        } else if let release = KubernetesRelease(rawValue) {
            self = release.rules
        } else {
            return nil
        }
    }
}

/// A release as a node reports it: `v1.29.3`, `v1.30.1+k3s1`, `v1.27.3-gke.100`.
package struct KubernetesRelease: Sendable, Hashable, Comparable, CustomStringConvertible {
    package let major: Int
    package let minor: Int
    /// Nil if unknown. Few rules depend on the patch, so comparisons of releases ignore it.
    package let patch: Int?

    package init(major: Int, minor: Int, patch: Int? = nil) {
        self.major = major
        self.minor = minor
        self.patch = patch
    }

    /// Nil if the text is not a Kubernetes version.
    package init?(_ text: String) {
        let parts = (text.hasPrefix("v") ? text.dropFirst() : text[...])
            .split(separator: ".", maxSplits: 2, omittingEmptySubsequences: false)
        guard parts.count >= 2, let major = Int(parts[0]), let minor = Int(parts[1].prefix { $0.isNumber }),
            (1...9).contains(major), (0...999).contains(minor),
            parts.count == 2 || parts[2].first?.isNumber == true
        else { return nil }
        self.init(major: major, minor: minor, patch: parts.count == 3 ? Int(parts[2].prefix { $0.isNumber }) : nil)
    }

    package static func == (one: Self, other: Self) -> Bool { (one.major, one.minor) == (other.major, other.minor) }

    package func hash(into hasher: inout Hasher) {
        hasher.combine(major)
        hasher.combine(minor)
    }

    package static func < (left: Self, right: Self) -> Bool {
        (left.major, left.minor) < (right.major, right.minor)
    }

    package var description: String { "v\(major).\(minor)" }

    /// The nearer of the two rule sets. 1.18 has the filters, scores and weights of 1.17, and also honours a pod's own
    /// topologySpreadConstraints (algorithmprovider/registry.go). 1.19 weights them as the current release does.
    package var rules: KubernetesVersion { self < Self(major: 1, minor: 19) ? .v117 : .current }

    /// `--node-monitor-grace-period` by default: 50 s since 1.32 (kubernetes/kubernetes#126287).
    package var nodeMonitorGraceSeconds: Int64 { self < Self(major: 1, minor: 32) ? 40 : 50 }

    /// Since 1.27, kubelets remove a pod's object as soon as the pod is cleaned up. Before, they polled every few
    /// seconds for the cleanup of its containers (kubernetes/kubernetes#115331).
    package var removesPodsPromptly: Bool { self >= Self(major: 1, minor: 27) }

    /// StatefulSets have `minReadySeconds` by default since 1.23 (KEP-2599); older API servers drop the field.
    package var hasMinReadySecondsInSets: Bool { self >= Self(major: 1, minor: 23) }

    /// Before 1.34, a rolling update under `podManagementPolicy: Parallel` ignores `minReadySeconds`
    /// (kubernetes/kubernetes#130909).
    package var honorsMinReadySecondsInParallel: Bool { self >= Self(major: 1, minor: 34) }

    /// Before 1.36, the StatefulSet controller only polls for the end of `minReadySeconds`
    /// (kubernetes/kubernetes#119352, #135428).
    package var pollsForAvailability: Bool { self < Self(major: 1, minor: 36) }

    /// Since 1.36, the balance score rates the change that a pod makes to a node (kubernetes/kubernetes#135573).
    var scoresChangeOfBalance: Bool { self >= Self(major: 1, minor: 36) }

    /// Since 1.34, the pass that marks a node Unknown also queues its NoExecute taint. Before, the next pass did
    /// (kubernetes/kubernetes#120816).
    package var taintsInSamePass: Bool { self >= Self(major: 1, minor: 34) }

    /// Whether a StatefulSet's `maxUnavailable` is honoured by default: from 1.35.0 to 1.35.3, when it broke updates
    /// under Parallel, and again since 1.37 (kubernetes/kubernetes#137926, #139466).
    package var updatesSeveralPods: Bool {
        if self == Self(major: 1, minor: 35) { return patch.map { $0 < 4 } ?? false }
        return self >= Self(major: 1, minor: 37)
    }
}

extension KubernetesVersion {
    /// The control plane's release, inferred as the newest kubelet version, since a kubelet is never newer than its API
    /// server. Nil if no node reports its version.
    package static func release(of nodes: [KubernetesNode]) -> KubernetesRelease? {
        nodes.lazy.compactMap(\.release).max()
    }
}

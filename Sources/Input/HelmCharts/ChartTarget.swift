import Manifests
import ModelFile
import ModelSources
package import SavedText

/// The facts about a cluster that an install gives to a chart's templates, as far as the input shows them.
package struct ChartTarget: Sendable {
    /// As the newest Node reports it, such as v1.34.3-gke.100, unless the user states one.
    private(set) var version: String?
    /// The Helm releases that are installed, for which a rendering is an upgrade.
    private(set) var releases: Set<String> = []
    private var isOpenShift: Bool = false

    /// The APIs that every cluster serves, with their first and last minor version.
    private static let builtIn: [(api: String, minors: ClosedRange<Int>, kinds: String)] = [
        (
            "v1", 0...999,
            "ConfigMap Endpoints Event LimitRange Namespace Node PersistentVolume PersistentVolumeClaim Pod "
                + "PodTemplate ReplicationController ResourceQuota Secret Service ServiceAccount"
        ),
        ("apps/v1", 0...999, "ControllerRevision DaemonSet Deployment ReplicaSet StatefulSet"),
        ("batch/v1", 0...999, "Job"), ("batch/v1", 21...999, "CronJob"), ("batch/v1beta1", 0...24, "CronJob"),
        ("policy/v1", 21...999, "PodDisruptionBudget"),
        ("policy/v1beta1", 0...24, "PodDisruptionBudget PodSecurityPolicy"),
        ("autoscaling/v1", 0...999, "HorizontalPodAutoscaler"), ("autoscaling/v2", 23...999, "HorizontalPodAutoscaler"),
        ("autoscaling/v2beta2", 0...25, "HorizontalPodAutoscaler"),
        ("networking.k8s.io/v1", 0...999, "NetworkPolicy"), ("networking.k8s.io/v1", 19...999, "Ingress IngressClass"),
        ("networking.k8s.io/v1", 33...999, "IPAddress ServiceCIDR"), ("networking.k8s.io/v1beta1", 0...21, "Ingress"),
        ("rbac.authorization.k8s.io/v1", 0...999, "ClusterRole ClusterRoleBinding Role RoleBinding"),
        ("storage.k8s.io/v1", 0...999, "CSIDriver CSINode StorageClass VolumeAttachment"),
        ("storage.k8s.io/v1", 24...999, "CSIStorageCapacity"), ("storage.k8s.io/v1", 34...999, "VolumeAttributesClass"),
        ("scheduling.k8s.io/v1", 0...999, "PriorityClass"), ("coordination.k8s.io/v1", 0...999, "Lease"),
        ("discovery.k8s.io/v1", 21...999, "EndpointSlice"), ("node.k8s.io/v1", 20...999, "RuntimeClass"),
        ("events.k8s.io/v1", 19...999, "Event"), ("certificates.k8s.io/v1", 19...999, "CertificateSigningRequest"),
        ("apiextensions.k8s.io/v1", 0...999, "CustomResourceDefinition"),
        ("apiregistration.k8s.io/v1", 0...999, "APIService"), ("authentication.k8s.io/v1", 0...999, "TokenReview"),
        ("authorization.k8s.io/v1", 0...999, "SelfSubjectAccessReview SubjectAccessReview"),
        ("admissionregistration.k8s.io/v1", 0...999, "MutatingWebhookConfiguration ValidatingWebhookConfiguration"),
        ("admissionregistration.k8s.io/v1", 30...999, "ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding"),
        ("flowcontrol.apiserver.k8s.io/v1", 29...999, "FlowSchema PriorityLevelConfiguration"),
        ("resource.k8s.io/v1", 34...999, "DeviceClass ResourceClaim ResourceClaimTemplate ResourceSlice"),
    ]

    init() {}

    package init(_ paths: [String], overrides: [String], files: InputFiles) {
        var reported: [String] = []
        var stated: [String] = []
        // Each path is read alone, because a model may have only one directory.
        for directory in paths.compactMap({ ModelDirectory.readQuietly(ModelInput([$0], files: files)) }) {
            let objects: [ListedObject] = ListedObject.all(in: directory.manifests)
            reported += objects.compactMap { $0.node["status"]?["nodeInfo"]?["kubeletVersion"]?.text }
            stated += [directory.environment?["spec"]?["kubernetes"]?["version"]?.text].compactMap(\.self)
            let annotations: [YAMLNode] = objects.filter(\.isLive).compactMap { $0.node["metadata"]?["annotations"] }
            releases.formUnion(annotations.compactMap { $0["meta.helm.sh/release-name"]?.text })
            isOpenShift = isOpenShift || objects.contains(where: \.isFromOpenShift)
        }
        stated += overrides.compactMap { $0.firstMatch(of: /kubernetes\.version=(.*)/).map { String($0.1) } }
        let newest: String? = reported.filter { Self.minor(of: $0) != nil }.max { one, other in
            Self.minor(of: one) ?? 0 < Self.minor(of: other) ?? 0
        }
        version = stated.last { Self.minor(of: $0) != nil } ?? newest
    }

    private static func minor(of version: String) -> Int? {
        version.wholeMatch(of: /v?1\.(\d{1,3})(\.\d+([+-][\w.+-]+)?)?/).flatMap { Int($0.1) }
    }

    /// The names for which `.Capabilities.APIVersions.Has` is true. Without a cluster, Helm knows no kinds.
    var apis: [String] {
        let minor: Int = version.flatMap(Self.minor) ?? 999
        let names: [String] = Self.builtIn.filter { $0.minors.contains(minor) }.flatMap { entry in
            [entry.api] + entry.kinds.split(separator: " ").map { "\(entry.api)/\($0)" }
        }
        let openShift: [String] = [
            "security.openshift.io/v1", "security.openshift.io/v1/SecurityContextConstraints", "route.openshift.io/v1",
            "route.openshift.io/v1/Route",
        ]
        return names + (isOpenShift ? openShift : [])
    }

    /// Whether an API comes with an add-on, which the input does not show.
    static func isOptional(_ api: String) -> Bool {
        let group: Substring = api.prefix { $0 != "/" }
        return group.contains(".") && !group.hasSuffix(".openshift.io")
            && !builtIn.contains { $0.api.hasPrefix(group + "/") }
    }

    var options: [String] {
        (version.map { ["--kube-version=\($0)"] } ?? []) + ["--api-versions=" + apis.joined(separator: ",")]
    }
}

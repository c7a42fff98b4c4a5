/// The Kubernetes objects that a plan changes or creates. Paths are relative to the plan's folder.
package struct ObjectChange: Sendable, Equatable, Codable {
    package struct Patch: Sendable, Equatable, Codable {
        /// Such as `statefulset/redis`.
        package var resource: String
        package var file: String

        package init(resource: String, file: String) {
            self.resource = resource
            self.file = file
        }

        /// Its API group is a domain name, as in `rediscluster.example.com/cache`.
        package var isCustomResource: Bool { resource.prefix { $0 != "/" }.count { $0 == "." } > 1 }

        package var isGeneratedConfigMap: Bool {
            resource.hasPrefix("configmap/") && generatorName(ofConfigMap: resource) != nil
        }

        /// The value of `kubectl patch --type`.
        package var type: String {
            resource.hasPrefix("statefulset/") || resource.hasPrefix("deployment/") ? "strategic" : "merge"
        }
    }

    package struct Release: Sendable, Equatable, Codable {
        /// The user is asked for a name or a chart that is nil.
        package var name: String?
        package var chart: String?
        package var version: String?
        package var valuesFiles: [String]

        package init(name: String?, chart: String?, version: String? = nil, valuesFiles: [String]) {
            self.name = name
            self.chart = chart
            self.version = version
            self.valuesFiles = valuesFiles
        }
    }

    /// A field of an object as it was in the input. Only a short digest is kept, because it may hold a password.
    package struct Fingerprint: Sendable, Equatable, Codable {
        package var resource: String
        package var field: String
        package var digest: String

        package init(resource: String, field: String, digest: String) {
            self.resource = resource
            self.field = field
            self.digest = digest
        }
    }

    /// Files for `kubectl apply`.
    package var manifests: [String] = []
    package var patches: [Patch] = []
    /// By resource, a strategic merge patch in JSON that deletes the fields that only the old manifests have.
    package var removals: [String: String]?
    /// The workloads whose pod template must change.
    package var newTemplates: [String]?
    package var release: Release?
    /// StatefulSets that are deleted and created again while their pods keep running, for an immutable field.
    package var recreated: [String] = []
    /// For each of those that `manifests` has, the fields of its spec that the plan changes, such as
    /// `template.spec.containers.env`. Older plans don't say.
    package var changedFields: [String: [String]]?
    package var fingerprints: [Fingerprint] = []
    /// Whether the plan is meant to change an image. If not, a differing image means that the plan was made from other
    /// files than those that the cluster runs, and `apply` stops.
    package var changesImages: Bool?
    /// The user edits some objects in a manual step.
    package var hasManualEdits: Bool = false
    /// The input shows that Flux or Argo CD deploys the objects.
    package var isSynced: Bool = false
    /// The version markers of hooks and probes that the user adds by hand. The workloads must have them afterwards.
    package var manualMarkers: [String] = []
    /// It installs a new cluster, so none of its objects may exist.
    package var isInstallation: Bool = false
    /// A Secret to create with a random password, unless it exists.
    package var passwordSecret: String?

    package init() {}

    /// The name of a ConfigMap without the hash that kustomize's configMapGenerator appends; nil if it has none.
    package static func generatorName(ofConfigMap name: String) -> String? {
        let hashLength = 10
        let hashAlphabet = "bcdfghkmt2456789"
        let prefix = name.dropLast(hashLength)
        let hasHash = prefix.hasSuffix("-") && name.suffix(hashLength).allSatisfy(hashAlphabet.contains)
        return hasHash ? String(prefix.dropLast()) : nil
    }
}

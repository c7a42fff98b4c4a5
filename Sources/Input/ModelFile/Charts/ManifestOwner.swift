package import Manifests
package import SavedText
package import SystemModel

/// The source of the servers' workloads, which determines the file that the user edits.
package enum ManifestOwner: Sendable {
    package struct Chart: Sendable {
        /// Nil if the objects don't say.
        package let name: String?
        package let version: String?
        package let release: String?
        /// The keys under which the parent charts pass values to it; empty unless it is a subchart.
        package let valuesPath: [String]
        /// Nil unless Rehearse knows the keys of this chart's values.
        package let known: KnownChart?

        package var isSubchart: Bool { !valuesPath.isEmpty }
    }

    package struct Resource: Sendable {
        package let apiVersion: String
        package let kind: String
        package let name: String
        /// Nil if it is not among the input.
        package let node: YAMLNode?
        /// Nil for other operators, whose fields are not known.
        package let release: OperatorRelease?
    }

    /// The user applies the manifests. This is the default if no other owner is found.
    case user
    case chart(Chart)
    /// A controller creates the workloads from this resource, and undoes changes to them.
    case resource(Resource)

    init(_ loaded: LoadedModel) {
        guard let workload = loaded.editable.workloads.first?.node else {
            self = .user
            return
        }
        let file = loaded.modelFiles.first { $0.path == workload.location.file }
        if let resource = Resource(owning: workload, in: loaded) {
            self = .resource(resource)
        } else if let chart = Chart(rendering: workload, in: file) {
            self = .chart(chart)
        } else {
            self = .user
        }
    }

    /// For messages: "chart redis-cluster", "RedisCluster cache".
    package var displayName: String {
        switch self {
        case .user: "your manifests"
        case .chart(let chart): chart.name.map { "chart \(PrintableText.line(of: $0))" } ?? "the chart"
        case .resource(let resource): PrintableText.line(of: "\(resource.kind) \(resource.name)")
        }
    }
}

extension ManifestOwner.Resource {
    fileprivate init?(owning workload: YAMLNode, in loaded: LoadedModel) {
        let owners = workload["metadata"]?["ownerReferences"]?.elements ?? []
        let operatorOwner = owners.first { OperatorResource.Kind(groupOf: $0) != nil }
        guard let owner = operatorOwner ?? owners.first(where: { $0["controller"]?.text == "true" }) else { return nil }
        let operatorKind = OperatorResource.Kind(groupOf: owner)
        // valkey-operator puts a ValkeyNode between the ValkeyCluster and each workload.
        let clusterName = workload["metadata"]?["labels"]?["valkey.io/cluster"]?.text
        let isOwnedThroughValkeyNode = operatorKind == .valkeyCluster && clusterName != nil
        apiVersion = owner["apiVersion"]?.text ?? ""
        let kind = (isOwnedThroughValkeyNode ? operatorKind?.rawValue : owner["kind"]?.text) ?? ""
        let name = (isOwnedThroughValkeyNode ? clusterName : owner["name"]?.text) ?? ""
        self.kind = kind
        self.name = name
        node = loaded.editable.listed.last { $0.key.kind == kind && $0.key.name == name }?.node
        var release: OperatorRelease?
        if case .kubernetes(let deployment) = loaded.model.deployment { release = deployment.resource?.release }
        self.release = operatorKind?.rawValue == kind ? release : nil
    }
}

extension ManifestOwner.Chart {
    fileprivate init?(rendering workload: YAMLNode, in file: SourceFile?) {
        let labels = workload["metadata"]?["labels"]
        let annotations = workload["metadata"]?["annotations"]
        let chartLabel = (labels?["helm.sh/chart"] ?? labels?["chart"])?.text
        let folders = Self.sourceFolders(of: workload, in: file)
        let releaseName = annotations?["meta.helm.sh/release-name"]?.text
        let isManagedByHelm = labels?["app.kubernetes.io/managed-by"]?.text == "Helm" || labels?["helm.sh/chart"] != nil
        guard isManagedByHelm || releaseName != nil || !folders.isEmpty else { return nil }
        // The label is NAME-VERSION. Helm writes a version's "+" as "_", because labels can't contain it.
        let parts = chartLabel?.wholeMatch(of: /(?<name>.+?)-(?<version>v?\d+\.\d+.*)/)?.output
        name = parts.map { String($0.name) } ?? folders.last
        version = parts.map { $0.version.replacing("_", with: "+") }.map(String.init)
        release = releaseName ?? (labels?["app.kubernetes.io/instance"] ?? labels?["release"])?.text
        valuesPath = Array(folders.dropFirst())
        known = KnownChart.rendering(workload)
    }

    /// The chart and its subcharts, from Helm's comment `# Source: app/charts/redis/templates/statefulset.yaml`.
    private static func sourceFolders(of workload: YAMLNode, in file: SourceFile?) -> [String] {
        guard let file, case .file(_, let line, _) = workload.location else { return [] }
        let precedingLines = file.lines.prefix(line - 1).reversed().prefix { !$0.hasPrefix("---") }
        guard let source = precedingLines.first(where: { $0.hasPrefix("# Source: ") }), source.contains("/templates/")
        else {
            return []
        }
        let folders = source.dropFirst("# Source: ".count).split(separator: "/").prefix { $0 != "templates" }
        // Every second folder is "charts".
        return folders.enumerated().filter { $0.offset.isMultiple(of: 2) }.map { String($0.element) }
    }
}

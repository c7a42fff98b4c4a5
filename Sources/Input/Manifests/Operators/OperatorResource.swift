import InputFields
package import SavedText
import SystemModel

/// A custom resource from which an operator creates a Redis Cluster.
package struct OperatorResource {
    package enum Kind: String, CaseIterable {
        case redisCluster = "RedisCluster"
        case valkeyCluster = "ValkeyCluster"

        /// The API group, which distinguishes this kind from other operators' kinds of the same name.
        var group: String {
            switch self {
            case .redisCluster: "redis.redis.opstreelabs.in"
            case .valkeyCluster: "valkey.io"
            }
        }

        /// The last part of the name of the operator's image.
        var imageName: String { self == .redisCluster ? "redis-operator" : "valkey-operator" }

        var operatorName: String { self == .redisCluster ? "OT-Container-Kit's \(imageName)" : imageName }

        var controller: ClusterOperator.Kind { self == .redisCluster ? .redisOperator : .valkeyOperator }

        /// The operator of an object or an owner reference, by its API group.
        package init?(groupOf node: YAMLNode) {
            let group = node["apiVersion"]?.text?.split(separator: "/").first ?? ""
            guard let kind = Self.allCases.first(where: { $0.group == group }) else { return nil }
            self = kind
        }
    }

    /// Marks a resource whose spec was changed after it was dumped.
    package static let patchedAnnotation: String = "rehearse/patched"

    let kind: Kind
    package private(set) var node: YAMLNode
    private(set) var release: OperatorRelease
    /// The input has none of its workloads, so its pods are derived from the resource alone.
    var hasDerivedPods = false

    /// Nil if the object is not such a resource.
    package init?(_ node: YAMLNode) {
        guard let kind = node["kind"]?.text.flatMap(Kind.init), Kind(groupOf: node) == kind else { return nil }
        self.kind = kind
        self.node = node
        release = OperatorRelease(kind.controller, tag: nil)
    }

    /// The operator, with the version that is simulated.
    var operatorVersion: String { "\(kind.operatorName) \(release.simulatedTag)" }

    /// The fields under `spec` that only later releases apply.
    private var versionDependentFields: [(path: String, feature: OperatorRelease.Feature)] {
        guard kind == .redisCluster else {
            return [
                ("scheduling", .schedulingSection), ("scheduling.zone", .zoneRules), ("podDisruptionBudget", .budget),
                ("terminationGracePeriodSeconds", .gracePeriod),
            ]
        }
        var fields: [(path: String, feature: OperatorRelease.Feature)] = [
            ("redisConfig.dynamicConfig", .dynamicConfig), ("storage.nodeConfVolume", .nodeConfVolume),
            ("kubernetesConfig.minReadySeconds", .minReadySeconds), ("podManagementPolicy", .podManagementPolicy),
        ]
        for role in ["redisLeader", "redisFollower"] {
            fields += [("\(role).resources", .roleResources), ("\(role).topologySpreadConstraints", .roleSpread)]
            fields += [("\(role).readinessProbe.exec", .probeCommands), ("\(role).livenessProbe.exec", .probeCommands)]
        }
        return fields
    }

    /// Sets the operator's release, and drops the fields that it does not apply.
    mutating func restrict(to release: OperatorRelease, _ notes: ManifestNotes) {
        self.release = release
        for field in versionDependentFields where !release.has(field.feature) {
            let path = ["spec"] + field.path.split(separator: ".").map(String.init)
            guard let value = node.value(at: path) else { continue }
            node = node.setting(path, to: nil)
            notes.warn(
                Diagnostic(
                    at: value.location, "spec.\(field.path) has no effect", "\(operatorVersion) does not apply it",
                    instead: "upgrade the operator, or delete the field"
                ).advisory)
        }
    }

    var name: String { node["metadata"]?["name"]?.text ?? "" }

    var namespace: String? { node["metadata"]?["namespace"]?.text }

    /// The name used in findings: `rediscluster/cache`.
    var reference: String { "\(kind.rawValue.lowercased())/\(name)" }

    /// Whether the resource comes unchanged from a running cluster, so the operator's objects already reflect it.
    var isApplied: Bool { node["status"]?.entries != nil && annotation(Self.patchedAnnotation) != "true" }

    func annotation(_ key: String) -> String? { node["metadata"]?["annotations"]?[key]?.text }

    /// A resource without a namespace is applied with `-n`, so it matches any.
    func sharesNamespace(with object: YAMLNode) -> Bool {
        guard let namespace, let other = object["metadata"]?["namespace"]?.text else { return true }
        return namespace == other
    }

    func isSame(as other: OperatorResource) -> Bool {
        kind == other.kind && name == other.name && sharesNamespace(with: other.node)
    }

    /// Whether the operator created an object for this resource.
    func owns(_ object: YAMLNode) -> Bool {
        guard let metadata = object["metadata"], let owners = metadata["ownerReferences"]?.elements,
            sharesNamespace(with: object)
        else { return false }
        return owners.contains { owner in
            guard Kind(groupOf: owner) == kind else { return false }
            if owner["kind"]?.text == kind.rawValue { return owner["name"]?.text == name }
            // valkey-operator has a ValkeyNode for each server, which owns its workload and its claim.
            return metadata["labels"]?[ManagedResource.clusterLabel]?.text == name
        }
    }

    /// Creates an object for this resource, with the resource's source location.
    func object(_ kind: String, name: String, _ body: [(key: String, value: YAMLDraft)]) -> YAMLNode {
        let owner: YAMLDraft = [
            "apiVersion": .copied(node["apiVersion"]), "kind": .text(self.kind.rawValue), "name": .text(self.name),
            "controller": "true",
        ]
        let metadata: YAMLDraft = [
            "name": .text(name), "namespace": .copied(node["metadata"]?["namespace"]), "ownerReferences": [owner],
        ]
        return YAMLDraft.mapping([("kind", .text(kind)), ("metadata", metadata)] + body).node(at: node.location)
    }

    /// A ConfigMap with a configuration file. All lines of a value share one source location, so each directive that
    /// comes from a field gets its own value, which the file includes.
    func configMap(
        _ name: String, file: String, lines: [YAMLDraft], others: [(key: String, value: YAMLDraft)] = []
    ) -> YAMLNode {
        var text = ""
        var data = others
        for (index, line) in lines.enumerated() {
            if case .text(let directive) = line {
                text += directive + "\n"
            } else {
                text += "include field-\(index).conf\n"
                data.append(("field-\(index).conf", line))
            }
        }
        return object("ConfigMap", name: name, [("data", .mapping([(file, .text(text))] + data))])
    }
}

extension ManifestFields {
    /// Reports a required field that is absent.
    func require(_ key: String, example: String) {
        guard !has(key) else { return }
        notes.log.error(
            at: node.location, "\(path) has no \(key)", "the operator requires it",
            instead: "add \(key): \(example)")
    }

    /// Warns about a field that is valid, but does not do what its name suggests.
    func warn(of key: String, _ why: String, instead: String) {
        guard let value = value(key) else { return }
        notes.warn(Diagnostic(at: value.location, "\(path).\(key)", why, instead: instead).advisory)
    }

    func warnOfPriorityClass() {
        guard let value = value("priorityClassName") else { return }
        notes.warn(
            Diagnostic(
                at: value.location, "\(path).priorityClassName",
                "priority classes are not read, so the pods have priority 0",
                instead: "expect them to be evicted and preempted in a different order"))
    }

    /// Finishes reading a part of a custom resource. An unknown field may come from another operator version and change
    /// the pods, so each gets a warning.
    func finishResource() {
        let ignoredCountBefore = notes.all.ignored.count
        let warningCountBefore = notes.all.warnings.count
        finish()
        let warnedLocations = notes.all.warnings.dropFirst(warningCountBefore).map(\.location)
        for field in notes.all.ignored.dropFirst(ignoredCountBefore) where !warnedLocations.contains(field.first) {
            notes.warn(
                Diagnostic(
                    at: field.first, "an unknown field \(YAMLNode.shortened(field.path))",
                    "the pods are simulated without it",
                    instead:
                        "if your version of the operator has it, check the running cluster instead: kubectl rehearse"))
        }
    }
}

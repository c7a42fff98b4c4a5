package import Manifests
import SavedText
package import SystemModel

/// Compares two versions of a cluster's manifests.
extension LoadedModel {
    /// The names of the workloads whose pod template differs from that in an older version.
    package func changedTemplates(since old: LoadedModel) -> Set<String> {
        let before = Dictionary(old.editable.workloads.map { ($0.name, $0.node) }) { _, last in last }
        let changed = editable.workloads.filter { new in
            before[new.name].map { AppliedForm.changesTemplate(from: $0, to: new.node) } == true
        }
        return Set(changed.map(\.name))
    }

    /// The immutable fields of each StatefulSet that differ from an older version, keyed by its name. Empty if an
    /// operator owns the StatefulSets, because the operator handles such changes.
    package func changedImmutableFields(since old: LoadedModel) -> [String: [String]] {
        if case .resource = owner { return [:] }
        var fields: [String: [String]] = [:]
        for before in old.editable.workloads {
            fields[before.name] = editable.workloads.first { $0.name == before.name }.map {
                AppliedForm.immutableFields(changedFrom: before.node, to: $0.node)
            }
        }
        return fields.filter { !$0.value.isEmpty }
    }

    /// Whether the spec of one of the servers' workloads mentions the object's name.
    package func uses(_ key: ObjectKey) -> Bool {
        editable.workloads.contains { $0.node["spec"]?.mentions(key.name) == true }
    }

    /// The items that are not understood, and that an older version does not have.
    package func unreadItems(since old: LoadedModel) -> [UnreadItem] {
        let known = Set(old.model.evidence.unread.map(\.clause))
        return model.evidence.unread.filter { !known.contains($0.clause) }
    }

    /// Whether the two models are dumps of a running cluster from different times, judging by `resourceVersion`.
    package func isOtherDump(than other: LoadedModel) -> Bool {
        let versions = [self, other].compactMap {
            $0.editable.workloads.first?.node.value(at: ["metadata", "resourceVersion"])?.text
        }
        return Set(versions).count == 2
    }

    /// Whether both start their servers with the same images, commands, variables and files.
    package func startsServers(like other: LoadedModel) -> Bool {
        let own = editable.workloads.map(\.node)
        let others = other.editable.workloads.map(\.node)
        return own.count == others.count && zip(own, others).allSatisfy(Self.haveSameStart)
            && hasSameData(as: other) && other.hasSameData(as: self)
    }

    private static func haveSameStart(_ one: YAMLNode, _ other: YAMLNode) -> Bool {
        let first = one.value(at: WorkloadPath.podSpec)
        let second = other.value(at: WorkloadPath.podSpec)
        let fields = ["image", "command", "args", "env", "envFrom", "volumeMounts"]
        guard AppliedForm.isSame("volumes", in: first, second) else { return false }
        return ["initContainers", "containers"].allSatisfy { list in
            let containers = first?[list]?.elements ?? []
            let counterparts = second?[list]?.elements ?? []
            guard containers.count == counterparts.count else { return false }
            return zip(containers, counterparts).allSatisfy { container, counterpart in
                fields.allSatisfy { AppliedForm.isSame($0, in: container, counterpart) }
            }
        }
    }

    /// Whether the other model has the ConfigMaps that these workloads name, and the same configuration in Secrets.
    private func hasSameData(as other: LoadedModel) -> Bool {
        let used = editable.listed.filter { object in
            ["ConfigMap", "Secret"].contains(object.key.kind)
                && uses(object.key)
        }
        return used.allSatisfy { object in
            guard let counterpart = other.editable.listed.last(where: { $0.key.matches(object.key) }) else {
                // Dumps have no Secrets.
                return object.key.kind == "Secret"
            }
            return !ManifestOverlay.Replacement(key: object.key, live: counterpart.node, written: object.node)
                .changesData
        }
    }
}

package import Manifests
import SavedText
package import SystemModel

/// Compares the inputs of two models' servers.
extension LoadedModel {
    /// The names of the workloads whose pod template differs from that in an older version.
    package func changedTemplates(since old: LoadedModel) -> Set<String> {
        let before = Dictionary(old.editable.workloads.map { ($0.name, $0.node) }) { $1 }
        let changed = editable.workloads.filter { new in
            before[new.name].map { AppliedForm.changesTemplate(from: $0, to: new.node) } == true
        }
        return Set(changed.map(\.name))
    }

    /// By the name of a StatefulSet, the fields that differ from an older version, and that no update can change. An
    /// operator makes such changes in its own way.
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

    /// The servers' workloads name that object.
    package func uses(_ key: ObjectKey) -> Bool {
        editable.workloads.contains { $0.node["spec"]?.mentions(key.name) == true }
    }

    /// The items that are not understood, and that an older version does not have.
    package func unreadItems(since old: LoadedModel) -> [UnreadItem] {
        let known = Set(old.model.evidence.unread.map(\.clause))
        return model.evidence.unread.filter { !known.contains($0.clause) }
    }

    /// Both are dumps from different times, so any rollout between them is over.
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
        return AppliedForm.isSame("volumes", in: first, second)
            && ["initContainers", "containers"].allSatisfy { list in
                let own = first?[list]?.elements ?? []
                let others = second?[list]?.elements ?? []
                return own.count == others.count
                    && zip(own, others).allSatisfy { pair in
                        fields.allSatisfy { AppliedForm.isSame($0, in: pair.0, pair.1) }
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
            guard let twin = other.editable.listed.last(where: { $0.key.matches(object.key) }) else {
                // Dumps have no Secrets.
                return object.key.kind == "Secret"
            }
            return !ManifestOverlay.Replacement(key: object.key, live: twin.node, written: object.node).changesData
        }
    }
}

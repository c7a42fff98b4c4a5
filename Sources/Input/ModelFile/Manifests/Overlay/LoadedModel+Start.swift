import SavedText

/// Compares the inputs of two models' servers, for a configuration that can't be read.
extension LoadedModel {
    /// Whether both start their servers with the same images, commands, variables and files.
    package func startsServers(like other: LoadedModel) -> Bool {
        let (own, others) = (editable.workloads.map(\.node), other.editable.workloads.map(\.node))
        return own.count == others.count && zip(own, others).allSatisfy(Self.haveSameStart)
            && hasSameData(as: other) && other.hasSameData(as: self)
    }

    private static func haveSameStart(_ one: YAMLNode, _ other: YAMLNode) -> Bool {
        let (first, second) = (one.value(at: EditableObjects.podPath), other.value(at: EditableObjects.podPath))
        let fields = ["image", "command", "args", "env", "envFrom", "volumeMounts"]
        return AppliedForm.isSame("volumes", in: first, second)
            && ["initContainers", "containers"].allSatisfy { list in
                let (own, others) = (first?[list]?.elements ?? [], second?[list]?.elements ?? [])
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
                && editable.workloads.contains { $0.node["spec"]?.mentions(object.key.name) == true }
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

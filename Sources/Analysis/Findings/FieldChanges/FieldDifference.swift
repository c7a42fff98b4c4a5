import Kubernetes
import Manifests
import SavedText

/// The path of a field in a Kubernetes object, such as `spec`, `containers`, `[redis]`, `image`. An item of a list is
/// written as its name in brackets.
struct FieldPath: Hashable {
    var parts: [String] = []

    /// Without the items of lists.
    var keys: [String] { parts.filter { !$0.hasPrefix("[") } }
    var text: String { PrintableText.line(of: parts.joined(separator: ".").replacing(".[", with: "[")) }

    func appending(_ key: String) -> FieldPath { FieldPath(parts: parts + [key]) }
    func appending(item: String) -> FieldPath { appending("[\(item)]") }

    /// The name of the item of that list, if the path leads through one.
    func item(of list: String) -> String? {
        let partAfterList = parts.drop { $0 != list }.dropFirst().first
        guard let partAfterList, partAfterList.hasPrefix("[") else { return nil }
        return String(partAfterList.dropFirst().dropLast())
    }

    /// The path up to its first `count` keys. A list item stays with its key: `containers[redis]` counts as one.
    func prefix(keys count: Int) -> FieldPath {
        let end = parts.indices.filter { !parts[$0].hasPrefix("[") }.dropFirst(count).first ?? parts.count
        return FieldPath(parts: Array(parts[..<end]))
    }
}

/// The two versions of one object. One of them is nil if the change adds or deletes it.
struct ObjectPair {
    let key: ObjectKey
    let old: YAMLNode?
    let new: YAMLNode?

    /// A manifest is compared with a dump of the live object. The dump has defaults and fields set by others, which
    /// `kubectl apply` keeps although the manifest lacks them.
    var isOverDump: Bool { old?.isFromCluster == true && new?.isFromCluster == false }
}

/// One value that differs between the two versions of an object.
struct FieldDifference {
    let object: ObjectPair
    /// Empty if the whole object is added or deleted.
    let path: FieldPath
    let old: YAMLNode?
    let new: YAMLNode?
    /// The API server stores the same value for both, as with a default that is now written out.
    var isEquivalent: Bool = false

    var container: String? { path.item(of: "containers") ?? path.item(of: "initContainers") }
}

extension ObjectPair {
    var differences: [FieldDifference] {
        guard let old, let new else { return [FieldDifference(object: self, path: FieldPath(), old: old, new: new)] }
        return old.hasSameContent(as: new) ? [] : differences(ofEntries: old, new, at: FieldPath())
    }

    private func differences(ofEntries old: YAMLNode?, _ new: YAMLNode?, at path: FieldPath) -> [FieldDifference] {
        func valuesByKey(_ node: YAMLNode?) -> [String: YAMLNode] {
            Dictionary((node?.entries ?? []).map { ($0.key, $0.value) }) { _, last in last }
        }
        let oldValues = valuesByKey(old)
        let newValues = valuesByKey(new)
        return Set(oldValues.keys).union(newValues.keys).sorted().flatMap { key -> [FieldDifference] in
            let before = oldValues[key]?.unlessNull
            let after = newValues[key]?.unlessNull
            let fieldPath = path.appending(key)
            if isOverDump, after == nil, !Self.isAlwaysWritten(fieldPath) { return [] }
            var changes = differences(from: before, to: after, at: fieldPath)
            // The API server applies no defaults to the contents of a ConfigMap or Secret.
            let isContent = ["data", "stringData", "binaryData"].contains(fieldPath.parts[0])
            // Nor does it drop a label whose value is "" or "false", as it drops such a field.
            let isLabel = ["labels", "annotations", "nodeSelector", "matchLabels"].contains(path.parts.last)
            let isBlankLabel = isLabel && (old?[key] == nil || new?[key] == nil) && (before ?? after)?.isBlank == true
            if changes.isEmpty || isContent || isBlankLabel { return changes }
            guard AppliedForm.isSame(key, in: old, new) else { return changes }
            for index in changes.indices { changes[index].isEquivalent = true }
            return isOverDump ? [] : changes
        }
    }

    /// Whether a value at this path must come from a manifest or be a default. If the new manifest lacks it, it is
    /// removed.
    private static func isAlwaysWritten(_ path: FieldPath) -> Bool {
        let fields = ["template", "ingress", "egress"] + AppliedForm.immutableFields
        return path.parts[0] == "data" || fields.contains { path.parts.starts(with: ["spec", $0]) }
    }

    /// Mappings are compared by key, lists of named items by name, and all other values as a whole.
    private func differences(from old: YAMLNode?, to new: YAMLNode?, at path: FieldPath) -> [FieldDifference] {
        let present = [old, new].compactMap(\.self)
        if present.isEmpty { return [] }
        if let old, let new, old.hasSameContent(as: new) { return [] }
        if present.allSatisfy({ $0.entries != nil }), present.contains(where: { $0.entries?.isEmpty == false }) {
            return differences(ofEntries: old, new, at: path)
        }
        let wholeValueChange = FieldDifference(object: self, path: path, old: old, new: new)
        guard var before = Self.namedItems(of: old), let after = Self.namedItems(of: new) else {
            return [wholeValueChange]
        }
        let oldNames = Set(before.map(\.name))
        let newNames = Set(after.map(\.name))
        let isReordered = before.map(\.name).filter(newNames.contains) != after.map(\.name).filter(oldNames.contains)
        // If one container has a new name at the same position, it is renamed, not deleted and added.
        if path.parts.last == "containers", before.count == after.count, oldNames.subtracting(newNames).count == 1,
            let index = before.firstIndex(where: { !newNames.contains($0.name) }), !oldNames.contains(after[index].name)
        {
            before[index].name = after[index].name
        }
        let oldItems = Dictionary(uniqueKeysWithValues: before.map { ($0.name, $0.node) })
        let newItems = Dictionary(uniqueKeysWithValues: after.map { ($0.name, $0.node) })
        let itemChanges = newNames.union(oldItems.keys).sorted().flatMap { name in
            differences(from: oldItems[name], to: newItems[name], at: path.appending(item: name))
        }
        return isReordered ? [wholeValueChange] + itemChanges : itemChanges
    }

    /// Nil unless the value is absent, or a list whose items have distinct names.
    private static func namedItems(of list: YAMLNode?) -> [(name: String, node: YAMLNode)]? {
        guard let list else { return [] }
        guard let elements = list.elements else { return nil }
        let items = elements.compactMap { node in node.itemName.map { (name: $0, node: node) } }
        return Set(items.map(\.name)).count == elements.count ? items : nil
    }
}

extension YAMLNode {
    var unlessNull: YAMLNode? { isNull ? nil : self }
    var isFromCluster: Bool { self["metadata"]?["resourceVersion"] != nil }
    /// The name that identifies this node in a list. Mounts use their path, because a volume can be mounted twice.
    var itemName: String? { (self["mountPath"] ?? self["name"] ?? self["metadata"]?["name"])?.text }

    /// The value at a path of keys with dots between them.
    func at(_ path: String) -> YAMLNode? {
        path.split(separator: ".").reduce(self as YAMLNode?) { node, key in node?[String(key)] }?.unlessNull
    }
    func list(_ path: String) -> [YAMLNode] { at(path)?.elements ?? [] }

    /// Every scalar, in order.
    var texts: [String] {
        if let text { return [text] }
        if let entries { return entries.flatMap(\.value.texts) }
        return (elements ?? []).flatMap(\.texts)
    }

    /// A quantity such as `4Gi`.
    var amount: Double? { text.flatMap { try? ResourceQuantity(parsing: $0) }.map { Double($0.thousandths) / 1000 } }
}

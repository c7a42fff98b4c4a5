package import SavedText
package import SystemModel

/// Patches for `kubectl patch`: strategic merge patches for workloads, and JSON merge patches for other objects.
package enum MergePatch {
    /// The key by which a strategic patch merges the items of a list (patchMergeKey in k8s.io/api).
    private static let mergeKeys: [String: String] = [
        "containers": "name", "initContainers": "name", "volumes": "name", "env": "name", "volumeMounts": "mountPath",
        "topologySpreadConstraints": "topologyKey",
    ]
    private static let patchDirectiveKey = "$patch"
    /// The keys of a patch that only name its object.
    private static let identityPaths = [["apiVersion"], ["kind"], ["metadata", "name"], ["metadata", "namespace"]]

    static func isStrategic(kind: String?) -> Bool { kind == "StatefulSet" || kind == "Deployment" }

    /// The patch that turns one version of an object into another. It has only the object's identity and the changes.
    package static func between(_ before: Fragment, _ after: Fragment) -> Fragment {
        var identityFields: Fragment = [:]
        for path in identityPaths { identityFields[at: path] = before[at: path] }
        return identityFields.overlaid(
            with: difference(before, after, isStrategic: isStrategic(kind: before["kind"]?.text)))
    }

    /// The patch between two values. It omits unchanged keys, and sets removed keys to null.
    package static func difference(_ before: Fragment?, _ after: Fragment, isStrategic: Bool = false) -> Fragment {
        guard let before, let old = before.entries, let new = after.entries else { return after }
        let changed = new.filter { before[$0.key]?.isSame(as: $0.value) != true }.map { entry in
            guard isStrategic, let key = mergeKeys[entry.key], let items = entry.value.items else {
                return Fragment.Entry(entry.key, difference(before[entry.key], entry.value, isStrategic: isStrategic))
            }
            return Fragment.Entry(entry.key, .list(difference(before[entry.key]?.items ?? [], items, by: key)))
        }
        return .map(changed + old.filter { after[$0.key] == nil }.map { .init($0.key, .null) })
    }

    private static func difference(_ before: [Fragment], _ after: [Fragment], by key: String) -> [Fragment] {
        let names = after.map { $0[key]?.text }
        // Two spread constraints may share a topology key, and merging by that key would lose one.
        guard Set(names).count == names.count, !names.contains(nil) else {
            return after + [[patchDirectiveKey: "replace"]]
        }
        let changed = after.compactMap { item -> Fragment? in
            guard let old = before.first(where: { $0[key]?.text == item[key]?.text }) else { return item }
            guard !old.isSame(as: item) else { return nil }
            return Fragment.map([.init(key, item[key] ?? .null)]).overlaid(
                with: difference(old, item, isStrategic: true))
        }
        let removed = before.filter { !names.contains($0[key]?.text) }
        return changed + removed.map { [key: $0[key] ?? .null, patchDirectiveKey: "delete"] }
    }

    /// The key by which a strategic patch merges this list; nil if none is known. Only the functions for removals use
    /// it. `difference` and `apply` know just the lists in `mergeKeys`, and treat any other list as one value.
    private static func mergeKey(ofList name: String, _ items: [Fragment]) -> String? {
        let others = ["imagePullSecrets": "name", "hostAliases": "ip", "volumeDevices": "devicePath"]
        guard name == "ports" else { return mergeKeys[name] ?? others[name] }
        return ["containerPort", "port"].first { items.first?[$0] != nil }
    }

    /// The strategic patch that deletes the fields that only the old version has. It has names, but no values.
    package static func removals(from old: Fragment, to new: Fragment) -> Fragment {
        var patch: Fragment = [:]
        for entry in old.entries ?? [] where entry.value != .null {
            // Other tools keep their own entries in labels and annotations, so those are removed key by key.
            let isShared = ["labels", "annotations"].contains(entry.key)
            guard let kept = new[entry.key] ?? (isShared ? Fragment.map([]) : nil) else {
                patch[at: [entry.key]] = .null
                continue
            }
            var nestedRemovals = removals(from: entry.value, to: kept)
            if let items = entry.value.items, let key = mergeKey(ofList: entry.key, items) {
                nestedRemovals = .list(items.compactMap { removal(of: $0, from: kept.items ?? [], by: key) })
            }
            if !nestedRemovals.texts.isEmpty { patch[at: [entry.key]] = nestedRemovals }
        }
        return patch
    }

    private static func removal(of item: Fragment, from new: [Fragment], by key: String) -> Fragment? {
        guard let name = item[key] else { return nil }
        guard let kept = new.first(where: { $0[key]?.text == name.text }) else {
            return [key: name, patchDirectiveKey: "delete"]
        }
        let nestedRemovals = removals(from: item, to: kept)
        return nestedRemovals.texts.isEmpty ? nil : nestedRemovals.overlaid(with: [key: name])
    }

    /// The strategic patch that sets the fields of a manifest, and makes these removals.
    package static func combining(_ manifest: Fragment, removals: Fragment) -> Fragment {
        var patch = manifest
        for entry in removals.entries ?? [] where manifest.entries != nil {
            guard let existing = manifest[entry.key] else {
                patch[at: [entry.key]] = entry.value
                continue
            }
            guard let items = existing.items, let changes = entry.value.items,
                let key = mergeKey(ofList: entry.key, changes)
            else {
                patch[at: [entry.key]] = combining(existing, removals: entry.value)
                continue
            }
            let kept = items.map { item in
                let change = changes.first { $0[patchDirectiveKey] == nil && $0[key]?.text == item[key]?.text }
                return combining(item, removals: change ?? [:])
            }
            patch[at: [entry.key]] = .list(kept + changes.filter { $0[patchDirectiveKey] != nil })
        }
        return patch
    }

    /// Applies a patch to an object. Unchanged values keep their source locations.
    package static func apply(_ patch: YAMLNode, to object: YAMLNode) -> YAMLNode {
        let changes = identityPaths.reduce(patch) { $0.setting($1, to: nil) }
        return merge(changes, into: object, isStrategic: isStrategic(kind: patch["kind"]?.text))
    }

    private static func merge(_ patch: YAMLNode, into node: YAMLNode, isStrategic: Bool) -> YAMLNode {
        guard let changes = patch.entries, var entries = node.entries else { return patch }
        for change in changes {
            let index = entries.firstIndex { $0.key == change.key }
            var entry = index.map { entries[$0] } ?? change
            if isStrategic, let key = mergeKeys[change.key], let items = change.value.elements {
                let old = index == nil ? [] : entry.value.elements ?? []
                entry.value.content = .sequence(merge(items, into: old, by: key))
            } else if index != nil {
                entry.value = merge(change.value, into: entry.value, isStrategic: isStrategic)
            }
            if let index, change.value.isNull {
                entries.remove(at: index)
            } else if let index {
                entries[index] = entry
            } else {
                entries.append(entry)
            }
        }
        var merged = node
        merged.content = .mapping(entries)
        return merged
    }

    private static func merge(_ changes: [YAMLNode], into old: [YAMLNode], by key: String) -> [YAMLNode] {
        if changes.contains(where: { $0[patchDirectiveKey]?.text == "replace" }) {
            return changes.filter { $0[patchDirectiveKey] == nil }
        }
        var items = old
        for change in changes {
            let index = items.firstIndex { $0[key]?.text == change[key]?.text }
            if change[patchDirectiveKey]?.text == "delete" {
                if let index { items.remove(at: index) }
            } else if let index {
                items[index] = merge(change, into: items[index], isStrategic: true)
            } else {
                items.append(change)
            }
        }
        return items
    }
}

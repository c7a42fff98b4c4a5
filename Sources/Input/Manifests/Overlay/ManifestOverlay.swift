package import InputFields
package import SavedText

/// Applies the user's manifests on top of a cluster dump, as `kubectl apply` would.
///
/// An object is "live" if it has a uid, a resourceVersion or a status, and "written" otherwise. A written object
/// replaces the live one of the same kind, namespace and name. Pods, nodes and volumes stay as they are in the dump.
/// Two written or two live versions of one object are reported later, as duplicates.
package struct ManifestOverlay {
    package struct Replacement {
        package let key: ObjectKey
        package let live: YAMLNode
        package let written: YAMLNode

        package init(key: ObjectKey, live: YAMLNode, written: YAMLNode) {
            self.key = key
            self.live = live
            self.written = written
        }

        /// Whether the pod template changes, so that the pods are recreated.
        package var changesTemplate: Bool {
            key.isWorkload && AppliedForm.changesTemplate(from: live, to: written)
        }

        /// In a Secret only configuration files count, because generated passwords differ in each rendering of a chart.
        package var changesData: Bool {
            guard key.kind == "ConfigMap" || key.kind == "Secret" else { return false }
            return ["data", "binaryData", "stringData"].contains { field in
                let names = [live, written].flatMap { $0[field]?.entries ?? [] }.map(\.key)
                return names.contains { name in
                    (key.kind != "Secret" || name.hasSuffix(".conf"))
                        && live[field]?[name]?.text != written[field]?[name]?.text
                }
            }
        }

        /// Whether applying the manifest changes the object. The whole spec is compared only for operators' resources,
        /// PodDisruptionBudgets and objects without a uid, because the cluster fills in many fields of the others.
        package var changesAnything: Bool {
            if changesData || changesTemplate || scaling != nil { return true }
            if OperatorResource(written) != nil { return !AppliedForm.isSame("spec", in: live, written) }
            guard live["metadata"]?["uid"] != nil, key.kind != "PodDisruptionBudget" else {
                return !AppliedForm.isSame("spec", in: live, written)
            }
            let fields = key.isWorkload ? ["minReadySeconds"] + AppliedForm.immutableFields : []
            return !fields.allSatisfy { AppliedForm.isSame($0, in: live["spec"], written["spec"]) }
        }

        /// The number of pods before and after; nil if it is unchanged.
        package var scaling: (from: Int, to: Int)? {
            guard key.isWorkload, let to = written["spec"]?["replicas"]?.text.flatMap({ Int($0) }) else { return nil }
            let from = live["spec"]?["replicas"]?.text.flatMap { Int($0) } ?? 1
            return from == to ? nil : (from, to)
        }
    }

    /// The documents after the overlay. A written object takes the position of the live one.
    package private(set) var documents: [YAMLNode] = []
    package private(set) var replacements: [Replacement] = []
    /// Written pods, nodes and volumes that the dump has too.
    private(set) var ignored: [ObjectKey] = []
    /// The pods that a lower number of replicas deletes.
    package private(set) var deletedPods: [YAMLNode] = []

    /// An empty overlay.
    init() {}

    /// - Parameter isWritten: overrides the test for a uid or a status, for an object at that place.
    package init(_ documents: [YAMLNode], isWritten: (InputLocation) -> Bool? = { _ in nil }) {
        var objects = ListedObject.all(in: documents)
        for index in objects.indices {
            if let isWritten = isWritten(objects[index].node.location) { objects[index].isLive = !isWritten }
        }
        let live = objects.filter(\.isLive)
        let written = objects.filter { !$0.isLive }
        let defaultNamespace = Self.namespace(for: written, in: live)
        // `.some(nil)` removes the object at that position.
        var edits: [ListedObject.Position: YAMLNode?] = [:]
        for object in written {
            var key = object.key
            var node = object.node
            if key.isNamespaced, key.namespace == nil, let defaultNamespace {
                key.namespace = defaultNamespace
                node = node.setting(["metadata", "namespace"], to: defaultNamespace)
                edits[object.position] = node
            }
            let counterparts = live.filter { $0.key.matches(key) }
            // A second written copy stays, and is reported as a duplicate when the objects are read.
            guard let counterpart = counterparts.first, counterparts.allSatisfy({ $0.key == counterpart.key }),
                edits[counterpart.position] == nil
            else {
                continue
            }
            edits[object.position] = .some(nil)
            if key.isState {
                if key.kind != "Namespace" { ignored.append(key) }
                continue
            }
            // Overlapping dumps may list the live object several times. Keep only the first copy.
            for other in counterparts { edits[other.position] = .some(nil) }
            edits[counterpart.position] = Self.applying(node, to: counterpart.node)
            replacements.append(Replacement(key: counterpart.key, live: counterpart.node, written: node))
        }
        for pod in live where pod.key.kind == "Pod" && isScaledAway(pod.key) {
            edits[pod.position] = .some(nil)
            deletedPods.append(pod.node)
        }
        self.documents = ListedObject.editing(documents, edits)
    }

    /// The namespace for written objects without one: that of their live counterparts, or else that of the live
    /// workloads.
    private static func namespace(for written: [ListedObject], in live: [ListedObject]) -> String? {
        let withoutNamespace = written.filter { $0.key.isNamespaced && $0.key.namespace == nil }
        guard !withoutNamespace.isEmpty else { return nil }
        let counterparts = live.filter { object in withoutNamespace.contains { $0.key.matches(object.key) } }
        let candidates = [
            counterparts.filter(\.key.isWorkload), counterparts, live.filter { $0.key.kind == "StatefulSet" },
        ]
        let namespaces = Set(candidates.first { !$0.isEmpty }?.compactMap(\.key.namespace) ?? [])
        return namespaces.count == 1 ? namespaces.first : nil
    }

    /// The written object, with the fields that the cluster assigns and an apply leaves alone.
    private static func applying(_ written: YAMLNode, to live: YAMLNode) -> YAMLNode {
        var preservedPaths = [["metadata", "namespace"], ["metadata", "uid"], ["metadata", "ownerReferences"]]
        preservedPaths += [["spec", "replicas"], ["spec", "clusterIP"], ["spec", "clusterIPs"]]
        if written["kind"]?.text == "Service" { preservedPaths.append(["status", "loadBalancer"]) }
        var applied = written
        for path in preservedPaths where written[path[0]]?[path[1]]?.isNull ?? true {
            guard let value = live[path[0]]?[path[1]] else { continue }
            applied = applied.replacing(path[...], by: value) ?? applied
        }
        applied.remarks = written.remarks
        return applied
    }

    /// Whether a written StatefulSet lowers its replica count so far that this pod is deleted.
    private func isScaledAway(_ pod: ObjectKey) -> Bool {
        replacements.contains { set in
            guard set.key.kind == "StatefulSet", set.key.namespace == pod.namespace, let scaling = set.scaling,
                pod.name.hasPrefix(set.key.name + "-"), let ordinal = Int(pod.name.dropFirst(set.key.name.count + 1))
            else { return false }
            let firstOrdinal = set.written["spec"]?["ordinals"]?["start"]?.text.flatMap { UInt16($0) } ?? 0
            return ordinal >= 0 && ordinal - Int(firstOrdinal) >= scaling.to
        }
    }

    package func replacement(ofWorkload name: String, in namespace: String) -> Replacement? {
        replacements.first { $0.key.isWorkload && $0.key.name == name && ($0.key.namespace ?? namespace) == namespace }
    }

    /// Notes that list the replaced objects.
    package var notes: Notes {
        var notes = Notes()
        if let first = replacements.first {
            let names = replacements.map(\.key.reference).joined(separator: ", ")
            notes.assume(
                "manifests", "they replace these objects of the dump: \(names); pods, placement and roles stay",
                at: first.written.location)
        }
        if !ignored.isEmpty {
            notes.assume(
                "manifests", "the dump's version is used for " + ignored.map(\.reference).joined(separator: ", "))
        }
        return notes
    }
}

extension YAMLNode {
    fileprivate func setting(_ path: [String], to text: String) -> YAMLNode {
        var changed = replacing(path[...], by: YAMLNode(content: .scalar(text, .quoted), location: location)) ?? self
        changed.remarks = remarks
        return changed
    }
}

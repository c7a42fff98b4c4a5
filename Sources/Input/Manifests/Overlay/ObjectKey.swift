package import SavedText

/// The kind, namespace and name of an object in a file.
package struct ObjectKey: Hashable, Sendable {
    package let kind: String
    /// Nil if the manifest leaves it to `kubectl -n`, and for kinds that have none.
    package var namespace: String?
    package let name: String

    private static let clusterScopedKinds: Set<String> = [
        "Node", "PersistentVolume", "StorageClass", "Namespace", "PriorityClass", "ClusterRole", "ClusterRoleBinding",
        "CustomResourceDefinition", "CSIDriver", "CSINode",
    ]
    /// Kinds that hold the cluster's state. Applying a manifest does not move or rebind them, and deleting a release
    /// leaves them.
    private static let stateKinds: Set<String> = [
        "Pod", "Node", "PersistentVolume", "PersistentVolumeClaim", "Namespace",
    ]

    package init(_ kind: String, _ namespace: String?, _ name: String) {
        self.kind = kind
        self.namespace = namespace
        self.name = name
    }

    /// - Parameter list: the kind of the list that holds it; the items of a PodList need not state theirs.
    package init?(_ object: YAMLNode, in list: String? = nil) {
        guard let kind = object["kind"]?.text ?? list.map({ String($0.dropLast("List".count)) }),
            let name = object["metadata"]?["name"]?.text
        else { return nil }
        self.kind = kind
        self.name = name
        namespace = Self.clusterScopedKinds.contains(kind) ? nil : object["metadata"]?["namespace"]?.text
    }

    package var isNamespaced: Bool { !Self.clusterScopedKinds.contains(kind) }
    package var isState: Bool { Self.stateKinds.contains(kind) }
    package var isWorkload: Bool { kind == "StatefulSet" || kind == "Deployment" }

    /// The name used in findings: `statefulset/redis`.
    package var reference: String { "\(kind.lowercased())/\(PrintableText.line(of: name))" }

    /// A key without a namespace matches one with any.
    package func matches(_ other: ObjectKey) -> Bool {
        kind == other.kind && name == other.name
            && (namespace == nil || other.namespace == nil || namespace == other.namespace)
    }
}

/// One object of a model's documents, which may be an item of a list.
package struct ListedObject {
    /// The index of the object's document, and its index in that document's `items`; nil if the document is no list.
    package struct Position: Hashable {
        let document: Int
        let item: Int?
    }

    package let position: Position
    package let key: ObjectKey
    package let node: YAMLNode
    /// Whether the object was printed by a cluster, rather than written by a person or a template.
    package var isLive: Bool

    package static func all(in documents: [YAMLNode]) -> [ListedObject] {
        documents.enumerated().flatMap { index, document -> [ListedObject] in
            guard let items = items(of: document) else {
                guard let key = ObjectKey(document) else { return [] }
                let position = Position(document: index, item: nil)
                return [ListedObject(position: position, key: key, node: document, isLive: isLive(document))]
            }
            let keys = items.map { ObjectKey($0, in: document["kind"]?.text) }
            // Tools that tidy a dump remove the uids, but a list with running pods is still a dump.
            let isDump = zip(keys, items).contains { key, item in key?.kind == "Pod" && isLive(item) }
            return items.indices.compactMap { item in
                keys[item].map { key in
                    ListedObject(
                        position: Position(document: index, item: item), key: key, node: items[item],
                        isLive: isDump || isLive(items[item]))
                }
            }
        }
    }

    /// The documents with some objects replaced, and those that map to nil removed.
    package static func editing(_ documents: [YAMLNode], _ edits: [Position: YAMLNode?]) -> [YAMLNode] {
        let editedDocuments = Set(edits.keys.map(\.document))
        return documents.enumerated().compactMap { index, document in
            guard editedDocuments.contains(index) else { return document }
            guard let items = items(of: document) else { return edits[Position(document: index, item: nil)] ?? nil }
            let kept = items.indices.compactMap { item -> YAMLNode? in
                guard let edit = edits[Position(document: index, item: item)] else { return items[item] }
                return edit
            }
            return document.replacing(["items"], by: YAMLNode(content: .sequence(kept), location: document.location))
        }
    }

    private static func items(of document: YAMLNode) -> [YAMLNode]? {
        document["kind"]?.text?.hasSuffix("List") == true ? document["items"]?.elements : nil
    }

    /// Whether the object has fields that only a cluster assigns. A status without values does not count, because
    /// `kubectl create --dry-run` prints one too.
    private static func isLive(_ object: YAMLNode) -> Bool {
        ["uid", "resourceVersion"].contains { object["metadata"]?[$0]?.text?.isEmpty == false }
            || object["status"]?.isBlank == false
    }

    /// Splits an array, such as the output of `jq .items`, into its objects.
    package static func apart(_ documents: [YAMLNode]) -> [YAMLNode] {
        documents.flatMap { document -> [YAMLNode] in
            guard let elements = document.elements, elements.allSatisfy({ $0.entries != nil }) else {
                return [document]
            }
            return elements
        }
    }
}

extension YAMLNode {
    /// The object as `kubectl apply -n` or `helm install -n` creates it.
    package func placed(inNamespace name: String?) -> YAMLNode {
        guard let name, let key = ObjectKey(self), key.isNamespaced, key.namespace == nil else { return self }
        return setting(["metadata", "namespace"], to: YAMLNode(content: .scalar(name, .quoted), location: location))
    }

    /// Whether any of its values contains a word.
    package func mentions(_ word: String) -> Bool {
        if let text { return text.contains(word) }
        return (entries?.map(\.value) ?? elements ?? []).contains { $0.mentions(word) }
    }

    /// Whether the node contains only the zero values that the API server omits.
    package var isBlank: Bool {
        if let children = entries?.map(\.value) ?? elements { return children.allSatisfy(\.isBlank) }
        return ["", "0", "false"].contains(text ?? "")
    }
}

extension YAMLNode {
    /// This mapping with the value at a path of keys replaced or added; nil if the path runs through a value that is
    /// not a mapping.
    package func replacing(_ path: ArraySlice<String>, by value: YAMLNode) -> YAMLNode? {
        guard let key = path.first else { return value }
        guard var entries = isNull ? [] : entries else { return nil }
        let position =
            entries.firstIndex { $0.key == key } ?? entries.firstIndex { Spelling.plain($0.key) == Spelling.plain(key) }
        let child = position.map { entries[$0].value } ?? YAMLNode(content: .mapping([]), location: value.location)
        guard let replaced = child.replacing(path.dropFirst(), by: value) else { return nil }
        if let position {
            entries[position].value = replaced
        } else {
            entries.append(Entry(key: key, keyLocation: value.location, value: replaced))
        }
        return YAMLNode(content: .mapping(entries), location: location)
    }
}

package import SavedText

/// A YAML value that is built in Swift and has no source location yet. Values taken from the user's file keep theirs.
enum YAMLDraft {
    case text(String)
    case list([YAMLDraft])
    case mapping([(key: String, value: YAMLDraft)])
    /// A value from the user's file. Nil is left out of lists and mappings.
    case copied(YAMLNode?)

    static var absent: YAMLDraft { .copied(nil) }

    static func number(_ number: Int) -> YAMLDraft { .text(String(number)) }

    static func texts(_ texts: [String]) -> YAMLDraft { .list(texts.map(YAMLDraft.text)) }

    /// The elements of a list from the user's file.
    static func copies(_ nodes: [YAMLNode]) -> [YAMLDraft] { nodes.map(YAMLDraft.copied) }

    /// An entry of a container's `env`.
    static func variable(_ name: String, _ value: String) -> YAMLDraft { ["name": .text(name), "value": .text(value)] }

    static func variable(_ name: String, field: String) -> YAMLDraft {
        ["name": .text(name), "valueFrom": ["fieldRef": ["fieldPath": .text(field)]]]
    }

    static func variable(_ name: String, secret: String, key: String) -> YAMLDraft {
        ["name": .text(name), "valueFrom": ["secretKeyRef": ["name": .text(secret), "key": .text(key)]]]
    }

    static func mount(_ volume: String, at path: String) -> YAMLDraft {
        ["name": .text(volume), "mountPath": .text(path)]
    }

    /// The value, with one source location for all generated parts.
    func node(at location: InputLocation) -> YAMLNode {
        switch self {
        case .text(let text):
            return YAMLNode(content: .scalar(text, .quoted), location: location)
        case .list(let elements):
            return YAMLNode(
                content: .sequence(elements.filter(\.isPresent).map { $0.node(at: location) }), location: location)
        case .mapping(let pairs):
            let entries = pairs.filter(\.value.isPresent).map { key, draft in
                let value = draft.node(at: location)
                return YAMLNode.Entry(key: key, keyLocation: value.location, value: value)
            }
            return YAMLNode(content: .mapping(entries), location: location)
        case .copied(let node):
            return node ?? YAMLNode(content: .scalar("", .plain), location: location)
        }
    }

    /// The value with the source location of the field that it is derived from, if that field exists.
    func placed(at field: YAMLNode?) -> YAMLDraft {
        guard let field else { return self }
        return .copied(node(at: field.location))
    }

    private var isPresent: Bool {
        if case .copied(nil) = self { false } else { true }
    }
}

extension YAMLDraft: ExpressibleByStringInterpolation, ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral {
    init(stringLiteral text: String) { self = .text(text) }

    init(arrayLiteral elements: YAMLDraft...) { self = .list(elements) }

    init(dictionaryLiteral pairs: (String, YAMLDraft)...) { self = .mapping(pairs.map { (key: $0.0, value: $0.1) }) }
}

extension YAMLNode {
    /// The value at a path of keys.
    package func value(at path: [String]) -> YAMLNode? { path.reduce(self) { node, key in node?[key] } }

    /// This mapping with a value set at a path, or removed if it is nil.
    package func setting(_ path: [String], to value: YAMLNode?) -> YAMLNode {
        if let value { return replacing(path[...], by: value) ?? self }
        guard let last = path.last, let parent = self.value(at: path.dropLast()), let entries = parent.entries else {
            return self
        }
        let rest = YAMLNode(content: .mapping(entries.filter { $0.key != last }), location: parent.location)
        return replacing(path.dropLast(), by: rest) ?? self
    }

    /// This mapping with more elements in the list at a path.
    func appending(_ drafts: [YAMLDraft], to path: [String]) -> YAMLNode {
        let list = value(at: path)
        // A value that is not a list stays, so that its reader reports it.
        if let list, list.elements == nil, !list.isNull { return self }
        return setting(path, to: YAMLDraft.list(YAMLDraft.copies(list?.elements ?? []) + drafts).node(at: location))
    }
}

package import SavedText
package import SystemModel

/// Tree operations on `Fragment`, the YAML value without source locations that Rehearse uses to write manifests.
extension Fragment {
    package static let null = Fragment.plain("null")

    package init(_ node: YAMLNode) {
        switch node.content {
        case .mapping(let entries): self = .map(entries.map { Entry($0.key, Fragment($0.value)) })
        case .sequence(let elements): self = .list(elements.map(Fragment.init))
        case .scalar where node.isNull: self = .null
        case .scalar(let text, let style):
            let isBoolean =
                text.utf8.count <= 5 && ["true", "false", "yes", "no", "on", "off"].contains(text.lowercased())
            let isNumber = text.last?.isNumber == true && Double(text) != nil
            self = style == .plain && (isBoolean || isNumber) ? .plain(text) : .string(text)
        }
    }

    package func node(at location: InputLocation) -> YAMLNode {
        let content: YAMLNode.Content =
            switch self {
            case .plain(let text): .scalar(text, .plain)
            case .string, .script: .scalar(text ?? "", .quoted)
            case .list(let items): .sequence(items.map { $0.node(at: location) })
            case .map(let entries):
                .mapping(entries.map { .init(key: $0.key, keyLocation: location, value: $0.value.node(at: location)) })
            }
        return YAMLNode(content: content, location: location)
    }

    package var entries: [Entry]? { if case .map(let entries) = self { entries } else { nil } }
    package var items: [Fragment]? { if case .list(let items) = self { items } else { nil } }

    /// The value at a path of keys. Setting it creates intermediate mappings, and setting nil removes it.
    package subscript(at path: [String]) -> Fragment? {
        get { path.reduce(self) { fragment, key in fragment?[key] } }
        set {
            guard let key = path.first else { return self = newValue ?? .null }
            var entries = self.entries ?? []
            var child = newValue
            if path.count > 1 {
                guard newValue != nil || self[key] != nil else { return }
                child = self[key] ?? .map([])
                child?[at: Array(path.dropFirst())] = newValue
            }
            if let index = entries.firstIndex(where: { $0.key == key }) {
                if let child { entries[index] = Entry(key, child) } else { entries.remove(at: index) }
            } else if let child {
                entries.append(Entry(key, child))
            }
            self = .map(entries)
        }
    }

    /// Returns a copy with the entries of another mapping. Mappings are merged, and other values are replaced.
    package func overlaid(with other: Fragment) -> Fragment {
        guard entries != nil, let added = other.entries else { return other }
        var result = self
        for entry in added { result[at: [entry.key]] = self[entry.key]?.overlaid(with: entry.value) ?? entry.value }
        return result
    }

    /// Whether the fragments are equal, ignoring key order and scalar style.
    package func isSame(as other: Fragment) -> Bool {
        if let entries, let others = other.entries {
            return entries.count == others.count && entries.allSatisfy { other[$0.key]?.isSame(as: $0.value) ?? false }
        }
        if let items, let others = other.items { return items.elementsEqual(others) { $0.isSame(as: $1) } }
        return text != nil && text == other.text
    }

    /// Every scalar, in order.
    package var texts: [String] {
        if let text { return [text] }
        let children = entries?.map(\.value) ?? items ?? []
        return children.flatMap(\.texts)
    }

    /// Returns a copy that uses block scalars for multi-line texts if possible.
    package var readable: Fragment {
        switch self {
        case .map(let entries): return .map(entries.map { Entry($0.key, $0.value.readable) })
        case .list(let items): return .list(items.map(\.readable))
        case .string(let text):
            let hasNoControlCharacters = text.unicodeScalars.allSatisfy {
                $0 == "\n" || $0.properties.generalCategory != .control
            }
            // A `|` block ends with exactly one line break, and leading whitespace would be read as indentation.
            guard hasNoControlCharacters, text.hasSuffix("\n"), !text.hasSuffix("\n\n"),
                text.first?.isWhitespace == false
            else {
                return self
            }
            return .script(text.dropLast().split(separator: "\n", omittingEmptySubsequences: false).map(String.init))
        case .plain, .script: return self
        }
    }

    /// The text of a YAML file with these documents.
    package static func file(of documents: [Fragment], comments: [String] = []) -> String {
        comments.map { "# \(PrintableText.line(of: $0))\n" }.joined()
            + documents.map { $0.readable.yaml().joined(separator: "\n") + "\n" }.joined(separator: "---\n")
    }
}

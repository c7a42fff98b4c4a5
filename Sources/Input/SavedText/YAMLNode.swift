/// One value of a YAML or JSON document, with its source location. Anchors are expanded and merge keys applied.
package struct YAMLNode: Sendable {
    package enum Content: Sendable {
        case scalar(String, Style)
        case mapping([Entry])
        case sequence([YAMLNode])
    }

    /// How a scalar was written: only a plain one can be null, and only a literal block has lines of its own.
    package enum Style: Sendable { case plain, quoted, block }

    package struct Entry: Sendable {
        package var key: String
        package var keyLocation: InputLocation
        package var value: YAMLNode

        package init(key: String, keyLocation: InputLocation, value: YAMLNode) {
            self.key = key
            self.keyLocation = keyLocation
            self.value = value
        }
    }

    package var content: Content
    package var location: InputLocation
    /// For an object: warnings about lookalike characters and repeated keys in its text.
    package var remarks: [Diagnostic] = []

    package init(content: Content, location: InputLocation) {
        self.content = content
        self.location = location
    }

    /// The text of a scalar; nil for a mapping, a sequence or null.
    package var text: String? {
        guard case .scalar(let text, _) = content, !isNull else { return nil }
        return text
    }

    package var isNull: Bool {
        guard case .scalar(let text, .plain) = content, text.utf8.count < 5 else { return false }
        switch text {
        case "", "~", "null", "Null", "NULL": return true
        default: return false
        }
    }

    package var entries: [Entry]? {
        guard case .mapping(let entries) = content else { return nil }
        return entries
    }

    package var elements: [YAMLNode]? {
        guard case .sequence(let elements) = content else { return nil }
        return elements
    }

    /// The value under a key of a mapping.
    package subscript(key: String) -> YAMLNode? {
        guard case .mapping(let entries) = content else { return nil }
        for index in entries.indices where entries[index].key == key { return entries[index].value }
        return nil
    }

    /// The value as messages describe it: "5s", "a list", "a mapping", "nothing".
    package var displayName: String {
        switch content {
        case .scalar(let text, _): isNull ? "nothing" : "\"\(Self.shortened(text))\""
        case .mapping: "a mapping"
        case .sequence: "a list"
        }
    }

    /// One line of at most 60 characters, without terminal control characters.
    package static func shortened(_ text: String) -> String {
        let oneLine = PrintableText.line(of: String(text.prefix(61)))
        return oneLine.count > 60 ? String(oneLine.prefix(57)) + "..." : oneLine
    }
}

extension YAMLNode {
    /// Whether both have the same content in the same order, regardless of position and quoting.
    package func hasSameContent(as other: YAMLNode) -> Bool {
        switch (content, other.content) {
        case (.scalar(let one, _), .scalar(let two, _)): one == two
        case (.mapping(let one), .mapping(let two)):
            one.count == two.count
                && zip(one, two).allSatisfy { $0.key == $1.key && $0.value.hasSameContent(as: $1.value) }
        case (.sequence(let one), .sequence(let two)):
            one.count == two.count && zip(one, two).allSatisfy { $0.hasSameContent(as: $1) }
        default: false
        }
    }
}

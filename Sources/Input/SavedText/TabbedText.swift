/// Reads tab-indented YAML if it means the same at every tab width.
enum TabbedText {
    /// The documents, if all tab widths that parse give the same result; nil if no tab can be the cause of the error.
    static func documents(
        of text: EditedText, counting nodes: inout Int,
        leavingOut unread: YAMLReader.Unread
    ) throws(Diagnostic) -> [YAMLNode]? {
        var readings: [(documents: [YAMLNode], nodes: Int)] = []
        var errors: [Diagnostic] = []
        let texts = YAMLText.withoutTabs(text)
        for spaced in texts where spaced.text != text.text {
            var count = nodes
            do throws(Diagnostic) {
                readings.append((try YAMLReader.documents(of: spaced, counting: &count, leavingOut: unread), count))
            } catch {
                errors.append(error)
            }
        }
        guard let first = readings.first else {
            // The same error at every width is not caused by tabs.
            guard let other = errors.first, errors.count == texts.count, errors.allSatisfy({ $0 == other }),
                !isMixed(text, at: other.location)
            else { return nil }
            throw other
        }
        for other in readings.dropFirst() {
            guard let location = difference(first.documents, other.documents) else { continue }
            throw Diagnostic(
                at: location, "tabs mixed with spaces",
                "the line's indentation depends on the tab width, so its nesting is ambiguous",
                instead: "indent all lines with spaces")
        }
        nodes = first.nodes
        return first.documents
    }

    /// Whether a line and the one above it are indented with different characters.
    private static func isMixed(_ text: EditedText, at location: InputLocation) -> Bool {
        guard case .file(_, let number, _) = location, number > 1 else { return false }
        let indents = text.lines.dropFirst(number - 2).prefix(2).map { $0.prefix { $0 == " " || $0 == "\t" } }
        return indents.count == 2 && indents.allSatisfy { !$0.isEmpty }
            && indents[0].contains("\t") != indents[1].contains("\t")
    }

    /// The first place where the lists of values differ.
    private static func difference(_ one: [YAMLNode], _ other: [YAMLNode]) -> InputLocation? {
        for (left, right) in zip(one, other) {
            if let location = difference(left, right) { return location }
        }
        guard one.count != other.count else { return nil }
        let longer = one.count > other.count ? one : other
        return longer[min(one.count, other.count)].location
    }

    private static func difference(_ one: YAMLNode, _ other: YAMLNode) -> InputLocation? {
        switch (one.content, other.content) {
        case (.scalar(let left, _), .scalar(let right, _)): return left == right ? nil : one.location
        case (.sequence(let left), .sequence(let right)): return difference(left, right)
        case (.mapping(let left), .mapping(let right)):
            for (entry, counterpart) in zip(left, right) {
                if entry.key != counterpart.key { return entry.keyLocation }
                if let location = difference(entry.value, counterpart.value) { return location }
            }
            guard left.count != right.count else { return nil }
            return (left.count > right.count ? left : right)[min(left.count, right.count)].keyLocation
        // One side is null, and the other has the nested value.
        default: return one.isNull ? other.location : one.location
        }
    }
}

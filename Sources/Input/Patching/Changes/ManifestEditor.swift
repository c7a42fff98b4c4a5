import FoundationEssentials
import Manifests
import SavedText
import SystemModel

/// Changes the text of a manifest as little as possible, so that comments, order and style stay. The result must be
/// read again: `EditedManifest` does that.
///
/// Lines and columns in positions start at 1, but indices of `patch.lines` start at 0. "Flow" is YAML's bracketed
/// style. An editing method returns false if it can't make its edit in place.
struct ManifestEditor {
    private(set) var patch: TextPatch
    /// If false, the whole entry of a changed scalar is replaced, which works for any style.
    private let editsScalars: Bool

    init(_ file: SourceFile, editsScalars: Bool) {
        patch = TextPatch(file.lines)
        self.editsScalars = editsScalars
    }

    /// Makes a value equal to the target. False if its text can't be edited in place. Some edits may have been recorded
    /// by then, so use a copy of the editor if there is a fallback.
    mutating func change(_ node: YAMLNode, to target: Fragment) -> Bool {
        if Fragment(node).isSame(as: target) { return true }
        if let entries = target.entries, node.entries?.isEmpty == false { return change(node, entries) }
        if let items = target.items, node.elements?.isEmpty == false, !items.isEmpty { return change(node, items) }
        guard editsScalars, case .scalar(let old, let style) = node.content, !node.isNull, let new = target.text,
            let start = node.location.textPosition
        else { return false }
        return style == .block ? changeBlock(at: start, old, new) : changeScalar(at: start, old, target)
    }

    // MARK: Mappings

    private mutating func change(_ node: YAMLNode, _ entries: [Fragment.Entry]) -> Bool {
        guard let start = node.location.textPosition, let oldEntries = node.entries else { return false }
        // A key from a merge (<<) is written at its anchor, which must not change. It is overridden instead.
        let writtenHere = oldEntries.filter { $0.keyLocation.textPosition.map { $0 >= start } ?? false }
        var new: [Fragment.Entry] = []
        for entry in entries where node[entry.key].map(Fragment.init)?.isSame(as: entry.value) != true {
            guard let old = writtenHere.first(where: { $0.key == entry.key }) else {
                new.append(entry)
                continue
            }
            guard change(old, to: entry, in: node) else { return false }
        }
        for old in oldEntries where !entries.contains(where: { $0.key == old.key }) {
            guard !isFlow(node), let key = old.keyLocation.textPosition, key >= start, beginsLine(key) else {
                return false
            }
            let end = patch.end(ofKeyAt: key)
            let keptComments = comments(from: key, to: end, besides: old.value).map { "\($0)\n" }.joined()
            patch.replace(.init(line: key.line, column: 1), .init(line: end, column: 1), by: keptComments)
        }
        return new.isEmpty || add(new, to: node)
    }

    private mutating func change(_ old: YAMLNode.Entry, to entry: Fragment.Entry, in node: YAMLNode) -> Bool {
        guard let key = old.keyLocation.textPosition, let value = old.value.location.textPosition else { return false }
        // An alias has the position of its anchor, which must not change.
        let isAlias = value < key
        var inPlace = self
        if !isAlias, inPlace.change(old.value, to: entry.value) {
            self = inPlace
            return true
        }
        if isFlow(node) {
            guard !isAlias, let end = patch.end(ofFlowAt: value) else { return false }
            patch.replace(value, end, by: entry.value.json)
            return true
        }
        let end = patch.end(ofKeyAt: key)
        let keptComments = comments(from: key, to: end, besides: old.value)
        let lines = Fragment.map([entry]).readable.yaml(indent: key.column - 1)
        let text = (beginsLine(key) ? keptComments + lines : lines + keptComments).joined(separator: "\n").dropFirst(
            key.column - 1)
        // `end` is the one-based line after the entry.
        let endOfEntry = TextPatch.Position(line: end - 1, column: patch.lines[end - 2].unicodeScalars.count + 1)
        patch.replace(key, endOfEntry, by: String(text))
        return true
    }

    /// The comments among the lines of an entry, each on a line with the key's indentation.
    private func comments(from key: TextPatch.Position, to end: Int, besides value: YAMLNode) -> [String] {
        let texts = Fragment(value).texts
        return patch.lines[(key.line - 1)..<(end - 1)].compactMap { line in
            guard let marker = (" " + line).firstRange(of: " #") else { return nil }
            let comment = (" " + line)[marker.lowerBound...].dropFirst()
            let firstWords = comment.prefix { !"\"'\\".contains($0) }
            let isPartOfValue = texts.contains { $0.contains(firstWords) }
            return isPartOfValue ? nil : String(repeating: " ", count: key.column - 1) + comment
        }
    }

    private mutating func add(_ entries: [Fragment.Entry], to node: YAMLNode) -> Bool {
        guard let start = node.location.textPosition, let oldEntries = node.entries else { return false }
        if isFlow(node) {
            let inside = TextPatch.Position(line: start.line, column: start.column + 1)
            let texts = entries.map { "\(Fragment.json($0.key)): \($0.value.json)" }
            let isMultiline = patch.lines[start.line - 1].unicodeScalars.count <= start.column
            guard isMultiline, patch.lines.indices.contains(start.line) else {
                patch.insert(texts.joined(separator: ", ") + ", ", at: inside)
                return true
            }
            // Put each entry on its own line, like its neighbours.
            let blanks = String(patch.lines[start.line].prefix { $0 == " " || $0 == "\t" })
            patch.insert(texts.map { "\n\(blanks)\($0)," }.joined(), at: inside)
            return true
        }
        guard let last = oldEntries.compactMap(\.keyLocation.textPosition).max(), last >= start else { return false }
        patch.insert(
            lines: Fragment.map(entries).readable.yaml(indent: last.column - 1), before: patch.end(ofKeyAt: last))
        return true
    }

    private func isFlow(_ node: YAMLNode) -> Bool {
        node.location.textPosition.map { patch.character(at: $0) == "{" } ?? false
    }

    private func beginsLine(_ position: TextPatch.Position) -> Bool {
        patch.lines[position.line - 1].prefix(position.column - 1).allSatisfy { $0 == " " }
    }

    // MARK: Lists

    private mutating func change(_ list: YAMLNode, _ items: [Fragment]) -> Bool {
        guard let start = list.location.textPosition, let old = list.elements else { return false }
        let positions = old.compactMap(\.location.textPosition)
        // An alias has the position of its anchor, outside the list.
        guard positions.count == old.count, positions.allSatisfy({ $0 >= start }) else { return false }
        if items.count == old.count - 1 {
            let index = zip(old, items).prefix { Fragment($0).isSame(as: $1) }.count
            return remove(at: index, positions, isFlow: patch.character(at: start) == "[")
        }
        // In brackets a script would be one long line, so the caller writes the list again.
        if patch.character(at: start) == "[", items.count > old.count,
            items.contains(where: { $0.text?.unicodeScalars.contains("\n") == true })
        {
            return false
        }
        guard items.count >= old.count, zip(old, items).allSatisfy({ change($0, to: $1) }) else { return false }
        return items.dropFirst(old.count).allSatisfy { add($0, after: old[old.count - 1], in: list) }
    }

    /// Inserts an item after another item of its list.
    mutating func add(_ item: Fragment, after last: YAMLNode, in list: YAMLNode) -> Bool {
        guard let start = list.location.textPosition, let position = last.location.textPosition else { return false }
        if patch.character(at: start) == "[" {
            guard let end = patch.end(ofFlowAt: position) else { return false }
            patch.insert(", \(item.json)", at: end)
            return true
        }
        guard let (indent, end) = extent(ofItemAt: position) else { return false }
        patch.insert(lines: Fragment.list([item.readable]).yaml(indent: indent), before: end)
        return true
    }

    private mutating func remove(at index: Int, _ positions: [TextPatch.Position], isFlow: Bool) -> Bool {
        if !isFlow {
            guard let (_, end) = extent(ofItemAt: positions[index]) else { return false }
            patch.replace(.init(line: positions[index].line, column: 1), .init(line: end, column: 1), by: "")
        } else if index + 1 < positions.count {
            patch.replace(positions[index], positions[index + 1], by: "")
        } else {
            guard let from = patch.end(ofFlowAt: positions[index - 1]), let to = patch.end(ofFlowAt: positions[index])
            else { return false }
            patch.replace(from, to, by: "")
        }
        return true
    }

    /// The indentation of a list item's dash, and the line after the item.
    private func extent(ofItemAt position: TextPatch.Position) -> (indent: Int, end: Int)? {
        let line = patch.lines[position.line - 1]
        guard let dash = line.prefix(position.column - 1).lastIndex(of: "-") else { return nil }
        let indent = line.distance(from: line.startIndex, to: dash)
        return (indent, patch.end(ofKeyAt: .init(line: position.line, column: indent + 2)))
    }

    /// Appends a document. If the last line is not ended, the document goes before the last one, because a new line
    /// break would become part of a block scalar.
    mutating func add(document: Fragment) {
        let isJSON = patch.lines.first { !$0.allSatisfy(\.isWhitespace) }?.first { $0 != " " } == "{"
        let lines = isJSON ? [document.json] : document.yaml()
        if isJSON || patch.lines.last?.isEmpty ?? true {
            patch.insert(lines: ["---"] + lines, before: patch.lines.count + 1)
        } else if let separator = patch.lines.lastIndex(where: { $0.hasPrefix("---") }) {
            patch.insert(lines: ["---"] + lines, before: separator + 1)
        } else {
            patch.insert(lines: lines + ["---"], before: 1)
        }
    }

    // MARK: Scalars

    private mutating func changeScalar(at start: TextPatch.Position, _ old: String, _ target: Fragment) -> Bool {
        let new = target.text ?? ""
        let character = patch.character(at: start)
        guard !new.unicodeScalars.contains("\n") || character == "\"" else { return false }
        if character == "\"" || character == "'" {
            guard let end = patch.end(ofFlowAt: start) else { return false }
            patch.replace(start, end, by: character == "'" && !new.contains("'") ? "'\(new)'" : target.json)
            return true
        }
        // A number or a boolean that must stay a string needs quotes.
        let isWords = new.contains(" ") && new.first == old.first
        let end = TextPatch.Position(line: start.line, column: start.column + old.unicodeScalars.count)
        patch.replace(start, end, by: isWords ? new : target.yaml().joined())
        return true
    }

    /// Replaces the lines of a `|` block from the first one that differs to its end.
    private mutating func changeBlock(at header: TextPatch.Position, _ old: String, _ new: String) -> Bool {
        func lines(_ text: String) -> [String] {
            (text.hasSuffix("\n") ? String(text.dropLast()) : text).components(separatedBy: "\n")
        }
        let before = lines(old)
        let after = lines(new)
        guard patch.character(at: header) == "|", let firstNonEmptyLine = before.firstIndex(where: { !$0.isEmpty }),
            header.line + before.count <= patch.lines.count
        else { return false }
        let indent = patch.lines[header.line + firstNonEmptyLine].dropLast(before[firstNonEmptyLine].count)
        let unchangedLineCount = min(zip(before, after).prefix { $0 == $1 }.count, before.count - 1, after.count - 1)
        let text = after[unchangedLineCount...].map { $0.isEmpty ? "" : indent + $0 }.joined(separator: "\n")
        let last = header.line + before.count
        let end = TextPatch.Position(line: last, column: patch.lines[last - 1].unicodeScalars.count + 1)
        patch.replace(.init(line: header.line + unchangedLineCount + 1, column: 1), end, by: text)
        return true
    }
}

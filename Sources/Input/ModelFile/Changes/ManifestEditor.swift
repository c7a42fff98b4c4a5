import SavedText
import SystemModel

/// Makes minimal edits to the text of a manifest, preserving comments, order and style.
struct ManifestEditor {
    private(set) var patch: TextPatch

    init(_ file: SourceFile) { patch = TextPatch(file.lines) }

    /// Sets keys in a mapping. Mappings are merged, and other values are replaced. False if the text can't be edited.
    mutating func set(_ entries: [Fragment.Entry], in node: YAMLNode) -> Bool {
        var new: [Fragment.Entry] = []
        for entry in entries {
            guard let old = node.entries?.first(where: { $0.key == entry.key }) else {
                new.append(entry)
                continue
            }
            if case .map(let inner) = entry.value, old.value.entries?.isEmpty == false {
                guard set(inner, in: old.value) else { return false }
            } else if !replace(old, by: entry, in: node) {
                return false
            }
        }
        return new.isEmpty || add(new, to: node)
    }

    /// Appends an item to a list, creating the list if needed.
    mutating func append(_ item: Fragment, to key: String, in node: YAMLNode) -> Bool {
        guard let old = node.entries?.first(where: { $0.key == key }), let last = old.value.elements?.last else {
            return set([.init(key, .list([item]))], in: node)
        }
        return add(item, after: last, in: old.value)
    }

    /// Inserts an item after another item of its list.
    mutating func add(_ item: Fragment, after last: YAMLNode, in list: YAMLNode) -> Bool {
        guard let start = list.place.textPosition, let position = last.place.textPosition else { return false }
        if patch.sign(at: start) == "[" {
            guard let end = patch.end(ofFlowAt: position) else { return false }
            patch.insert(", \(item.json)", at: end)
            return true
        }
        guard let (indent, end) = extent(ofItemAt: position) else { return false }
        patch.insert(lines: Fragment.list([item]).yaml(indent: indent), before: end)
        return true
    }

    /// Takes the item with this `name` out of a list.
    mutating func remove(named name: String, from key: String, in node: YAMLNode) -> Bool {
        guard let list = node[key], let items = list.elements, let start = list.place.textPosition,
            let index = items.firstIndex(where: { $0["name"]?.text == name })
        else { return false }
        guard items.count > 1 else { return set([.init(key, .list([]))], in: node) }
        let positions = items.compactMap(\.place.textPosition)
        // An alias has the position of its anchor, outside the list.
        guard positions.count == items.count, positions.allSatisfy({ $0 >= start }) else { return false }
        if patch.sign(at: start) != "[" {
            guard let (_, end) = extent(ofItemAt: positions[index]) else { return false }
            patch.replace(.init(line: positions[index].line, column: 1), .init(line: end, column: 1), by: "")
        } else if index + 1 < items.count {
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

    /// One more document at the end.
    mutating func add(document: Fragment) {
        let isJSON = patch.lines.first { !$0.allSatisfy(\.isWhitespace) }?.first { $0 != " " } == "{"
        patch.insert(lines: ["---"] + (isJSON ? [document.json] : document.yaml()), before: patch.lines.count + 1)
    }

    // MARK: Entries

    private func isFlow(_ node: YAMLNode) -> Bool {
        node.place.textPosition.map { patch.sign(at: $0) == "{" } ?? false
    }

    private mutating func add(_ entries: [Fragment.Entry], to node: YAMLNode) -> Bool {
        guard let start = node.place.textPosition, let known = node.entries else { return false }
        if isFlow(node) {
            let isEmpty = known.isEmpty
            let inside = TextPatch.Position(line: start.line, column: start.column + 1)
            let texts = entries.map { "\(Fragment.json($0.key)): \($0.value.json)" }
            let isSpread = !isEmpty && patch.lines[start.line - 1].unicodeScalars.count <= start.column
            guard isSpread, patch.lines.indices.contains(start.line) else {
                patch.insert(texts.joined(separator: ", ") + (isEmpty ? "" : ", "), at: inside)
                return true
            }
            // Each on a line of its own, as its neighbours are.
            let blanks = String(patch.lines[start.line].prefix { $0 == " " || $0 == "\t" })
            patch.insert(texts.map { "\n\(blanks)\($0)," }.joined(), at: inside)
            return true
        }
        guard let last = known.compactMap(\.keyPlace.textPosition).max(), last >= start else { return false }
        let lines = Fragment.map(entries).yaml(indent: last.column - 1)
        patch.insert(lines: lines, before: patch.end(ofKeyAt: last))
        return true
    }

    private mutating func replace(_ old: YAMLNode.Entry, by entry: Fragment.Entry, in node: YAMLNode) -> Bool {
        guard let key = old.keyPlace.textPosition, let value = old.value.place.textPosition else { return false }
        if isFlow(node) {
            guard let end = patch.end(ofFlowAt: value) else { return false }
            patch.replace(value, end, by: entry.value.json)
            return true
        }
        let end = patch.end(ofKeyAt: key)
        let lines = Fragment.map([entry]).yaml(indent: key.column - 1)
        let text = lines.joined(separator: "\n").dropFirst(key.column - 1)
        let last = patch.lines[end - 2]
        patch.replace(key, .init(line: end - 1, column: last.unicodeScalars.count + 1), by: String(text))
        return true
    }
}

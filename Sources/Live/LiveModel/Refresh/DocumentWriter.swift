import InputFields
import SavedText

/// Writes a merged document as YAML, with the comments of the new import and those that the user has added.
struct DocumentWriter {
    private struct Line {
        var text: String
        /// The lines on which its key or item begins in the old and in the new file.
        var old: Int?
        var new: Int?
    }

    private struct Comment {
        let line: Int
        let text: Substring
        /// It follows a value on the same line.
        let isTrailing: Bool
    }

    private let old: SourceFile
    private let oldRoot: YAMLNode
    private let newRoot: YAMLNode
    private var ownComments: [Comment]
    private let importedComments: [Comment]
    private var laterDocuments: [Substring] = []

    /// The beginnings of the headings of an import, which have its date.
    private static let headings: [String] = ["# The cluster of ", "# The cluster's data and ", "# LATENCY LATEST: "]

    init(old: SourceFile, _ oldRoot: YAMLNode, new: SourceFile, _ newRoot: YAMLNode, base: SourceFile?) {
        self.old = old
        self.oldRoot = oldRoot
        self.newRoot = newRoot
        importedComments = Self.comments(in: new)
        let known = Set((importedComments + (base.map(Self.comments) ?? [])).map(\.text))
        ownComments = Self.comments(in: old).filter { comment in
            !known.contains(comment.text) && !(base == nil && Self.headings.contains(where: comment.text.hasPrefix))
        }
    }

    /// Copies the user's further documents, such as scenarios.
    mutating func keepDocuments(from second: YAMLNode) {
        let firstLine: Int = second.location.line ?? old.lines.count
        guard let start = old.lines.prefix(firstLine).lastIndex(where: { $0.hasPrefix("---") }) else { return }
        laterDocuments = Array(old.lines[start...])
        while laterDocuments.last == "" { laterDocuments.removeLast() }
        ownComments.removeAll { $0.line > start }
    }

    func text(of root: YAMLNode) -> String {
        let lines: [Line] = lines(of: root, old: oldRoot, new: newRoot, indentation: "")
        // A comment belongs to the first key or item that does not begin before it.
        func owners(_ comments: [Comment], _ number: (Line) -> Int?) -> [Int: [Comment]] {
            Dictionary(grouping: comments) { comment in
                let later = lines.indices.compactMap { index in number(lines[index]).map { (line: $0, index: index) } }
                return later.filter { $0.line >= comment.line }.min { $0.line < $1.line }?.index ?? lines.count
            }
        }
        let imported: [Int: [Comment]] = owners(importedComments, \.new)
        let own: [Int: [Comment]] = owners(ownComments, \.old)
        var output: [String] = []
        for index in 0...lines.count {
            let line: Line? = index < lines.count ? lines[index] : nil
            let indentation: Substring = line?.text.prefix { $0 == " " } ?? "  "
            var trailing: String = ""
            for comment in imported[index, default: []] + own[index, default: []] {
                if comment.isTrailing, comment.line == line?.old {
                    trailing = "  \(comment.text)"
                } else {
                    output.append("\(indentation)\(comment.text)")
                }
            }
            if let line { output.append(line.text + trailing) }
        }
        return (output + laterDocuments.map(String.init)).joined(separator: "\n") + "\n"
    }

    /// A value gets lines of its own if it has them in either file. The items of a list get one line each.
    private func lines(of mapping: YAMLNode, old: YAMLNode?, new: YAMLNode?, indentation: String) -> [Line] {
        (mapping.entries ?? []).flatMap { entry -> [Line] in
            let oldEntry: YAMLNode.Entry? = old?.entries?.first { $0.key == entry.key }
            let newEntry: YAMLNode.Entry? = new?.entries?.first { $0.key == entry.key }
            var head = Line(
                text: "\(indentation)\(Self.scalar(entry.key, isPlain: true)):", old: oldEntry?.keyLocation.line,
                new: newEntry?.keyLocation.line)
            let isBlock: Bool = [oldEntry, newEntry].contains { $0?.keyLocation.line != $0?.value.location.line }
            if isBlock, entry.value.entries?.isEmpty == false {
                return [head]
                    + lines(
                        of: entry.value, old: oldEntry?.value, new: newEntry?.value, indentation: indentation + "  ")
            }
            if isBlock, let items = entry.value.elements, !items.isEmpty {
                return [head]
                    + items.map { item in
                        let isOld: Bool = item.location.file == self.old.path
                        return Line(
                            text: "\(indentation)  - \(Self.flow(item))", old: isOld ? item.location.line : nil,
                            new: isOld ? nil : item.location.line)
                    }
            }
            head.text += " \(Self.flow(entry.value))"
            return [head]
        }
    }

    private static func flow(_ node: YAMLNode) -> String {
        switch node.content {
        case .scalar(let text, let style): node.isNull ? "null" : scalar(text, isPlain: style == .plain)
        case .sequence(let items): "[\(items.map(flow).joined(separator: ", "))]"
        case .mapping(let entries):
            "{\(entries.map { "\(scalar($0.key, isPlain: true)): \(flow($0.value))" }.joined(separator: ", "))}"
        }
    }

    private static func scalar(_ text: String, isPlain: Bool) -> String {
        let isSafe: Bool =
            !text.isEmpty && !text.contains(": ") && !text.hasSuffix(":")
            && text.allSatisfy { $0.isLetter || $0.isNumber || " .:/%_+-".contains($0) }
        return isPlain && isSafe ? text : Scalars.quoted(text).replacing("\n", with: "\\n")
    }

    private static func comments(in file: SourceFile) -> [Comment] {
        file.lines.enumerated().compactMap { index, line in
            // A quoted text may have a `#` of its own.
            let tokens = line.matches(of: /(?:^|[\s\[{,])(?:"(?:[^"\\]|\\.)*"|'[^']*')|(?:^|\s)(#.*)/)
            guard let text = tokens.last?.1 else { return nil }
            return Comment(
                line: index + 1, text: text, isTrailing: !line[..<text.startIndex].allSatisfy(\.isWhitespace))
        }
    }
}

extension InputLocation {
    fileprivate var line: Int? { if case .file(_, let line, _) = self { line } else { nil } }
}

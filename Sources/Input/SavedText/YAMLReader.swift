package import YAML

/// Reads the documents of a YAML or JSON file into trees with places, within bounds that no input can exceed.
package enum YAMLReader {
    /// Deeper nesting than any manifest has.
    static let depthLimit = 100
    /// Values of all documents of a file, or of all files of a model, together, after the expansion of aliases.
    package static let nodeLimit = 1_000_000
    static let documentLimit = 20_000

    /// Selects the parts of a text that can be skipped; nil if all of it is needed.
    package typealias Unread = (String) -> YAMLUnread?

    /// All documents of the file that are not empty.
    package static func documents(of file: SourceFile) throws(Diagnostic) -> [YAMLNode] {
        var nodes = 0
        return try documents(of: file, counting: &nodes) { _ in nil }
    }

    /// The same for one of several files, whose values are counted together.
    package static func documents(
        of file: SourceFile, counting nodes: inout Int, leavingOut unread: Unread
    ) throws(Diagnostic) -> [YAMLNode] {
        let (text, replacements) = YAMLText.of(file)
        var documents: [YAMLNode]
        do throws(Diagnostic) {
            documents = try Self.documents(of: text, counting: &nodes, leavingOut: unread)
        } catch {
            let read = try TabbedText.documents(of: text, insteadOf: error, counting: &nodes, leavingOut: unread)
            guard let read else { throw error }
            documents = read
        }
        for replacement in replacements { Self.remark(replacement, in: text, &documents) }
        return documents
    }

    /// The documents of a text whose lookalike characters are already replaced.
    static func documents(
        of text: EditedText, counting nodes: inout Int, leavingOut unread: Unread
    ) throws(Diagnostic) -> [YAMLNode] {
        let limits = YAMLLimits(depth: depthLimit, values: nodeLimit - nodes, documents: documentLimit)
        do {
            let documents = try YAMLParser.documents(of: text.text, limits, leavingOut: unread(text.text))
            nodes += documents.reduce(0) { $0 + $1.count }
            return documents.map { YAMLNode($0, in: text) }
        } catch {
            if case .values = error.what { nodes = nodeLimit + 1 }
            throw YAMLFault.diagnostic(of: error, in: text)
        }
    }

    /// Attaches a warning about a lookalike character to the object that contains it.
    private static func remark(
        _ replacement: LookalikeSigns.Replacement, in text: EditedText, _ documents: inout [YAMLNode]
    ) {
        let remark = Diagnostic(
            at: .file(text.path, line: replacement.line, column: replacement.column), replacement.what,
            LookalikeSigns.Replacement.why, instead: "\(replacement.instead) in what is applied to the cluster")
        func isAbove(_ node: YAMLNode) -> Bool {
            if case .file(_, let line, _) = node.place { line <= replacement.line } else { false }
        }
        guard let document = documents.lastIndex(where: isAbove) else { return }
        guard var entries = documents[document].entries, let list = entries.firstIndex(where: { $0.key == "items" }),
            var items = entries[list].value.elements, let item = items.lastIndex(where: isAbove)
        else {
            documents[document].remarks.append(remark)
            return
        }
        items[item].remarks.append(remark)
        entries[list].value.content = .sequence(items)
        documents[document].content = .mapping(entries)
    }
}

/// Reads the documents of a YAML or JSON file into trees with source locations. Resource use is bounded for any input.
package enum YAMLReader {
    /// The nesting limit, which is deeper than any real manifest.
    static let depthLimit = 100
    /// The limit on the total number of values in a file, or in all files of a model, after aliases are expanded.
    package static let nodeLimit = 1_000_000
    static let documentLimit = 20_000
    /// The most warnings about repeated keys in one file.
    private static let ignoredKeyLimit = 20

    /// Selects the parts of a text that can be skipped; nil if all of it is needed.
    package typealias Unread = (String) -> YAMLSkippedKeys?

    /// All documents of the file that are not empty.
    package static func documents(of file: SourceFile) throws(Diagnostic) -> [YAMLNode] {
        var nodes = 0
        return try documents(of: file, counting: &nodes) { _ in nil }
    }

    /// Reads one of several files, whose values count towards a common limit.
    package static func documents(
        of file: SourceFile, counting nodes: inout Int, leavingOut unread: Unread
    ) throws(Diagnostic) -> [YAMLNode] {
        let (text, replacements) = YAMLText.of(file)
        var documents: [YAMLNode]
        do throws(Diagnostic) {
            documents = try Self.documents(of: text, counting: &nodes, leavingOut: unread)
        } catch {
            let read = try TabbedText.documents(of: text, counting: &nodes, leavingOut: unread)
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
            let parsed = try YAMLParser.read(
                text, limits, leavingOut: unread(text.text), isForKubectl: isKubernetesObject)
            nodes += parsed.valueCount
            var documents = parsed.documents
            for key in parsed.ignoredKeys.prefix(ignoredKeyLimit) {
                attach(warning(about: key), to: &documents)
            }
            return documents
        } catch {
            // The caller sees that the limit is exceeded, and reads no further files.
            if case .values = error.cause { nodes = nodeLimit + 1 }
            throw YAMLDiagnostics.diagnostic(of: error, in: text)
        }
    }

    /// Kubernetes objects may repeat a key, because kubectl allows that. In all other documents it is an error.
    private static func isKubernetesObject(_ document: YAMLNode) -> Bool {
        if case .sequence(let elements) = document.content { return elements.contains(where: isKubernetesObject) }
        guard case .mapping(let entries) = document.content else { return false }
        func text(_ key: String) -> String? {
            guard case .scalar(let text, _) = entries.first(where: { $0.key == key })?.value.content else { return nil }
            return text.lowercased()
        }
        guard let kind = text("kind") else { return false }
        if let version = text("apiVersion") { return !version.hasPrefix("rehearse/") }
        return !["environment", "demand", "scenario", "experiment"].contains(kind)
    }

    private static func warning(about ignored: IgnoredKey) -> Diagnostic {
        let location = ignored.location
        let key = "the key \"\(YAMLNode.shortened(ignored.key))\""
        if ignored.losesToMerge {
            return Diagnostic(
                at: location, "\(key) is overridden by a later <<",
                "kubectl uses the merged value, and so does Rehearse",
                instead: "move << above the key if this value is meant"
            ).advisory
        }
        let isOfObjects = ["apiVersion", "kind", "metadata"].contains(ignored.key)
        return Diagnostic(
            at: location, "\(key) appears again in this mapping", "kubectl uses the last value, and so does Rehearse",
            instead: isOfObjects ? "write --- where another object begins, or delete one" : "delete one")
    }

    /// Attaches a warning about a lookalike character to the object that contains it.
    private static func remark(
        _ replacement: LookalikeCharacters.Replacement, in text: EditedText, _ documents: inout [YAMLNode]
    ) {
        let remark = Diagnostic(
            at: .file(text.path, line: replacement.line, column: replacement.column), replacement.what,
            LookalikeCharacters.Replacement.why,
            instead: "\(replacement.instead) in the file that you apply to the cluster")
        attach(remark, to: &documents)
    }

    /// Attaches a warning to the object that contains its line.
    private static func attach(_ remark: Diagnostic, to documents: inout [YAMLNode]) {
        guard case .file(_, let remarkLine, _) = remark.location else { return }
        func isAbove(_ node: YAMLNode) -> Bool {
            if case .file(_, let line, _) = node.location { line <= remarkLine } else { false }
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

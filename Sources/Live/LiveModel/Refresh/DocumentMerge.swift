import SavedText
import SystemModel

/// A three-way merge of environment.yaml or demand.yaml. `base` is the text that the earlier import wrote, `old` is
/// that text with the user's edits, and `new` is today's import.
struct DocumentMerge {
    private(set) var text: String = ""
    /// The paths of the user's settings, without `spec`.
    private(set) var kept: [String] = []
    /// The user has edited something that describes the servers as they were, and that is replaced.
    private(set) var dropsEdits: Bool = false
    private let hosts: HostMerge

    /// These must match CLUSTER NODES and the day of the import.
    private static let observedPaths: Set<String> = [
        "spec.cluster.masters", "spec.cluster.replicasPerMaster", "spec.cluster.follows", "spec.cluster.created",
        "spec.observed", "spec.asOf",
    ]

    /// Nil if `old` is another kind of file.
    ///
    /// - Parameter base: nil if it is unknown.
    init?(base: String?, old: SourceFile, new: String) throws(Diagnostic) {
        let newFile = SourceFile(path: "the new import", text: new)
        let documents: [YAMLNode] = try YAMLReader.documents(of: old)
        guard let newRoot = try YAMLReader.documents(of: newFile).first, let oldRoot = documents.first,
            oldRoot["spec"]?.entries != nil, oldRoot["kind"]?.text == newRoot["kind"]?.text
        else { return nil }
        let baseFile: SourceFile? = base.map { SourceFile(path: ImportRecord.fileName, text: $0) }
        let baseRoot: YAMLNode? =
            if let baseFile { try YAMLReader.documents(of: baseFile).first } else { Self.importedPart(of: oldRoot, "") }
        hosts = HostMerge(old: oldRoot, new: newRoot)
        var writer = DocumentWriter(old: old, oldRoot, new: newFile, newRoot, base: baseFile)
        if documents.count > 1 { writer.keepDocuments(from: documents[1]) }
        text = writer.text(of: merge(baseRoot, oldRoot, newRoot, "") ?? newRoot)
    }

    private mutating func merge(_ base: YAMLNode?, _ old: YAMLNode?, _ new: YAMLNode?, _ path: String) -> YAMLNode? {
        guard let old, base?.hasSameContent(as: old) != true, new?.hasSameContent(as: old) != true else { return new }
        let changesShardCount: Bool =
            path == "spec.shards" && base != nil && old.elements?.count != new?.elements?.count
        if Self.observedPaths.contains(path) || changesShardCount {
            dropsEdits = true
            return new
        }
        if path == "spec.hosts" {
            keep(path)
            return hosts.merged
        }
        if [base, old, new].contains(where: { $0?["source"] != nil }) { return mergeMeasurement(base, old, new, path) }
        guard let oldEntries = old.entries, new?.entries != nil || base?.entries != nil else {
            keep(path)
            return old
        }
        let entries: [YAMLNode.Entry] = (new?.entries ?? []) + oldEntries.filter { new?[$0.key] == nil }
        let merged: [YAMLNode.Entry] = entries.compactMap { entry in
            let key: String = entry.key
            return merge(base?[key], old[key], new?[key], path.isEmpty ? key : "\(path).\(key)").map { value in
                YAMLNode.Entry(key: key, keyLocation: entry.keyLocation, value: value)
            }
        }
        return merged.isEmpty ? nil : YAMLNode(content: .mapping(merged), location: (new ?? old).location)
    }

    /// A value and its source are replaced together, or not at all. The user's other keys, such as `growth`, stay.
    private mutating func mergeMeasurement(_ base: YAMLNode?, _ old: YAMLNode, _ new: YAMLNode?, _ path: String)
        -> YAMLNode
    {
        guard let measured = base?.entries, let new, let newEntries = new.entries,
            measured.allSatisfy({ old[$0.key]?.hasSameContent(as: $0.value) == true })
        else {
            keep(path)
            return old
        }
        let added: [YAMLNode.Entry] = (old.entries ?? []).filter { base?[$0.key] == nil }
        for entry in added { keep("\(path).\(entry.key)") }
        let entries: [YAMLNode.Entry] = newEntries.filter { entry in !added.contains { $0.key == entry.key } } + added
        return YAMLNode(content: .mapping(entries), location: new.location)
    }

    private mutating func keep(_ path: String) {
        kept.append(PrintableText.line(of: String(path.trimmingPrefix("spec."))))
    }

    // MARK: Folders without a record

    /// The part of a document that an import has written, judging by the keys and the sources.
    private static func importedPart(of node: YAMLNode, _ path: String) -> YAMLNode? {
        if observedPaths.contains(path) || ["metadata", "spec.engine", "spec.shards"].contains(path) { return node }
        if path == "spec.hosts" { return HostMerge.hasOnlyImportedKeys(node) ? node : nil }
        let sources: [String] = sources(in: node)
        guard let entries = node.entries else { return !sources.isEmpty && sources.allSatisfy(isOfImport) ? node : nil }
        var imported: [YAMLNode.Entry] = []
        if let source = node["source"]?.text {
            imported = isOfImport(source) ? entries.filter { $0.key != "growth" } : []
        } else {
            for var entry in entries {
                guard let part = importedPart(of: entry.value, path.isEmpty ? entry.key : "\(path).\(entry.key)")
                else { continue }
                entry.value = part
                imported.append(entry)
            }
        }
        return imported.isEmpty ? nil : YAMLNode(content: .mapping(imported), location: node.location)
    }

    private static func sources(in node: YAMLNode) -> [String] {
        if let source = node["source"]?.text { return [source] }
        return (node.elements ?? node.entries?.map(\.value) ?? []).flatMap(sources)
    }

    private static func isOfImport(_ source: String) -> Bool {
        ValueOrigin(source) == .measurement
            || ["INFO: ", "measured: half the round trips", "guess: from ", "guess: not measured"].contains(
                where: source.hasPrefix)
    }
}

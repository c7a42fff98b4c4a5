import SavedText

/// Combines a new import with the files of an earlier one. It replaces what was measured, and keeps what the user has
/// added or changed since.
struct Refresh {
    /// The files that users are meant to edit. The others are replies of the servers and of Kubernetes.
    static let mergedNames: [String] = ["environment.yaml", "demand.yaml", "redis.conf"]

    /// The files to write.
    private(set) var files: [LiveModel.File]
    private(set) var record: ImportRecord
    /// For each file, the user's settings that it keeps.
    private(set) var kept: [(file: String, settings: [String])] = []
    /// The files with edits that the new ones may lack, and of which a copy must stay.
    private(set) var displaced: [String] = []

    /// - Parameters:
    ///   - existing: the files in the folder that an import may replace.
    ///   - earlier: nil if the folder is from a release that kept no record.
    /// - Throws: the syntax error in a file of the user's.
    init(_ imported: [LiveModel.File], over existing: [(name: String, file: SourceFile)], earlier: ImportRecord?)
        throws(Diagnostic)
    {
        files = imported
        record = ImportRecord(imported)
        for (name, old) in existing where earlier?.wrote(old.text, to: name) != true {
            guard Self.mergedNames.contains(name) else {
                if earlier != nil { displaced.append(name) }
                continue
            }
            let new: String? = imported.first { $0.name == name }?.text
            // With a record, a file that it lacks is entirely the user's.
            let base: String? = earlier.map { $0[name] ?? "" }
            if name == "redis.conf" {
                let merge = ConfigurationMerge(base: base, old: old.text, new: new ?? "")
                if earlier == nil { displaced.append(name) }
                if new != nil || !merge.kept.isEmpty { write(merge.text, to: name, keeping: merge.kept) }
            } else if let new {
                let merge: DocumentMerge? = try DocumentMerge(base: base, old: old, new: new)
                if earlier == nil || merge?.dropsEdits != false { displaced.append(name) }
                if let merge { write(merge.text, to: name, keeping: merge.kept) }
            } else {
                record[name] = earlier?[name]
                write(old.text, to: name, keeping: ["everything, since nothing was measured"])
            }
        }
    }

    private mutating func write(_ text: String, to name: String, keeping settings: [String]) {
        files.removeAll { $0.name == name }
        files.append(LiveModel.File(name: name, text: text))
        if !settings.isEmpty { kept.append((name, settings)) }
    }
}

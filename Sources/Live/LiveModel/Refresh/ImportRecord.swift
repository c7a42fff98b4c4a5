import FoundationEssentials
import JSON
import SavedText

/// The hidden file in which an import remembers what it wrote, so that the next one can tell the user's edits from it.
struct ImportRecord {
    static let fileName: String = ".imported"

    /// By file name: the text of a file that is merged, and the digest of any other.
    private var entries: [String: String] = [:]

    init(_ files: [LiveModel.File]) {
        for file in files {
            entries[file.name] = Refresh.mergedNames.contains(file.name) ? file.text : Self.digest(file.text)
        }
    }

    /// Nil for a damaged record.
    init?(text: String) {
        guard let fields = try? JSONValue(parsing: ArraySlice(text.utf8)).fields else { return nil }
        entries = fields.compactMapValues(\.string)
    }

    var text: String { JSONWriter.text(of: JSONValue(fields: entries.mapValues(JSONValue.text))) }

    subscript(name: String) -> String? {
        get { entries[name] }
        set { entries[name] = newValue }
    }

    /// Whether the import wrote this very text.
    func wrote(_ text: String, to name: String) -> Bool { entries[name] == text || entries[name] == Self.digest(text) }

    private static func digest(_ text: String) -> String { SHA256.digits(of: Array(text.utf8)) }
}

import FoundationEssentials
import JSON

/// A Rehearse result file, from which a few fields are read.
struct SavedResultFile {
    private let value: JSONValue

    /// Nil if the file is missing or truncated.
    init?(_ path: String) {
        guard let data = FileManager.default.contents(atPath: path),
            let value = try? JSONValue(parsing: Array(data)[...])
        else { return nil }
        self.value = value
    }

    private init(_ value: JSONValue) { self.value = value }

    /// `null` if there is no such field.
    subscript(_ name: String) -> SavedResultFile {
        guard case .object(let members) = value else { return SavedResultFile(.null) }
        return SavedResultFile(members.first { $0.name == name }?.value ?? .null)
    }

    var list: [SavedResultFile] { if case .list(let values) = value { values.map(SavedResultFile.init) } else { [] } }

    var number: Double? { if case .number(let digits) = value { Double(digits) } else { nil } }

    var text: String? { if case .text(let text) = value { text } else { nil } }
}

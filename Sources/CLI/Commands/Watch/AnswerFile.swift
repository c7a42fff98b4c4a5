import Foundation
import JSON

/// A result of this program's, read for a few of its fields.
struct AnswerFile {
    private let value: JSONValue

    /// nil if there is none, or it is cut short.
    init?(_ path: String) {
        guard let data = FileManager.default.contents(atPath: path),
            let value = try? JSONValue(parsing: Array(data)[...])
        else { return nil }
        self.value = value
    }

    private init(_ value: JSONValue) { self.value = value }

    /// `null` where there is no such field.
    subscript(_ name: String) -> AnswerFile {
        guard case .object(let members) = value else { return AnswerFile(.null) }
        return AnswerFile(members.first { $0.name == name }?.value ?? .null)
    }

    var list: [AnswerFile] { if case .list(let values) = value { values.map(AnswerFile.init) } else { [] } }

    var number: Double? { if case .number(let digits) = value { Double(digits) } else { nil } }

    var text: String? { if case .text(let text) = value { text } else { nil } }
}

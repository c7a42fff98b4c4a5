package import JSON

/// A result for which this version has no type, because it is from a later version or from a command that is gone.
/// It shows as a headline, and tables with all its fields.
package struct UnknownResult {
    /// The fields that most formats have. One that can't be read is nil.
    package struct Heading: Decodable {
        private enum CodingKeys: CodingKey { case format, version, model, question, answer, command }

        package let format: String?
        package let version: String?
        package let model: String?
        package let question: String?
        package let answer: String?
        package let command: String?
        package let provenance: ResultProvenance?

        package init(from decoder: any Decoder) {
            let fields = try? decoder.container(keyedBy: CodingKeys.self)
            format = try? fields?.decode(String.self, forKey: .format)
            version = try? fields?.decode(String.self, forKey: .version)
            model = try? fields?.decode(String.self, forKey: .model)
            question = try? fields?.decode(String.self, forKey: .question)
            answer = try? fields?.decode(String.self, forKey: .answer)
            command = try? fields?.decode(String.self, forKey: .command)
            provenance = try? ResultProvenance(from: decoder)
        }
    }

    private typealias Leaf = (path: String, text: String)

    /// A list whose elements have more fields gets a row for each field.
    private static let maxColumns: Int = 10

    private let heading: Heading
    private let fields: [(name: String, value: JSONValue)]

    package init(_ heading: Heading, fields: [(name: String, value: JSONValue)]) {
        self.heading = heading
        self.fields = fields
    }

    package var report: Report {
        let answer: String = heading.answer ?? "These are the fields of a \(heading.format ?? "saved") result."
        var report = Report(title: heading.model ?? "A result", question: heading.question, answer: [answer])
        Envelope(version: heading.version, command: heading.command, provenance: heading.provenance).fill(&report)
        let scalars: [Leaf] = Self.leaves(of: .object(fields.filter(\.value.isScalar)))
        report.sections =
            [Report.Section("Fields", [Self.table(of: scalars)])]
            + fields.filter { !$0.value.isScalar }.map { Report.Section($0.name, [Self.table(of: $0.value)]) }
        return report
    }

    private static func table(of leaves: [Leaf]) -> Report.Block {
        .table(["field", "value"], leaves.map { [$0.path, $0.text] }, left: [0, 1])
    }

    private static func table(of value: JSONValue) -> Report.Block {
        guard case .list(let elements) = value, !elements.isEmpty else { return table(of: leaves(of: value)) }
        let rows: [[Leaf]] = elements.map { leaves(of: $0) }
        var seen: Set<String> = []
        let columns: [String] = rows.joined().map(\.path).filter { seen.insert($0).inserted }
        guard columns.count <= maxColumns else { return table(of: leaves(of: value)) }
        let cells: [[String]] = rows.map { row in columns.map { column in row.first { $0.path == column }?.text ?? "" }
        }
        return .table(columns, cells, left: Set(columns.indices))
    }

    /// The values without parts, by their paths. A list of such values counts as one.
    private static func leaves(of value: JSONValue, at path: String = "") -> [Leaf] {
        switch value {
        case .null: [(path, "null")]
        case .boolean(let flag): [(path, "\(flag)")]
        case .number(let text), .text(let text): [(path, text)]
        case .object(let members):
            members.flatMap { leaves(of: $0.value, at: path.isEmpty ? $0.name : "\(path).\($0.name)") }
        case .list(let elements) where elements.allSatisfy(\.isScalar):
            [(path, elements.flatMap { leaves(of: $0) }.map(\.text).joined(separator: ", "))]
        case .list(let elements): elements.enumerated().flatMap { leaves(of: $1, at: "\(path)[\($0)]") }
        case .rows(let count, let row): leaves(of: .list((0..<count).map(row)), at: path)
        }
    }
}

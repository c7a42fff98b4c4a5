package import JSON

/// Writes rows as CSV (RFC 4180, but with line feeds), a header first; null is an empty field.
package struct CSVWriter {
    private let output: any TextOutput

    package init(output: any TextOutput) { self.output = output }

    package func write(_ table: DataTable) {
        output.write(table.header.map(field).joined(separator: ",") + "\n")
        for index in 0..<table.rows { output.write(table.row(index).map(field).joined(separator: ",") + "\n") }
    }

    private func field(_ value: JSONValue) -> String {
        switch value {
        case .null: ""
        case .text(let text): field(text)
        default: field(JSONWriter.compact(value))
        }
    }

    private func field(_ written: String) -> String {
        let text = Self.isFormula(written) ? "'" + written : written
        guard text.contains(where: { $0 == "," || $0 == "\"" || $0.isNewline }) else { return text }
        return "\"" + text.split(separator: "\"", omittingEmptySubsequences: false).joined(separator: "\"\"") + "\""
    }

    /// Whether a spreadsheet would evaluate the text, even in quotes. A leading apostrophe prevents that. Numbers stay
    /// numbers.
    private static func isFormula(_ text: String) -> Bool {
        guard let first = text.unicodeScalars.first, text.count > 1, "=+-@\t\r".unicodeScalars.contains(first) else {
            return false
        }
        return Double(text) == nil
    }
}

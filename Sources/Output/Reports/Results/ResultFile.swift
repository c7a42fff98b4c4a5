import JSON
import Results

/// A result as a command printed it with `-o json`.
package struct ResultFile: Sendable {
    /// The name that messages use.
    package let name: String
    /// The name of the model, if the result is about one.
    let model: String?
    /// An `UnknownResult` if this version does not know the format.
    package let result: any Reportable

    /// Why a text is not a valid result. Line and column are one-based.
    package struct Fault: Error, Equatable {
        package var line: Int
        package var column: Int
        package var what: String
        package var why: String
        package var instead: String
    }

    package init(name: String, bytes: [UInt8]) throws(Fault) {
        self.name = name
        let root: JSONValue
        do {
            root = try JSONValue(parsing: bytes[...])
        } catch {
            let (line, column) = ResultFile.position(ofByte: error.column - 1, in: bytes)
            throw Fault(
                line: line, column: column, what: "not JSON", why: error.what,
                instead: "pass the output of a command run with -o json")
        }
        guard let common = try? root.decoded(as: UnknownResult.self), let format = common.format,
            format.hasPrefix("rehearse.")
        else {
            throw Fault(
                line: 1, column: 1, what: "not a result file", why: "its \"format\" does not begin with rehearse.",
                instead: "pass the output of a command run with -o json")
        }
        model = common.model
        do throws(FieldError) {
            result = try ResultFile.decode(root, format: format) ?? common
        } catch {
            throw Fault(
                line: 1, column: 1, what: "damaged \(format) result", why: error.description,
                instead: "pass the unmodified output of a command run with -o json")
        }
    }

    private static func decode(_ root: JSONValue, format: String) throws(FieldError) -> (any Reportable)? {
        guard let type = ReportBuilder.formats.first(where: { $0.format == format }) else { return nil }
        return try root.decoded(as: type)
    }

    private static func position(ofByte offset: Int, in bytes: [UInt8]) -> (line: Int, column: Int) {
        let before = bytes.prefix(max(0, offset))
        let newline = UInt8(ascii: "\n")
        let line = before.count { $0 == newline } + 1
        let start = before.lastIndex(of: newline).map { $0 + 1 } ?? 0
        // UTF-8 continuation bytes don't count as columns.
        return (line, before[start...].count { $0 & 0xC0 != 0x80 } + 1)
    }
}

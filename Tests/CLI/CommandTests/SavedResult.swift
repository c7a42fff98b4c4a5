import Foundation
import JSON
import Reports

@testable import Results

/// A result's JSON, and the other forms of it, made in this process.
struct SavedResult {
    /// The folder of the answers that `make answers` writes.
    static let pinned: URL = Tool.package.appending(path: "Tests/CLI/CommandTests/Answers")

    let json: String
    let file: ResultFile

    init(_ json: String) throws {
        self.json = json
        file = try ResultFile(name: "result.json", bytes: Array(json.utf8))
    }

    init(pinned name: String) throws {
        try self.init(String(contentsOf: Self.pinned.appending(path: "\(name).json"), encoding: .utf8))
    }

    /// The output of `rehearse report`.
    var report: String { MarkdownPage(ReportBuilder.reports(of: [file])).text }

    /// The output of the command with `-o markdown`.
    func markdown(isWide: Bool = false) -> String {
        let room: Report.Room = isWide ? .wide : .narrow
        return TerminalPage(file.result.report(in: room)).markdown
    }

    /// The decoded result, encoded again.
    var encodedAgain: String { written { JSONWriter(output: $0).write($1) } }

    var yaml: String { written { YAMLWriter(output: $0).write($1) } }

    private final class Buffer: TextOutput {
        var text = ""

        func write(_ more: String) { text += more }
    }

    private func written(by write: (Buffer, JSONValue) -> Void) -> String {

        let buffer = Buffer()
        write(buffer, file.result.document)
        return buffer.text
    }
}

extension CommandResult {
    fileprivate var document: JSONValue { JSONValue(self) }
}

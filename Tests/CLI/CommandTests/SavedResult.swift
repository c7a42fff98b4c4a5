import Foundation
import JSON
import Testing

@testable import ClusterAnswers
@testable import Commands
@testable import Documents

/// A result's JSON, and the other forms of it, made in this process.
struct SavedResult {
    /// The folder of the answers that `make answers` writes.
    static let pinned: URL = Tool.package.appending(path: "Tests/CLI/CommandTests/Answers")

    let json: String
    let file: ResultFile
    let result: any Reportable

    init(_ json: String) throws {
        self.json = json
        file = try ResultFile(name: "result.json", bytes: Array(json.utf8))
        result = try #require(file.result)
    }

    init(pinned name: String) throws {
        try self.init(String(contentsOf: Self.pinned.appending(path: "\(name).json"), encoding: .utf8))
    }

    /// The output of `rehearse report`.
    var report: String { MarkdownPage(ReportSet(of: [file])).text }

    /// The output of the command with `-o markdown`.
    func markdown(isWide: Bool = false) -> String { result.document.text(isWide: isWide).markdown }

    /// The decoded result, encoded again.
    var encodedAgain: String { written { JSONWriter(output: $0).write($1) } }

    var yaml: String { written { YAMLWriter(output: $0).write($1) } }

    private final class Buffer: TextOutput {
        var text = ""

        func write(_ more: String) { text += more }
    }

    private func written(by write: (Buffer, JSONValue) -> Void) -> String {
        let buffer = Buffer()
        write(buffer, result.tree)
        return buffer.text
    }
}

extension Tool {
    /// The overview of the one cluster in these arguments.
    static func overview(_ arguments: String...) throws -> ClusterOverview {
        let output: String = try run(["overview"] + arguments + ["--quiet", "-o", "json"]).output
        return try #require((SavedResult(output).result as? OverviewResult)?.clusters.first)
    }
}

extension Reportable {
    /// What a terminal shows, without the styles.
    func screenLines(width: Int, isWide: Bool = false) -> [String] {
        document.text(isWide: isWide).lines(width: width).map(\.text)
    }
}

extension CommandResult {
    fileprivate var tree: JSONValue { JSONValue(self) }
}

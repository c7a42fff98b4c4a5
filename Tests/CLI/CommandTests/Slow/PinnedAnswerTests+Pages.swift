import Foundation
import Testing

@testable import CommandTests

extension PinnedAnswerTests {
    /// The commands of a page run in order, in a folder that starts with a copy of the shipped models.
    @Test("A page shows the output of its commands", arguments: MarkdownFile.all.filter { !$0.examples.isEmpty })
    func consoleBlocks(page: MarkdownFile) throws {
        let scratch: Scratch = try Scratch()
        try FileManager.default.copyItem(
            at: Tool.package.appending(path: "models"), to: scratch.url.appending(path: "models"))
        let examples: [ConsoleExample] = page.examples
        var outputs: [[String]] = []
        var status: Int32 = 0
        for example in examples {
            let result: Tool.Result = try run(example.command, afterStatus: status, in: scratch.url)
            status = result.status
            let place: String = "\(page.path):\(example.outputRange.lowerBound)"
            try #require(status == example.status, "\(place): \(example.command)\n\(result.errors)")

            // A failed gate (2) and an undecided one (3) print an answer. Other failures print an error.
            let printed: String = [0, 2, 3].contains(status) ? result.output : result.errors
            let excerpt: [String]? = example.excerpt(of: printed)
            outputs.append(try #require(excerpt, "\(place): a line after ... is no longer in the output:\n\(printed)"))
        }
        var lines: [String] = page.lines
        for (example, output) in zip(examples, outputs).reversed() {
            lines.replaceSubrange(example.outputRange, with: output)
        }
        try hold(lines.joined(separator: "\n"), against: Tool.package.appending(path: page.path))
    }

    private func run(_ command: String, afterStatus status: Int32, in folder: URL) throws -> Tool.Result {
        let script: String = """
            export COLUMNS=100 SOURCE_DATE_EPOCH=\(MarkdownFile.currentDate)
            rehearse() { "$REHEARSE" "$@"; }
            (exit \(status))
            \(command)
            """
        return try Tool.shell(script, in: folder)
    }
}

import Foundation
import Testing

extension PinnedAnswerTests {
    /// The last line of an excerpt, which shows only the start of the output.
    private static let ellipsis: String = "..."

    /// In a `console` block, each command begins with `$` and is followed by its output.
    @Test("The README shows the output of its commands")
    func readme() throws {
        let file: URL = Tool.package.appending(path: "README.md")
        let text: String = try String(contentsOf: file, encoding: .utf8)
        let scratch: Scratch = try Scratch()
        let folder: URL = scratch.url
        try FileManager.default.createSymbolicLink(
            at: folder.appending(path: "models"), withDestinationURL: Tool.package.appending(path: "models"))

        let block: Regex<(Substring, Substring)> = /(?s)```console\n\$ (.*?)\n```/
        try #require(text.matches(of: block).count >= 3)
        let current: String = try text.replacing(block) { match in
            let examples: [String] = try match.1.components(separatedBy: "\n$ ").map { try rerun($0, in: folder) }
            return "```console\n$ \(examples.joined(separator: "\n$ "))\n```"
        }
        try hold(current, against: file)
    }

    /// Takes a command and the output below it, and returns the command with its current output.
    private func rerun(_ example: String, in folder: URL) throws -> String {
        let lines: [String] = example.components(separatedBy: "\n")
        let command: String = lines[0]
        let shown: ArraySlice<String> = lines.dropFirst()
        // The day after the example's history ends. Its dates count from the current one.
        let result: Tool.Result = try Tool.shell(
            "rehearse() { COLUMNS=100 SOURCE_DATE_EPOCH=1798675200 \"$REHEARSE\" \"$@\"; }; \(command)", in: folder)
        try #require(result.status == 0, "\(command): \(result.errors)")

        var printed: [String] = result.output.components(separatedBy: "\n").dropLast()
        if shown.last == Self.ellipsis, printed.count >= shown.count {
            printed = printed.prefix(shown.count - 1) + [Self.ellipsis]
        }
        return ([command] + printed).joined(separator: "\n")
    }
}

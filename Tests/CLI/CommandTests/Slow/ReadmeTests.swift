import Foundation
import Testing

@testable import CommandTests

/// Checks the README and the pages under docs/: commands work as printed, and links resolve.
/// `PinnedAnswerTests` runs the commands that are shown with their output.
@Suite("The README and the docs")
struct ReadmeTests {
    /// The lines of the pages' code blocks that run the tool on a shipped model, from the subcommand on. Commands on
    /// `cluster.yaml` get a dump of that name. Addresses refer to the reader's own cluster.
    static let commands: [String] = {
        var found: [String] = []
        for line in MarkdownFile.all.flatMap(\.plainCommands) {
            let command: String = String(line.trimmingPrefix("rehearse "))
            let hasModel = [" models/", " cluster.yaml", " session-cache", " --set data="].contains(
                where: " \(command)".contains)
            // A command that reads a patch needs an earlier one. Such sequences belong in console blocks.
            let readsPatch = command.contains(" fix") && !command.contains("--patch")
            let isOurs = hasModel && !readsPatch && !command.contains(":6379") && !command.contains("://")
            if isOurs, !found.contains(command) { found.append(command) }
        }
        return found
    }()

    @Test("There are pages, and commands to try")
    func found() {
        #expect(MarkdownFile.all.count >= 8)
        #expect(ReadmeTests.commands.count >= 5)
        #expect(MarkdownFile.all.flatMap(\.examples).count >= 15)
    }

    @Test("The manual for users has at most 25,000 words")
    func length() {
        let forDevelopers: Set<String> = ["docs/architecture.md", "docs/contributing.md"]
        let manual: [MarkdownFile] = MarkdownFile.all.filter {
            $0.path.hasPrefix("docs/") && !forDevelopers.contains($0.path)
        }
        let words: Int = manual.flatMap(\.lines).reduce(0) { $0 + $1.split(whereSeparator: \.isWhitespace).count }
        #expect(words <= 25_000, "Cut a topic to make room for a new one.")
    }

    /// `make answers` would refresh its output even if the fixes no longer worked.
    @Test("The tutorial takes its example from DOWN to OK")
    func tutorial() throws {
        let lines: [String] = try MarkdownFile.at("docs/tutorial.md").code
        let cure: Int = try #require(lines.firstIndex { $0.contains(/survives all \d+ events\.$/) })
        #expect(lines[..<cure].contains { $0.hasPrefix("DOWN") })
        #expect(!lines[cure...].contains { $0.starts(with: /DOWN|WARN|UNKNOWN/) })
    }

    @Test("The pages that the code and its messages mention exist")
    func mentions() throws {
        let search: Tool.Result = try Tool.shell("grep -rIohE '(^|[ `\"(])docs/[a-z-]+[.]md' Sources packaging .ci")
        let paths: Set<String> = Set(search.output.matches(of: /docs\S+/).map { String($0.output) })
        #expect(!paths.isEmpty && paths.subtracting(MarkdownFile.all.map(\.path)) == [])
    }

    @Test("Every command works as printed", arguments: commands)
    func works(command: String) throws {
        // The last option wins. A few runs are enough to show that a command works, but may leave a gate undecided.
        let hasNoRuns: Bool = command.starts(with: /(check|scenarios|timeline)\s/)
        let fewer: String = hasNoRuns ? "" : " --runs 2"
        let statuses: [Int32] = command.contains(/--expect|--fail-on|--policy/) ? [0, 2, 3] : [0]
        // Run in a temporary directory, so that no output stays behind.
        let scratch = try Scratch()
        try FileManager.default.createSymbolicLink(
            at: scratch.url.appending(path: "models"), withDestinationURL: Tool.package.appending(path: "models"))
        try scratch.write("cluster.yaml", ClusterDump().text)
        try scratch.write("nodes.txt", ClusterDump.roles())
        // An example's history has dates, so its answer depends on the current one.
        let result = try Tool.shell(
            "SOURCE_DATE_EPOCH=\(MarkdownFile.currentDate) \"$REHEARSE\" \(command)\(fewer)", in: scratch.url)
        #expect(statuses.contains(result.status), "\(command): \(result.errors)")
        #expect(!result.output.isEmpty)
    }

    @Test("Every link leads to a file, and to a heading of it", arguments: MarkdownFile.all)
    func links(page: MarkdownFile) {
        for line in page.prose {
            for link in line.matches(of: /(?:\]\(|src=")([^)"]+)/) where !link.1.contains("://") {
                let parts = link.1.split(separator: "#", maxSplits: 1, omittingEmptySubsequences: false)
                let path = page.path(of: parts[0])
                #expect(
                    FileManager.default.fileExists(atPath: Tool.package.appending(path: path).path),
                    "\(page.path): \(link.1)")
                guard parts.count == 2 else { continue }
                let target = try? MarkdownFile.at(path)
                #expect(target?.anchors.contains(String(parts[1])) == true, "\(page.path): \(link.1)")
            }
        }
    }

    @Test("Results and the manual list the same limitations", arguments: ["run-pod", "capacity"])
    func bounds(answer: String) throws {
        let page = try MarkdownFile.at("docs/accuracy.md")
        let text = page.lines.joined(separator: " ").replacing(/\ +/, with: " ")
        let file = SavedResult.pinned.appending(path: "\(answer).json")
        let result = try JSONSerialization.jsonObject(with: Data(contentsOf: file)) as? [String: Any]
        let sentences = try #require(result?["notModelled"] as? [String])
        #expect(sentences.count > 5)
        for sentence in sentences { #expect(text.replacing("`", with: "").contains("- \(sentence)"), "\(sentence)") }
    }
}

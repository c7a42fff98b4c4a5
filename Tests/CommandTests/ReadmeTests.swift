import Foundation
import TestTraits
import Testing

/// Checks the README and the pages under docs/: commands work as printed, and links resolve.
@Suite("The README and the docs", .verySlow)
struct ReadmeTests {
    struct Page: Sendable, CustomTestStringConvertible {
        /// Relative to the package's directory.
        let path: String
        let lines: [String]

        var testDescription: String { path }

        /// Lines within code blocks.
        var code: [String] { fenced(true) }
        /// The lines outside code blocks.
        var prose: [String] { fenced(false) }

        /// The anchors that links may name: the page's headings as GitHub spells them.
        var anchors: Set<String> {
            Set(
                prose.filter { $0.hasPrefix("#") }.map { heading in
                    heading.drop { $0 == "#" }.dropFirst().lowercased().compactMap { sign in
                        sign == " " ? "-" : sign.isLetter || sign.isNumber || "-_".contains(sign) ? String(sign) : nil
                    }.joined()
                })
        }

        /// The target of a link, relative to the package's directory.
        func path(of link: Substring) -> String {
            if link.isEmpty { return path }
            var steps = path.split(separator: "/").dropLast()
            for step in link.split(separator: "/") {
                if step == ".." { _ = steps.popLast() } else { steps.append(step) }
            }
            return steps.joined(separator: "/")
        }

        private func fenced(_ isCode: Bool) -> [String] {
            var isInside = false
            return lines.filter { line in
                guard line.hasPrefix("```") else { return isInside == isCode }
                isInside.toggle()
                return false
            }
        }
    }

    static let pages: [Page] = {
        let docs = Tool.package.appending(path: "docs").path
        let names = ((try? FileManager.default.contentsOfDirectory(atPath: docs)) ?? []).filter { $0.hasSuffix(".md") }
            .sorted().map { "docs/\($0)" }
        return (["README.md", "models/README.md", "models/incidents/README.md"] + names).compactMap { path in
            (try? String(contentsOf: Tool.package.appending(path: path), encoding: .utf8)).map {
                Page(path: path, lines: $0.components(separatedBy: "\n"))
            }
        }
    }()

    /// The lines of the pages' code blocks that run the tool on a shipped model, from the subcommand on. Commands on
    /// `cluster.yaml` get a dump of that name. Addresses refer to the reader's own cluster.
    static let commands: [String] = {
        var found: [String] = []
        for line in pages.flatMap(\.code) {
            guard let call = line.prefixMatch(of: /(?:\.build\/release\/)?rehearse +/) else { continue }
            // Drop the trailing comment.
            let command = line[call.range.upperBound...].split(separator: "#")[0].split(separator: " ")
                .joined(separator: " ")
            let hasModel = [" models/", " cluster.yaml", " my.yaml"].contains(where: " \(command)".contains)
            // A command that reads a patch needs an earlier one. `InstalledTreeTests` runs such a sequence.
            let readsPatch = command.contains(" fix") && !command.contains("--patch")
            let isOurs = hasModel && !readsPatch && !command.contains(":6379") && !command.contains("://")
            if isOurs, !found.contains(command) { found.append(command) }
        }
        return found
    }()

    /// Commands that simulate many runs.
    static let replicating = [
        "run", "sweep", "compare-models", "advise", "tradeoff", "restart", "maintenance", "losses", "clients",
        "what-if",
    ]

    @Test("There are pages, and commands to try")
    func found() {
        #expect(ReadmeTests.pages.count >= 8)
        #expect(ReadmeTests.commands.count >= 15)
    }

    @Test("Every command works as printed", arguments: commands)
    func works(command: String) throws {
        // The last option wins. A few runs are enough to show that a command works.
        let name = String(command.prefix { $0 != " " })
        let (fewer, statuses): (String, [Int32]) =
            switch name {
            // So few runs leave an expectation undecided.
            case "run": (" --replications 2", command.contains("--expect") ? [3] : [0])
            case "tradeoff": (" --replications 2 --timeouts 5s", [0])
            case "rare": (" --round 100 --max-replications 100", [0, 3])
            // The overview, whose gates may fail.
            case _ where name.contains(where: "./".contains):
                (" --replications 2", command.contains("--fail-on") || command.contains("--policy") ? [0, 2, 3] : [0])
            case _ where ReadmeTests.replicating.contains(name): (" --replications 2", [0])
            default: ("", [0])
            }
        // Run in a temporary directory, so that no output stays behind.
        let scratch = try Scratch()
        try FileManager.default.createSymbolicLink(
            at: scratch.url.appending(path: "models"), withDestinationURL: Tool.package.appending(path: "models"))
        for name in ["cluster.yaml", "my.yaml"] { try scratch.write(name, ClusterDump().text) }
        try scratch.write("nodes.txt", ClusterDump.roles())
        // An example's history has dates, so its answer depends on the current one.
        let result = try Tool.shell("SOURCE_DATE_EPOCH=1798675200 \"$REHEARSE\" \(command)\(fewer)", in: scratch.url)
        #expect(statuses.contains(result.status), "\(command): \(result.errors)")
        #expect(!result.output.isEmpty)
    }

    @Test("Every link leads to a file, and to a heading of it", arguments: pages)
    func links(page: Page) {
        for line in page.prose {
            for link in line.matches(of: /(?:\]\(|src=")([^)"]+)/) where !link.1.contains("://") {
                let parts = link.1.split(separator: "#", maxSplits: 1, omittingEmptySubsequences: false)
                let path = page.path(of: parts[0])
                #expect(
                    FileManager.default.fileExists(atPath: Tool.package.appending(path: path).path),
                    "\(page.path): \(link.1)")
                guard parts.count == 2 else { continue }
                let target = ReadmeTests.pages.first { $0.path == path }
                #expect(target?.anchors.contains(String(parts[1])) == true, "\(page.path): \(link.1)")
            }
        }
    }

    @Test("Results and the manual list the same limitations", arguments: ["run-pod", "capacity"])
    func bounds(answer: String) throws {
        let page = try #require(ReadmeTests.pages.first { $0.path == "docs/accuracy.md" })
        let text = page.lines.joined(separator: " ").replacing(/\ +/, with: " ")
        let file = PinnedAnswerTests.directory.appending(path: "\(answer).json")
        let result = try JSONSerialization.jsonObject(with: Data(contentsOf: file)) as? [String: Any]
        let sentences = try #require(result?["notModelled"] as? [String])
        #expect(sentences.count > 5)
        for sentence in sentences { #expect(text.replacing("`", with: "").contains("- \(sentence)"), "\(sentence)") }
    }
}

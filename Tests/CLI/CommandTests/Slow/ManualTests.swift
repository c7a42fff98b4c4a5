import Foundation
import Testing

@testable import CommandTests
@testable import Commands

@Suite("The manual")
struct ManualTests {
    /// The pages under docs/ without a man page: those for developers, and the index.
    static let developersPages: Set = ["architecture", "contributing", "README"]

    @Test("Every command and every guide has its page")
    func pages() throws {
        let scratch = try Scratch()
        let written = try Tool.run("man", "--into", scratch.url.path)
        #expect(written.status == 0, "\(written.errors)")
        let names = try Set(FileManager.default.subpathsOfDirectory(atPath: scratch.url.path))
        let docs = try FileManager.default.contentsOfDirectory(atPath: Tool.package.appending(path: "docs").path)
        let guides = Set(docs.filter { $0.hasSuffix(".md") }.map { String($0.dropLast(3)) })
            .subtracting(ManualTests.developersPages)
        #expect(guides.count > 4)
        for guide in guides {
            #expect(names.contains { $0.hasPrefix("man") && $0.contains("/rehearse-\(guide).") }, "\(guide)")
        }
        #expect(names.isSuperset(of: ["man1/rehearse.1", "man1/rehearse-run.1", "man5/rehearse-models.5"]))
    }

    @Test("mandoc accepts every page", .enabled("NO MANDOC: install mandoc") { try isInstalled("mandoc") })
    func mandoc() throws {
        try lintPages(with: "mandoc -Tlint")
    }

    @Test("groff accepts every page", .enabled("NO GROFF: install groff-base") { try isInstalled("groff") })
    func groff() throws {
        try lintPages(with: "groff -man -Tutf8 -ww -z")
    }

    private static func isInstalled(_ program: String) throws -> Bool {
        try Tool.shell("command -v \(program)").status == 0
    }

    private func lintPages(with linter: String) throws {
        let scratch = try Scratch()
        try #require(try Tool.run("man", "--into", scratch.url.path).status == 0)
        // The page of an alias only includes another one.
        let check = try Tool.shell(
            "for page in $(grep -L '^[.]so ' man*/*); do \(linter) \"$page\" 2>&1 || echo \"$page failed\"; done",
            in: scratch.url)
        #expect(check.output.isEmpty, "\(check.output)")
    }

    @Test("The list of commands says which comparison to use")
    func commandList() throws {
        let list = try Tool.run("help", "commands").output
        #expect(list.split(separator: "\n").allSatisfy { $0.count <= 80 }, "\(list)")
        for command in ["what-if", "diff", "sweep", "compare"] {
            #expect(list.contains(try Regex("\\n  \(command) +to ")), "\(command)")
        }
    }

    @Test("A guide has all headings and commands of its page", arguments: ["models", "scenarios", "watch", "what-if"])
    func guide(name: String) throws {
        let page = try MarkdownFile.at("docs/\(name).md")
        let manual = try Tool.run("man", name).output.replacing("\\-", with: "-")
        for heading in page.prose where heading.hasPrefix("##") {
            let title = heading.drop { $0 == "#" }.dropFirst().replacing("`", with: "")
            let line = heading.hasPrefix("###") ? ".SS \(title)" : ".SH \(title.uppercased())"
            #expect(manual.contains("\n\(line)\n"), "\(line)")
        }
        for command in page.plainCommands + page.examples.map(\.command) {
            let start: String = command.split(separator: " ").prefix(3).joined(separator: " ")
            #expect(manual.contains(Roff.code(start).replacing("\\-", with: "-")), "\(command)")
        }
    }

    @Test("The page of apply includes the guide to fixes")
    func apply() throws {
        #expect(try Manual().page(on: "apply")?.text.contains("undo") == true)
    }

    @Test(
        "Wide tables, pictures, output and links to files are readable as text",
        arguments: [
            ("| a | b | c |\n|-|-|-|\n| \(String(repeating: "long ", count: 15))| *one* | 2 |", #"\fIb:\fR \fIone\fR"#),
            ("![A chart](a.png)", #"Picture: A chart \%(docs/a.png)"#),
            (#"[<img src="a.png" width="7" alt="A chart">](b.md)"#, #"Picture: A chart \%(docs/a.png)"#),
            ("[The method](../Tests/README.md#a)", #"The method \%(Tests/README.md in the source tree)"#),
            ("```console\n$ a\n4Gi  \u{2192}  6Gi\n```", "$ a\n4Gi  \\[u2192]  6Gi"),
            ("```console\n\(String(repeating: "word ", count: 19))word\nend\n```", "word word word word word word end"),
        ])
    func conversion(markdown: String, expected: String) {
        var page: Roff = Roff(name: "a", section: 7, summary: "b", date: "2027-01-01", source: "c")
        GuidePage.append(markdown, to: &page)
        #expect(page.text.contains("\n\(expected)\n"))
    }

    @Test("A page that is not there is named, with the nearest")
    func missing() throws {
        let result = try Tool.run("man", "modls")
        #expect(result.status == 64 && result.errors.contains("did you mean \"models\"?"), "\(result.errors)")
    }
}

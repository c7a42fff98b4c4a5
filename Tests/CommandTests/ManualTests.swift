import Foundation
import TestTraits
import Testing

@Suite("The manual", .slow)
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
        try lintPages(with: "groff -man -ww -z")
    }

    private static func isInstalled(_ program: String) throws -> Bool {
        try Tool.shell("command -v \(program)").status == 0
    }

    private func lintPages(with linter: String) throws {
        let scratch = try Scratch()
        try #require(try Tool.run("man", "--into", scratch.url.path).status == 0)
        let check = try Tool.shell(
            "for page in man*/*; do \(linter) \"$page\" 2>&1 || echo \"$page failed\"; done", in: scratch.url)
        #expect(check.output.isEmpty, "\(check.output)")
    }

    @Test("The list of commands has the aliases, and says which comparison to use")
    func commandList() throws {
        let list = try Tool.run("help", "commands").output
        #expect(list.split(separator: "\n").allSatisfy { $0.count <= 80 }, "\(list)")
        #expect(list.contains(/Also\s+called\s+node-timeout/), "\(list)")
        for command in ["what-if", "diff", "sweep", "compare"] {
            #expect(list.contains(try Regex("\\n  \(command) +to ")), "\(command)")
        }
    }

    @Test("A guide has all headings and commands of its page", arguments: ["models", "scenarios", "watch", "what-if"])
    func guide(name: String) throws {
        let page = try #require(ReadmeTests.pages.first { $0.path == "docs/\(name).md" })
        let manual = try Tool.run("man", name).output.replacing("\\-", with: "-")
        for heading in page.prose where heading.hasPrefix("##") {
            let title = heading.drop { $0 == "#" }.dropFirst().replacing("`", with: "")
            let line = heading.hasPrefix("###") ? ".SS \(title)" : ".SH \(title.uppercased())"
            #expect(manual.contains("\n\(line)\n"), "\(line)")
        }
        for line in page.code where line.hasPrefix("rehearse ") {
            let command = line.prefix { $0 != "#" }.prefix(40).trimmingCharacters(in: .whitespaces)
            #expect(manual.contains(command), "\(line)")
        }
    }

    @Test("A page that is not there is named, with the nearest")
    func missing() throws {
        let result = try Tool.run("man", "modls")
        #expect(result.status == 64 && result.errors.contains("did you mean \"models\"?"), "\(result.errors)")
    }
}

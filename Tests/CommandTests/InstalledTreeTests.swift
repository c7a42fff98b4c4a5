import Foundation
import TestTraits
import Testing

/// Uses the files that `make install` and the packages install, in an empty directory and with no other program.
@Suite("The installed tree", .verySlow)
struct InstalledTreeTests {
    /// Installs the built program under `prefix`, and creates the empty directory `home` beside it.
    private func install(in folder: URL) throws {
        let library = Tool.executable.deletingLastPathComponent().appending(path: "libSlowStorage.so").path
        let script = "mkdir home && '\(Tool.package.path)/packaging/tree' \"$REHEARSE\" '\(library)' prefix"
        let result = try Tool.shell(script, in: folder)
        try #require(result.status == 0, "\(result.errors)")
    }

    private func run(_ command: String, in folder: URL) throws -> Tool.Result {
        let environment = "env -i PATH='\(folder.path)/prefix/bin' COLUMNS=110"
        return try Tool.shell("exec \(environment) \(command)", in: folder.appending(path: "home"))
    }

    private func expectPage(_ name: String, in folder: URL) throws {
        let page = try String(contentsOf: folder.appending(path: "home/\(name)"), encoding: .utf8)
        #expect(page.contains("</html>"), "\(name)")
    }

    @Test("The example of --help writes its report")
    func helpExample() throws {
        let scratch = try Scratch()
        try install(in: scratch.url)
        let help = try run("rehearse --help", in: scratch.url).output
        let match = help.firstMatch(of: /Example: +(rehearse .* --report (\S+))/)
        let example = try #require(match)
        let result = try run("\(example.1) --runs 2", in: scratch.url)
        #expect(result.status == 0, "\(result.errors)")
        try expectPage(String(example.2), in: scratch.url)
    }

    /// `ReadmeTests` runs the last step, which needs a dump.
    @Test("The tutorial takes its example from DOWN to OK")
    func tutorial() throws {
        let page = try #require(ReadmeTests.pages.first { $0.path == "docs/tutorial.md" })
        let scratch = try Scratch()
        try install(in: scratch.url)
        var statuses: [Int32] = []
        var outputs: [String] = []
        var errors = ""
        for line in page.code where line.hasPrefix("rehearse ") && !line.contains("cluster.yaml") {
            let command = line.components(separatedBy: "#")[0]
            let fewerRuns = line.hasPrefix("rehearse timeline") ? "" : " --runs 2"
            let result = try run(command + fewerRuns, in: scratch.url)
            statuses.append(result.status)
            outputs.append(result.output)
            errors += result.errors
        }
        try #require(statuses == [0, 2, 0, 0, 0, 0], "\(errors)")

        // The tutorial quotes the counts of verdicts before and after the fixes.
        let counts = page.code.filter { $0.contains(" DOWN, ") }
        try #require(counts.count == 2)
        let (before, after) = (outputs[0], outputs[3])
        #expect(before.contains(counts[0]) && before.contains("\nDOWN  "), "\(before)")
        #expect(after.contains(counts[1]), "\(after)")
        #expect(counts[1].hasPrefix("0 DOWN, 0 WARN, ") && counts[1].contains(" 0 UNKNOWN"))
        try expectPage("carts.html", in: scratch.url)
        try expectPage("story.html", in: scratch.url)
    }

    @Test("The schemas and the list of settings are installed, and removal leaves no file")
    func removal() throws {
        let scratch = try Scratch()
        try install(in: scratch.url)
        let script = """
            set -e
            for name in docs/schemas docs/settings.md; do
              diff -r '\(Tool.package.path)'/$name prefix/share/rehearse/$name
            done
            '\(Tool.package.path)/packaging/remove' prefix
            find prefix ! -type d -o -name '*rehearse*'
            """
        let result = try Tool.shell(script, in: scratch.url)
        #expect(result.status == 0 && result.output.isEmpty, "\(result.output)\(result.errors)")
    }
}

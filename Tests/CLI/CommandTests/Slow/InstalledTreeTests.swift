import Foundation
import Testing

@testable import CommandTests

/// Uses the files that `make install` and the packages install, in an empty directory and with no other program.
@Suite("The installed tree")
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

    @Test("The schemas and the list of settings are installed, and removal leaves no file")
    func removal() throws {
        let scratch = try Scratch()
        // A page of an earlier version.
        try scratch.write("prefix/share/rehearse/docs/former.md", "")
        try scratch.write("prefix/share/rehearse/files", "share/rehearse/docs/former.md\n")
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

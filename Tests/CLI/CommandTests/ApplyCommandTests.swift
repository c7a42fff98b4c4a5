import Foundation
import Testing

@Suite("rehearse apply before it reaches a cluster")
struct ApplyCommandTests {
    /// Runs in a copy of Tests/Fixtures/OldPlan, which the first release of the format has written. kubectl only fails.
    private func run(_ lines: String) throws -> Tool.Result {
        let scratch = try Scratch()
        try scratch.write("bin/kubectl", "#!/bin/sh\necho 'no cluster here' >&2; exit 1\n")
        return try Tool.shell(
            """
            chmod +x bin/*; ln -s "$REHEARSE" bin/rehearse; PATH=$PWD/bin:$PATH
            cp -R "\(Tool.package.path)/Tests/Fixtures/OldPlan" fix
            cp -R "\(Tool.package.path)/Tests/Fixtures/OldPatch/fix" old
            exec </dev/null; \(lines)
            """, in: scratch.url)
    }

    private static let refusals: [(String, Int32, String)] = [
        ("rehearse apply fix", 64, "add --yes"),
        ("sh fix/commands.sh --dry-rn", 64, "--dry-rn"),
        ("sh fix/commands.sh --yes", 1, "no cluster here\nThis run has changed nothing."),
        ("sed -i 's/$/\\r/' fix/rehearse.plan; rehearse apply fix -y", 1, "no cluster here"),
        ("rehearse apply fix -y -n other", 1, "the plan is for namespace shop"),
        ("WAIT_SECONDS=soon rehearse apply fix -y", 64, "WAIT_SECONDS"),
        ("CLI_OPTIONS='-a hunter2' rehearse apply fix -y", 64, "REDISCLI_AUTH"),
        ("rehearse apply old -y", 1, "sh old/commands.sh"),
        ("rehearse apply nowhere -y", 1, "no plan to apply"),
        ("rehearse apply fix -y --recover", 1, "leave out --recover"),
        ("sed -i 's|plan/v1|plan/v2|' fix/rehearse.plan; rehearse apply fix -y", 1, "format rehearse.plan/v2"),
        ("sed -i '3s/^/?/' fix/rehearse.plan; rehearse apply fix -y", 1, "fix/rehearse.plan:3:1: a damaged plan"),
        ("sed -i 's/\"hold\"/\"halt\"/' fix/rehearse.plan; rehearse apply fix -y", 1, "sections.1.steps.0"),
    ]

    @Test("Wrong input is refused with its cause", arguments: refusals)
    func refusal(lines: String, status: Int32, words: String) throws {
        let result = try run(lines)
        #expect(
            result.status == status && result.errors.contains(words) && !result.errors.contains("hunter2"), "\(result)")
    }

    @Test("No other command can reach the calls that change a cluster")
    func onlyImport() throws {
        let result = try Tool.shell("grep -rlE 'import Apply$' Sources")
        #expect(result.output == "Sources/CLI/Commands/Commands/ApplyCommand.swift\n")
    }
}

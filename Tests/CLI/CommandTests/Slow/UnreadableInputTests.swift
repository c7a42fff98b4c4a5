import Testing

@testable import CommandTests

@Suite("Input that permissions hide")
struct UnreadableInputTests {
    /// Runs the tool on a changed copy of an example. Root first gives up its right to read everything.
    private func run(_ command: String, on example: String, after change: String) throws -> Tool.Result {
        try Tool.shell(
            """
            copy=$(mktemp -d); trap 'chmod -R u+rwx "$copy"; rm -r "$copy"' EXIT
            cp -r models/\(example)/. "$copy" && cd "$copy" && \(change) || exit 99
            [ "$(id -u)" = 0 ] && limited="setpriv --bounding-set -dac_override,-dac_read_search"
            $limited "$REHEARSE" \(command) .
            """)
    }

    @Test(arguments: [
        ("mkdir -m 0 kubernetes/more", "kubernetes/more:1:1: can't be listed"),
        ("mkdir -p kubernetes/more/a && chmod 444 kubernetes/more", "kubernetes/more:1:1: can't be listed"),
        ("touch kubernetes/roles.txt && chmod 0 kubernetes/roles.txt", "roles.txt:1:1: can't be read"),
        ("touch nodes.txt && chmod 0 nodes.txt", "nodes.txt:1:1: can't be read"),
    ])
    func aModelIsRefused(change: String, message: String) throws {
        let result: Tool.Result = try run("check", on: "two-nodes-six-pods", after: change)
        #expect(result.status == 1 && result.errors.contains(message), "\(result.errors)")
    }

    @Test(arguments: [
        ("mkdir w0 && mv cache-0.log w0 && chmod 0 w0", "w0:1:1: can't be listed"),
        ("mv cache-0.log cache-0.txt && chmod 0 cache-0.txt", "cache-0.txt:1:1: can't be read"),
        ("ln -sf gone cache-0.log", "cache-0.log:1:1: a link to a missing file"),
    ])
    func logsAreRefused(change: String, message: String) throws {
        let result: Tool.Result = try run("replay", on: "six-processes/logs", after: change)
        #expect(result.status == 1 && result.errors.contains(message), "\(result.errors)")
    }
}

import Foundation
import Testing

@testable import CommandTests

@Suite("The overview in a terminal", .enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/tmux")))
struct TerminalTests {
    /// Runs a command in a tmux server of its own, and returns the final screen with its colours.
    ///
    /// - Parameter cue: a text on the screen at which Ctrl-C is pressed.
    private func screen(_ command: String, columns: Int, interruptAt cue: String? = nil) throws -> String {
        let scratch = try Scratch()
        let interruption = cue.map { "await '\($0)'; t send-keys C-c" } ?? ""
        let script = """
            t() { tmux -S \(scratch.url.path)/socket -f /dev/null "$@"; }
            await() { until t capture-pane -p | grep -q "$1" || ((SECONDS > 250)); do sleep 0.1; done; }
            unset NO_COLOR COLUMNS TMUX
            t new-session -d -x \(columns) -y 80 bash -c 'trap : INT; \(command); echo "status $?"; read'
            \(interruption)
            await '^status'; t capture-pane -p -e
            # The test runner blocks SIGTERM, on which kill-server relies.
            kill -9 $(t display-message -p '#{pane_pid} #{pid}')
            """
        return try Tool.shell(script).output
    }

    @Test(
        "The answer replaces the first verdicts and the progress, in colour and without wrapping", arguments: [80, 120])
    func answer(columns: Int) throws {
        let styled = try screen("$REHEARSE \(Tool.twoNodes) --runs 4 --no-advice", columns: columns)
        let plain = styled.replacing(/\e\[[0-9;]*m/, with: "")
        #expect(plain.hasPrefix("redis-app: if any worker dies") && plain.contains("status 0"), "\(plain)")
        #expect(!plain.contains("first verdicts") && !plain.contains("step "), "\(plain)")
        #expect(styled.contains(/31m(\e\[[0-9;]*m)*DOWN/) && styled.contains(/33m(\e\[[0-9;]*m)*WARN/), "\(styled)")
        #expect(plain.contains(/DOWN +lose-worker +until you act/), "\(plain)")
        #expect(plain.contains("limit"), "\(plain)")
        #expect(plain.split(separator: "\n").allSatisfy { $0.count <= min(columns, 110) })
    }

    @Test("NO_COLOR and pipes get no escape sequences", arguments: ["NO_COLOR=1 $REHEARSE %", "$REHEARSE % | cat"])
    func noColour(command: String) throws {
        let text = try screen(command.replacing("%", with: "\(Tool.sixProcesses) --runs 2 --no-advice"), columns: 120)
        #expect(text.contains("kill-master") && !text.contains("\u{1b}"), "\(text)")
    }

    @Test("After Ctrl-C every event is listed, and none that was not simulated is OK")
    func interrupted() throws {
        let styled = try screen("$REHEARSE \(Tool.twoNodes) --runs 100000", columns: 80, interruptAt: "runs in")
        let plain = styled.replacing(/\e\[[0-9;]*m/, with: "")
        #expect(plain.hasPrefix("redis-app: interrupted") && plain.contains("status 130"), "\(plain)")
        #expect(
            plain.contains("DOWN     a worker dies: ") && plain.contains("UNKNOWN  a worker is drained: not simulated"))
        #expect(!plain.contains("\nOK ") && !plain.contains("first verdicts"), "\(plain)")
    }

    @Test("--help fits one screen, and has the manual's commands for a dump")
    func help() throws {
        let help = try Tool.run("--help").output
        let lines = help.split(separator: "\n", omittingEmptySubsequences: false)
        #expect(lines.count <= 24 && lines.allSatisfy { $0.count <= 80 })
        let guide = try MarkdownFile.at("docs/your-cluster.md")
        let commands = guide.code.filter { $0.contains(/nodes\.txt|> cluster\.yaml|for pod in/) }
        #expect(commands.count == 4)
        for command in commands {
            let general: String = command.replacing("shop", with: "NAMESPACE").replacing(/\$\(.*\)/, with: "PODS")
            #expect(help.replacing(/\\\n +/, with: "").contains(general), "\(command)")
        }
    }
}

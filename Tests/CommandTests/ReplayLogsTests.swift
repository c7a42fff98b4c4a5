import Foundation
import TestTraits
import Testing

@Suite("rehearse replay with logs", .slow)
struct ReplayLogsTests {
    private let logs: String = "models/six-processes/logs"

    @Test func theExampleIsExplained() throws {
        let result = try Tool.run(["replay", logs, Tool.sixProcesses])
        #expect(result.status == 0, "\(result.errors)")
        for part in ["took over", "User requested shutdown", "To be expected: yes", "rehearse what-if"] {
            #expect(result.output.contains(part), "\(result.output)")
        }
    }

    @Test func aWrongNodeTimeoutDisagrees() throws {
        #expect(try Tool.run(["replay", logs, "--set", "cluster-node-timeout=1000"]).status == 2)
    }

    @Test func anUnknownNodeTimeoutConfirmsNothing() throws {
        let result = try Tool.shell("cat \(logs)/*.log | \"$REHEARSE\" replay -")
        #expect(result.status == 3 && result.output.contains("1 incident in the logs of 6 servers"), "\(result.output)")
    }

    @Test func otherTextIsRefused() throws {
        let result = try Tool.run(["replay", "LICENSE"])
        #expect(result.status == 1 && result.errors.contains("LICENSE:1:1: no server's log"), "\(result.errors)")
    }
}

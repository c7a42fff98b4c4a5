import Foundation
import Testing

@testable import CommandTests

@Suite("rehearse replay with logs")
struct ReplayLogsTests {
    private let logs: String = "models/six-processes/logs"

    @Test func theExampleIsExplained() throws {
        let result = try Tool.run(["replay", logs, Tool.sixProcesses])
        #expect(result.status == 0, "\(result.errors)")
        for part in ["took over", "User requested shutdown", "The simulation agrees", "stop-master"] {
            #expect(result.output.contains(part), "\(result.output)")
        }
    }

    @Test func aWrongNodeTimeoutDisagrees() throws {
        #expect(try Tool.run(["replay", logs, "--set", "cluster-node-timeout=1000"]).status == 2)
    }

    @Test func anUnknownNodeTimeoutConfirmsNothing() throws {
        let result = try Tool.shell("cat \(logs)/*.log | \"$REHEARSE\" replay - -o wide")
        #expect(result.status == 3 && result.output.contains("1 incident in the logs of 6 servers"), "\(result.output)")
    }

    /// Replays a copy of the example, after a shell command has changed it.
    private func replay(after change: String, options: String = "") throws -> String {
        let script: String = """
            copy=$(mktemp -d) && cp \(logs)/*.log "$copy" && (cd "$copy" && \(change)) &&
            "$REHEARSE" replay "$copy" \(options); echo "status $?"; rm -r "$copy"
            """
        return try Tool.shell(script).output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }

    @Test func aClockThatIsMinutesAheadIsNamed() throws {
        let shift: String = "sed 's/ 22:10:/ 22:13:/; s/ 22:09:/ 22:12:/' cache-0.log >new && mv new cache-0.log"
        let output: String = try replay(after: shift)
        #expect(
            output.contains("The clocks differ") && output.contains("its cause, cache-0.log")
                && output.hasSuffix("status 3"), "\(output)")
    }

    @Test func missingLinesProveNoKill() throws {
        let output: String = try replay(after: "sed 25,30d cache-0.log >new && mv new cache-0.log")
        #expect(output.contains("no shutdown logged") && output.contains("lines are missing"), "\(output)")
    }

    @Test func unknownNumbersAreNull() throws {
        let output: String = try replay(after: "rm cache-0.log cache-3.log", options: "-o json").filter { $0 != " " }
        #expect(output.contains(#""margin":null"#) && output.contains(#""nodeTimeout":null"#), "\(output)")
    }

    @Test func incidentsThatWereNotComparedDoNotPass() throws {
        let fiveDays: String = """
            for log in *.log; do for day in 1 2 3 4 5; do
            sed "$([ $day = 1 ] || echo '/ 22:09:/d;') s/01 Jan 2027/0$day Jan 2026/; s/epoch 7/epoch 1$day/" $log
            done >new; mv new $log; done
            """
        let output: String = try replay(after: fiveDays, options: "--set cluster-node-timeout=5000 -o wide")
        #expect(output.contains("only 4 of") && output.hasSuffix("status 3"), "\(output)")
    }

    @Test func compressedLogsGiveTheSameAnswer() throws {
        let plain: String = try replay(after: "true")
        #expect(try replay(after: "gzip *.log").replacing(".gz", with: "") == plain && plain.contains("took over"))
    }

    @Test func linksAddNoServersAndChangeNoNames() throws {
        let links: String =
            "ln -s . again && ln -s .. up && ln -s cache-0.log a.log && mkdir z && mv cache-3.log z && ln -s z b"
        #expect(try replay(after: links) == replay(after: "mkdir z && mv cache-3.log z"))
    }

    @Test func damageThatIsNotSimulatedDoesNotPass() throws {
        let error: String = "tail -n 1 cache-4.log | sed 's/ [*#] .*/ # Background saving error/' >>cache-4.log"
        let output: String = try replay(after: error, options: Tool.sixProcesses)
        #expect(output.hasPrefix("When the logs end, cache-4 can't save.") && output.hasSuffix("status 3"), "\(output)")
    }

    @Test func otherTextIsRefused() throws {
        let result = try Tool.run(["replay", "LICENSE"])
        #expect(result.status == 1 && result.errors.contains("LICENSE:1:1: no server's log"), "\(result.errors)")
    }
}

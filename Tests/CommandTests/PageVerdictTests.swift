import Answers
import Foundation
import Testing

@testable import Reports
@testable import Results

@Suite("A page is never better than its result")
struct PageVerdictTests {
    @Test func aTimelineReportsLostKeys() throws {
        let settings = ["--set", "appendonly=no", "--set", "save=", "--set", "demand.keys=100k"]
        let output = try Tool.run(["timeline", "models/valkey-three-zones", "kill-master", "-o", "json"] + settings)
        let result = try SavedResult(output.output)
        #expect(result.markdown().contains("All keys of 1 shard are lost"))
        #expect(result.file.result.report(in: .file).dashboards.map(\.tone) == [.down])
    }

    @Test func aMetExpectationIsGreenOnlyIfTheResultIsCompleteAndTheRolesAreKnown() throws {
        let output = try Tool.run(
            "run", "models/six-processes", "kill-and-return", "--runs", "30", "--expect", "outage.anySlot p50 < 60s",
            "-o",
            "json")
        let result = try #require(SavedResult(output.output).file.result as? RunResult)
        var (interrupted, assumed) = (result, result)
        interrupted.interrupted = true
        assumed.header.roles?.notice = "Roles are assumed."
        #expect(
            [result, interrupted, assumed].map { RunDashboard(result: $0).dashboard.tone } == [.ok, .unknown, .unknown])
    }
}

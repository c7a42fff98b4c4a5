import Foundation
import Testing

@testable import Commands
@testable import Documents

@Suite("A page is never better than its result")
struct PageVerdictTests {
    @Test func aTimelineReportsLostKeys() throws {
        let settings = ["--set", "appendonly=no", "--set", "save=", "--set", "demand.keys=100k"]
        let output = try Tool.run(["timeline", "models/valkey-three-zones", "kill-master", "-o", "json"] + settings)
        let result = try SavedResult(output.output)
        #expect(result.markdown().contains("All keys of 1 shard are lost"))
        #expect(result.file.report.dashboards.map(\.tone) == [.down])
    }

    @Test func aMetExpectationIsGreenOnlyIfTheResultIsCompleteAndTheRolesAreKnown() throws {
        let output = try Tool.run(
            "run", "models/six-processes", "kill-and-return", "--runs", "30", "--expect", "outage.anySlot p50 < 60s",
            "-o",
            "json")
        let assumed: String = #""source": "assumed", "notice": "Roles are assumed.""#
        let texts: [String] = [
            output.output,
            output.output.replacing(#""seed":"#, with: #""interrupted": true, "seed":"#, maxReplacements: 1),
            output.output.replacing(#""source": "stated""#, with: assumed, maxReplacements: 1),
        ]
        let tones: [Tone] = try texts.flatMap { try SavedResult($0).file.report.dashboards.map(\.tone) }
        #expect(tones == [.ok, .unknown, .unknown])
    }

    private func pages(of result: some Reportable) throws -> [String] {
        let reports = ReportSet([result.document.report])
        return [try HTMLPage(reports, gnuplot: nil, date: "2026-01-01").text(), MarkdownPage(reports).text]
    }

    @Test(
        "A page that draws an assumed placement calls it an example",
        arguments: [
            (["run", "models/six-processes", "lose-zone", "--runs", "2"], true),
            (["timeline", "models/six-processes", "lose-zone"], true),
            (["timeline", "models/two-nodes-six-pods", "delete-master"], false),
        ])
    func placement(arguments: [String], isAssumed: Bool) throws {
        let result = try SavedResult(Tool.run(arguments + ["-o", "json"]).output).result
        #expect(try pages(of: result)[0].contains(Envelope.exampleNote) == isAssumed)
    }

    @Test func anOrangePageSaysWhatIsWrong() throws {
        let output = try Tool.run("run", "models/six-processes", "kill-master", "--runs", "10", "-o", "json")
        let result = try SavedResult(output.output).result
        #expect(result.document.report.dashboards.first?.tone == .warn)
        #expect(try pages(of: result)[0].contains(/After the event, process \d is not back/))
    }
}

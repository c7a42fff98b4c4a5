import Foundation
import Testing

@testable import CommandTests

@Suite("Every command leaves the same limits undecided")
final class UndecidedLoadTests {
    private let scratch: Scratch

    /// Each of three masters was measured at 200 reads a second, and saturates at about 20,000.
    init() throws {
        scratch = try Scratch()
        try scratch.write(
            "demand.yaml",
            """
            apiVersion: rehearse/v1
            kind: Demand
            metadata: {name: quiet}
            spec:
              keys: 1000
              writes: 0
              connections: 50
              reads: {value: 600, source: "live: 6 servers"}
              expect: {latency: {p99: 10ms}}
              server:
                measuredAt: {value: 200, source: "live: 6 servers"}
                requestTime: {value: 45us, source: "live: 6 servers"}
                turnTime: {value: 80us, source: "live: 6 servers"}
            """)
    }

    private var workload: [String] { ["--demand", scratch.url.appending(path: "demand.yaml").path, "--runs", "2"] }
    private var cluster: [String] { ["models/two-hosts"] + workload }

    @Test(arguments: [("2x", 0), ("55x", 3), ("130x", 3), ("900x", 2)])
    func whatIfPassesOrFailsOnlyIfBothEndsAgree(traffic: String, status: Int) throws {
        let answer = try Tool.run(["what-if"] + cluster + ["traffic=\(traffic)", "kill-master", "--fail-on", "worse"])
        #expect(Int(answer.status) == status, "\(answer)")
        #expect(answer.prose.contains("it is unknown whether") == (status == 3))
    }

    @Test func theOverviewNamesTheMeasurementThatDecides() throws {
        let options: [String] = ["--set", "peak=130x", "--no-advice", "--fail-on", "kill-master", "-o", "json"]
        let output: String = try Tool.run(["overview"] + cluster + options).output
        #expect(output.contains("measure again at") && !output.contains("does not fit"))
    }

    @Test func anOrderForOtherLimitsPromisesNoRoom() throws {
        let options: [String] = ["peak=130x", "maxmemory=20mb", "demand.keys=1M"].flatMap { ["--set", $0] }
        let result: [String: Any] = try Tool.run(["capacity"] + cluster + options + ["-o", "json"]).object()
        let cure: [String: Any] = try #require((result["cures"] as? [[String: Any]])?.first)
        #expect(cure["shards"] as? Int == 3 && cure["headroomPercent"] == nil)
    }

    @Test func aDesignForADistantPeakIsUndecided() throws {
        let answer = try Tool.run(["capacity", "--goal", "kill-master", "--set", "peak=45x"] + workload)
        #expect(answer.status == 3, "\(answer)")
    }
}

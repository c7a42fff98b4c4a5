import Foundation
import Testing

@testable import CommandTests

@Suite("rehearse run draws the effect of its best change")
struct ChangePictureTests {
    @Test("The same run with a preStop hook appears in the JSON and on the page")
    func picture() throws {
        let scratch = try Scratch()
        let page = scratch.url.appending(path: "page.html")
        let result = try Tool.run(
            "run", Tool.twoNodes, "--scenario", "delete-pod", "--replications", "48", "--quiet", "-o", "json",
            "--no-figures", "--report", page.path)
        #expect(result.status == 0, "\(result.errors)")
        let change = try #require(try result.object()["bestChange"] as? [String: Any])
        #expect((change["title"] as? String)?.contains("preStop hook") == true)
        let picture = try #require(change["picture"] as? [String: Any])
        #expect((picture["servers"] as? [Any])?.count == 6)
        let outage = try #require(change["outage"] as? Double)
        #expect((0..<1000).contains(outage))
        let text = try String(contentsOf: page, encoding: .utf8)
        #expect(text.contains("The same fault after the fix"))
    }

    @Test("If the median run lacks the usual failover, another run is drawn")
    func typicalRun() throws {
        let result = try Tool.run(
            "run", Tool.sixProcesses, "--scenario", "kill-and-return", "--set", "scenario.after=7s", "--runs", "4",
            "--seed", "9", "--quiet", "-o", "json"
        ).object()
        let cases = try #require(result["cases"] as? [[String: Any]])
        let failovers = cases.filter { ($0["milestones"] as? [String: Any])?["promoted"] != nil }
        #expect(failovers.map { $0["case"] as? String } == ["typical"])
        let changes = try #require((result["picture"] as? [String: Any])?["changes"] as? [[String: Any]])
        #expect(changes.contains { $0["role"] as? String == "master" })
    }
}

import Testing

@testable import CommandTests
@testable import Documents
@testable import WhatIfAnswers

@Suite("what-if weighs WAIT and the node timeout")
struct WhatIfChoiceTests {
    /// A frozen master takes no writes, but one that is cut off with its clients does.
    @Test(
        "With WAIT no confirmed write is lost, and a row says how long WAIT fails",
        arguments: [(["freeze-master"], 0.0), (["cut-host", "clients=both"], 100.0)])
    func wait(event: [String], leastLostToday: Double) throws {
        let question: [String] = ["what-if", "models/two-hosts", "wait=1"] + event
        let output: Tool.Result = try Tool.run(question + ["--set", "environment.load=100", "--runs", "6", "-o", "json"])
        let result: DiffResult = try #require(SavedResult(output.output).result as? DiffResult)
        let lost: DiffResult.Figure = try #require(result.clusters[0].figures.first { $0.id == "writesLost" })
        #expect(try #require(lost.before.value) >= leastLostToday && lost.after.value == 0)
        let screen: [String] = result.screenLines(width: 100)
        #expect(screen.contains { $0.contains("WAIT fails in \(event[0])") }, "\(screen)")
    }

    @Test("The headline says how long WAIT fails")
    func priceOfWait() throws {
        let text: String = try Tool.run("what-if", Tool.twoNodes, "wait=1", "--set", "environment.load=100").prose
        #expect(text.contains("with wait=1, WAIT fails in freeze-master until a replica is back"), "\(text)")
    }

    @Test("On Kubernetes, a killed master stays away for the stated time, which no setting of the pod explains")
    func restartTimes() throws {
        let text: String = try Tool.run("what-if", Tool.twoNodes, "kill-master", "for=2s,20s", "--runs", "6").prose
        #expect(text.contains(/for=2s 4\.\d s, without a failover/), "\(text)")
        #expect(text.contains(/for=20s [7-9]\.\d s, with a failover/), "\(text)")
        let short: String = try Tool.run("what-if", Tool.twoNodes, "kill-master", "for=4s", "--runs", "6").prose
        #expect(short.contains("4.0 s to restart the container") && !short.contains("imagePullPolicy"), "\(short)")
    }

    @Test("A list of node timeouts names the one to choose")
    func timeouts() throws {
        let text: String = try Tool.run("what-if", Tool.twoNodes, "timeout=2s,5s,15s", "--runs", "6").prose
        #expect(text.contains(/(Choose timeout=\d+s|Keep today's value): a shorter timeout saves/), "\(text)")
    }
}

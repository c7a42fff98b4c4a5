import ClusterModel
import Experiments
import Foundation
import ModelFile
import Scenarios
import SystemModel
import TestSupport
import Testing

@Suite("Attributing downtime to servers")
struct UnservedSpanTests {
    private static let model = Checkout.path("models/two-nodes-six-pods")

    private func change(_ time: Int64, _ part: Int, _ process: Int) -> ServingChange {
        ServingChange(time: time, part: part, process: process)
    }

    /// Server 0 is down from 10 to 50. Server 1 stays up, and refuses writes from 30 to 60 because of that.
    @Test("Downtime is not attributed to a master that refuses writes only because another is down")
    func refusal() {
        let changes = [
            change(-9, 0, 0), change(-9, 1, 1), change(10, 0, -1), change(30, 1, -1), change(50, 0, 0),
            change(60, 1, 1),
        ]
        #expect(
            UnservedSpan.all(changes, victims: [0], until: 100) == [UnservedSpan(from: 10, until: 60, server: 0)])
        #expect(
            UnservedSpan.all(changes, victims: [0, 1], until: 55) == [
                UnservedSpan(from: 10, until: 50, server: 0), UnservedSpan(from: 50, until: 55, server: 1),
            ])
    }

    @Test("The example runs have the median and the p99 downtime")
    func examples() throws {
        let loaded = try ModelReader.read(directory: UnservedSpanTests.model, overrides: [])
        let scenario = try loaded.scenario(named: "delete-pod")
        let table = Runner(model: loaded.model, scenario: scenario, seed: 1).run(runCount: 9, threads: 2)
        let outages = (0..<9).map { table[$0].anySlotUnserved }
        let cases = ExampleRun.all(of: table, loaded.model, scenario, seed: 1)
        #expect(cases.map(\.name) == ["median", "99th percentile"])
        #expect(cases.map { outages[$0.runNumber] } == [outages.sorted()[4], outages.max()])
        for example in cases {
            let sum = example.unserved.reduce(0) { $0 + $1.upperBound - $1.lowerBound }
            #expect(sum == outages[example.runNumber] && sum > 0)
        }
    }

    /// Uses storage without a latency tail, since a new master's wait for its nodes.conf is attributed to that master.
    @Test("The spans add up to the run's downtime")
    func sum() throws {
        let loaded = try ModelReader.read(
            directory: UnservedSpanTests.model, overrides: ["environment.nfs.commit=2ms"])
        let scenario = try loaded.scenario(named: "drain")
        let simulation = ClusterSimulation(model: loaded.model, scenario: scenario, seed: 1)
        simulation.recorder.keepsServing = true
        for index in 0..<5 {
            let outcome = simulation.replicate(index)
            let spans = UnservedSpan.all(
                simulation.recorder.servingChanges, victims: outcome.victims, until: scenario.horizon)
            #expect(spans.reduce(0) { $0 + $1.until - $1.from } == outcome.anySlotUnserved)
            let others = spans.filter { !outcome.victims.contains($0.server) }
            #expect(others.allSatisfy { $0.until - $0.from < 100_000_000 }, "replication \(index): \(others)")
        }
    }
}

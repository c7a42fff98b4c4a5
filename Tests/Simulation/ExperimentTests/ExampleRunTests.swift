import ClusterModel
import Foundation
import ModelFile
import Scenarios
import SystemModel
import TestSupport
import Testing

@testable import Experiments

@Suite("The periods of downtime in example runs")
struct ExampleRunTests {
    private static let model = Checkout.path("models/two-nodes-six-pods")

    private func change(_ time: Int64, _ part: Int, _ process: Int) -> ServingChange {
        ServingChange(time: time, part: part, process: process)
    }

    @Test("Periods of several shards are joined, and the last one ends with the run")
    func overlap() {
        let changes = [
            change(-9, 0, 0), change(-9, 1, 1), change(10, 0, -1), change(30, 1, -1), change(50, 0, 0),
            change(60, 1, 1), change(70, 0, -1),
        ]
        #expect(ExampleRun.unserved(after: changes, until: 100) == [10..<60, 70..<100])
        #expect(ExampleRun.unserved(after: changes, until: 55) == [10..<55])
    }

    @Test("Downtime before the fault does not count")
    func beforeFault() {
        let changes = [change(-9, 0, 0), change(-5, 0, -1), change(-2, 0, 1), change(4, 0, -1), change(10, 0, 0)]
        #expect(ExampleRun.unserved(after: changes, until: 20) == [4..<10])
    }

    @Test("The example runs have the median and the p99 downtime")
    func examples() throws {
        let loaded = try ModelReader.read(directory: ExampleRunTests.model, overrides: [])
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

    @Test("The periods add up to the run's downtime")
    func sum() throws {
        let loaded = try ModelReader.read(directory: ExampleRunTests.model, overrides: [])
        let simulation = ClusterSimulation(model: loaded.model, scenario: try loaded.scenario(named: "drain"), seed: 1)
        simulation.recorder.keepsServing = true
        for index in 0..<5 {
            let outcome = simulation.replicate(index)
            let periods: [Range<Int64>] = ExampleRun.unserved(in: simulation)
            #expect(periods.reduce(0) { $0 + $1.upperBound - $1.lowerBound } == outcome.anySlotUnserved)
        }
    }
}

import Foundation
import ModelFile
import Quantities
import SystemModel
import TestSupport
import Testing

@testable import ClusterModel

/// Network partitions, in which no server is hit and all keep running.
struct PartitionTests {
    /// Master 2 is isolated with replicas of the other masters. Its own replica is with the majority.
    @Test func theOldMasterStepsDownWhenTheNetworkIsWhole() throws {
        let path = Checkout.path("models/two-hosts")
        let second = PodsReference.second
        let step = Scenario.Step(at: 0, action: .partition([.node("a"), .node("b")], duration: 30 * second))
        let scenario = Scenario(
            name: "test", question: "", parameters: [], timeline: [step], horizon: 90 * second)
        let simulation = ClusterSimulation(
            model: try ModelReader.read(directory: path).model, scenario: scenario, seed: 1)
        for runNumber in 0..<20 {
            let outcome = simulation.replicate(runNumber)
            #expect(outcome.promoted && outcome.recovered && outcome.victims.isEmpty, "\(runNumber)")
            #expect(outcome[.demoted] > 30 * second, "\(runNumber)")
            #expect(outcome[.resynchronised] > outcome[.demoted], "\(runNumber)")
        }
    }
}

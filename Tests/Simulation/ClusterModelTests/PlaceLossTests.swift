import ModelFile
import Quantities
import Scenarios
import SystemModel
import TestSupport
import Testing

@testable import ClusterModel

@Suite("A rack, half of a zone or a zone loses power")
struct PlaceLossTests {
    @Test(
        "Every affected master is replaced elsewhere, and no connection is reset",
        arguments: [
            ("lose-rack", "", 2, "rack a1 loses power, with 4 servers, 2 of them masters, permanently"),
            ("lose-half-zone", "", 2, "rack a1 loses power, with 4 servers, 2 of them masters, permanently"),
            (
                "lose-half-zone", "cluster.zones=3", 2,
                "4 of the 8 hosts in zone a lose power, with 4 servers, 2 of them masters, permanently"
            ),
            ("lose-zone", "", 4, "zone a loses power, with 8 servers, 4 of them masters, permanently"),
        ])
    func loss(name: String, layout: String, masters: Int, story: String) throws {
        let settings = ["cluster.masters=12"] + (layout.isEmpty ? [] : [layout])
        let loaded = try ModelReader.read(directory: Checkout.path("models/six-processes"), overrides: settings)
            .withLayout(forScenario: name)
        let simulation = ClusterSimulation(
            model: loaded.model, scenario: try loaded.scenario(named: name), seed: 1)
        simulation.recorder.keepsStory = true
        let outcome = simulation.replicate(0)
        #expect(simulation.stepLines.map(\.text) == ["FAULT: \(story)"])
        #expect(outcome.recovered && outcome.promotions == masters)
        #expect(outcome[.serversAway] == Double(outcome.victims.count))
        #expect(!simulation.recorder.story.contains { $0.text == "process exits" }, "it vanishes with its host")
        #expect(outcome.anySlotUnserved > 5_000_000_000, "only a node timeout tells")
    }
}

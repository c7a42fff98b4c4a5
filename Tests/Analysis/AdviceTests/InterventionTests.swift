import Assessment
import Experiments
import Statistics
import Survival
import SystemModel
import Testing

@testable import Planning
@testable import Studies

/// An operator's action is simulated before it is recommended.
@Suite struct InterventionTests {
    private let effort = Effort(runCount: 4, seed: 1, threads: 2)

    @Test func aLostWorkersPodsComeBackWhereTheirVolumesCanFollow() throws {
        let model = try Models.load("two-nodes-six-pods")
        let crash = StandardFaults(model).crash("node2")
        let found = try #require(InterventionSearch(model, crash).best(insteadOf: 0, most: 4, effort))
        #expect(found.recovered.value == 1 && found.outage.p50.value > 60e9)
        #expect(found.commands.contains { $0.contains("--force --grace-period=0") } && found.risk != nil)
        #expect(InterventionSearch(model, crash).best(insteadOf: 1, most: 4, effort) == nil)
    }
}

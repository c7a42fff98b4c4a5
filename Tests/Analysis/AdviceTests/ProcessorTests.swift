import Assessment
import DiscreteEvent
import Statistics
import Survival
import SystemModel
import Testing

@testable import Planning
@testable import Studies

@Suite("More CPU is proposed if it shortens the servers' recovery")
struct ProcessorTests {
    /// The median time until a deleted master's pod has its data again.
    private static func measure(loading: Double, then: Double) throws -> Measure {
        var model = try Models.load("two-nodes-six-pods")
        model.environment.process.loading = .constant(loading)
        model.environment.process.fullCopy = .constant(loading)
        var faster = model
        faster.environment.process.loading = .constant(then)
        faster.environment.process.fullCopy = .constant(then)
        let processor = CPUProposal(model: faster, limit: (200, 1000), request: (0, 500))
        let proposal = try #require(
            model.proposals(processor: processor).first { $0.kind == .moreProcessor })
        #expect(proposal.title == "limits.cpu 1 instead of 200m, and requests.cpu 500m instead of none")
        #expect(
            proposal.instructions(for: model).contains("  requests: {cpu: \"100m\"}") && proposal.files.restartsPods)
        func restored(_ model: SystemModel) throws -> Estimate {
            try #require(try model.worstResult(of: .deletePod, runs: 8).timeToRestore).p50
        }
        return try Measure(name: "restored", unit: .duration, before: restored(model), after: restored(faster))
    }

    @Test("The time saved is simulated")
    func helps() throws {
        let measure: Measure = try Self.measure(loading: 60e9, then: 6e9)
        #expect(measure.effect == .better && measure.before.value - measure.after.value > 40e9)
    }

    @Test("It is useless if no time is saved")
    func useless() throws { #expect(try Self.measure(loading: 1e6, then: 1e6).effect == .none) }
}

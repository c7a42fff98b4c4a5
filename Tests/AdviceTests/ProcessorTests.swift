import Assessment
import DiscreteEvent
import Statistics
import SystemModel
import Testing

@testable import Advice

@Suite("More CPU is proposed if it shortens the servers' recovery")
struct ProcessorTests {
    private static func judged(loading: Double, then: Double) throws -> JudgedProposal {
        var model = try Models.load("two-nodes-six-pods")
        model.environment.process.loading = .constant(loading)
        model.environment.process.fullCopy = .constant(loading)
        var faster = model
        faster.environment.process.loading = .constant(then)
        faster.environment.process.fullCopy = .constant(then)
        let processor = CPUProposal(model: faster, limit: (200, 1000), request: (0, 500))
        let proposal = try #require(
            Advisor(model, processor: processor).proposals.first { $0.kind == .moreProcessor })
        #expect(proposal.title == "limits.cpu 1 instead of 200m, and requests.cpu 500m instead of none")
        #expect(proposal.apply.contains("  requests: {cpu: \"100m\"}") && proposal.files.restartsPods)
        let advisor = Advisor(model, runs: 8)
        return try advisor.judge(proposal)
    }

    @Test("The time saved is simulated")
    func helps() throws {
        let judged = try Self.judged(loading: 60e9, then: 6e9)
        let measure = try #require(judged.measures.first { $0.name.hasPrefix("a deleted master's pod has its data") })
        #expect(measure.effect == .better && measure.before.value - measure.after.value > 40e9)
        #expect(judged.isWorthReporting)
    }

    @Test("Nothing is proposed if no time is saved")
    func useless() throws {
        let judged = try Self.judged(loading: 1e6, then: 1e6)
        #expect(judged.verdict == .useless && !judged.isWorthReporting)
    }
}

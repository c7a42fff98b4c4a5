import Assessment
import ClusterModel
import DiscreteEvent
import Experiments
import RedisCluster
import Statistics
import SystemModel
import Testing

@testable import Planning
@testable import Studies

@Suite struct CurveTests {
    @Test func findsTheKneeOfAnL() {
        let curve = [(1.0, 100.0), (2.0, 1.0), (10.0, 0.9), (20.0, 0.8)].map { (outage: $0.0, falseFailovers: $0.1) }
        #expect(TimeoutTradeoff.knee(curve) == 1)
        let straight = [(1.0, 100.0), (2.0, 10.0), (3.0, 1.0)].map { (outage: $0.0, falseFailovers: $0.1) }
        #expect(TimeoutTradeoff.knee(straight) == nil)
        #expect(TimeoutTradeoff.knee(Array(curve.prefix(2))) == nil)
    }

    @Test func invertsQuantiles() {
        let length = Distribution.lognormal(p50: 1e9, p99: 30e9)
        #expect(abs(length.probability(below: 30e9) - 0.99) < 1e-6)
        #expect(abs(length.probability(below: 1e9) - 0.5) < 1e-6)
        #expect(Distribution.constant(5).probability(below: 5) == 0)
        #expect(Distribution.constant(5).probability(below: 6) == 1)
    }

    /// A pause shorter than 0.8 node timeouts causes no promotion; one of twice the timeout does.
    @Test(arguments: [(0.8, 0.0), (2.5, 1.0)])
    func pausesPromoteByTheirLength(_ multiple: Double, _ share: Double) throws {
        let model = try Models.load("six-processes")
        let length = Int64(multiple * Double(model.conf.nodeTimeout) * 1e6)
        let faults = StandardFaults(model)
        let pause = faults.scenario("pause", .freeze(.masters(count: 1), duration: length))
        let outcomes = try #require(Effort(runCount: 30, seed: 1, threads: 2).outcomes(model, pause))
        #expect(Double(outcomes.count(where: \.promoted)) / 30 == share)
    }

    @Test func shorterTimeoutsCostMoreFalseFailovers() throws {
        let model = try Models.load("six-processes")
        let effort = Effort(runCount: 20, seed: 1, threads: 2)
        let short = try #require(TimeoutTradeoff.point(model, 1000, effort))
        let long = try #require(TimeoutTradeoff.point(model, 10_000, effort))
        #expect(short.outage.p50.value < long.outage.p50.value)
        #expect(short.falseFailovers.total.interval.low > long.falseFailovers.total.interval.high)
    }

    @Test func anyNumberOfThreadsSaysTheSame() throws {
        let model = try Models.load("six-processes")
        let fault = StandardFaults(model).lose(.process(0), named: "process 0")
        let one = try #require(Effort(runCount: 9, seed: 4, threads: 1).outcomes(model, fault))
        let three = try #require(Effort(runCount: 9, seed: 4, threads: 3).outcomes(model, fault))
        #expect(one == three)
        #expect(Effort(runCount: 9, seed: 4, threads: 2, shouldStop: { true }).outcomes(model, fault) == nil)
    }
}

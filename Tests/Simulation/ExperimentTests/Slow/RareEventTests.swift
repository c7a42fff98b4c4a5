import DiscreteEvent
import Experiments
import Glibc
import Quantities
import Randomness
import Statistics
import SystemModel
import Testing

@testable import ExperimentTests

@Suite("Rare events")
struct RareEventTests {
    /// The sum of `count` exponential delays with mean 1 s, alongside as many irrelevant ones, compared with a limit in
    /// seconds.
    private func sampler(_ count: Int, limit: Double, seed: UInt64) -> RareEventSampler {
        let delay = Distribution.exponential(mean: 1e9)
        return RareEventSampler(delays: ["matters", "does not"], threshold: 1) { proposal in
            let meter = TailMeter()
            let tilted = proposal.tilts.map {
                meter.tilted(delay, lower: $0.lower, upper: $0.upper, extreme: $0.extreme)
            }
            return WeightedRun(meter: meter) { runNumber in
                var rng = RandomStream(seed: seed, runNumber: UInt64(runNumber), purpose: .test, entity: 0)
                var sum = 0.0
                for _ in 0..<count {
                    sum += Double(tilted[0].sample(&rng)) / 1e9
                    _ = tilted[1].sample(&rng)
                }
                return sum > limit ? 1 : sum / limit * 0.999
            }
        }
    }

    /// The probability that the sum of `count` exponentials with mean 1 exceeds x. It equals the Poisson probability of
    /// fewer than `count` events at mean x.
    private func gammaTail(_ count: Int, _ x: Double) -> Double {
        var (term, sum) = (exp(-x), 0.0)
        for index in 0..<count {
            sum += term
            term *= x / Double(index + 1)
        }
        return sum
    }

    @Test("Probabilities of 1e-6 and 1e-9 are estimated for one long delay", arguments: [13.8155, 20.7233])
    func oneDelay(limit: Double) throws {
        let truth = exp(-limit)
        let found = try #require(
            sampler(1, limit: limit, seed: 1).estimate(
                exploration: 1000, maximum: 20_000, precision: 0.15, threads: 2))
        #expect(!found.isUnreliable && found.meanWeight.interval.contains(1), "\(found), seed 1")
        #expect((found.estimate.value / truth - 1).magnitude < 0.3, "\(found.estimate), seed 1")
        #expect(found.causes.first?.delay == "matters" && found.causes.first?.isLong == true, "\(found.causes)")
        #expect(found.searched < 40_000)
    }

    @Test("A probability of 1e-6 is estimated for the sum of three delays")
    func threeDelays() throws {
        let truth = gammaTail(3, 19.1)
        #expect(truth > 5e-7 && truth < 2e-6)
        let found = try #require(
            sampler(3, limit: 19.1, seed: 2).estimate(exploration: 2000, maximum: 40_000, precision: 0.15, threads: 2))
        #expect(!found.isUnreliable, "\(found), seed 2")
        #expect((found.estimate.value / truth - 1).magnitude < 0.4, "\(found.estimate), truth \(truth), seed 2")
    }

    @Test("Rounds of a single run terminate", .timeLimit(.minutes(1)))
    func roundsOfOne() throws {
        let found = try #require(
            sampler(1, limit: 1, seed: 3).estimate(exploration: 1, maximum: 6, precision: 1e-9, threads: 1))
        #expect(found.runCount == 6)
    }

    @Test("The interval covers the true value at its stated confidence")
    func coverage() throws {
        let truth = exp(-9.0)
        let covered = try (1...200).count { seed in
            let found = try #require(
                sampler(1, limit: 9, seed: UInt64(seed)).estimate(
                    exploration: 300, maximum: 1000, precision: 0.3, threads: 1))
            return found.estimate.interval.contains(truth)
        }
        // 95 % of 200 is 190. Fewer than 180 would happen once in 1,000 times.
        #expect(covered >= 180, "\(covered) of 200")
    }

    @Test("The likelihood ratio averages 1, and is never much larger")
    func weights() {
        let meter = TailMeter()
        let tilted = meter.tilted(.lognormal(p50: 1e6, p99: 1e8), lower: 0.1, upper: 0.2, extreme: 0.01)
        var rng = RandomStream(seed: 5, runNumber: 0, purpose: .test, entity: 0)
        var (sum, sumOfLong, largest) = (0.0, 0.0, 0.0)
        let count = 200_000
        for _ in 0..<count {
            meter.reset()
            let value = tilted.sample(&rng)
            let weight = exp(meter.logWeight)
            sum += weight
            if Double(value) > 1e8 { sumOfLong += weight }
            largest = max(largest, weight)
        }
        #expect((sum / Double(count) - 1).magnitude < 0.01, "seed 5")
        #expect((sumOfLong / Double(count) - 0.01).magnitude < 0.0005, "seed 5")
        #expect(largest <= 1 / 0.7 + 1e-9)
    }

    @Test("Without a tilt, draws and outcomes are unchanged")
    func untilted() {
        let meter = TailMeter()
        for base in [Distribution.lognormal(p50: 1e6, p99: 1e8), .uniform(1, 5e9), .exponential(mean: 2e6)] {
            let tilted = meter.tilted(base, lower: 0, upper: 0, extreme: 0)
            var one = RandomStream(seed: 6, runNumber: 0, purpose: .test, entity: 0)
            var other = one
            for _ in 0..<2000 {
                let (left, right) = (Double(base.sample(&one)), Double(tilted.sample(&other)))
                #expect((left - right).magnitude <= 1 + 0.002 * left, "\(base), seed 6")
            }
        }
        #expect(meter.logWeight == 0)
    }

    @Test("Importance sampling matches plain sampling on an event that both can reach")
    func bruteForce() throws {
        // The master is back after 3 s, unless its start is slow enough for the election at about 5 s.
        let settings = ["environment.process.startUp=lognormal(p50 50ms, p99 6s)"]
        let (model, scenario) = try Shipped.killAndReturn(settings)
        let event = RunEvent(.promoted, .holds(true))
        let table = Runner(model: model, scenario: scenario, seed: 1).run(runCount: 500, threads: 2)
        let plain = try #require(Statistic.probability(event).estimate(from: table.values(of: .probability(event))))
        let found = try #require(
            RareEventSampler(event, model: model, scenario: scenario, seed: 2).estimate(
                exploration: 150, maximum: 400, precision: 0.2, threads: 2))
        #expect(plain.value > 0.005 && plain.value < 0.2, "\(plain), seed 1")
        #expect(
            found.estimate.interval.high > plain.interval.low && found.estimate.interval.low < plain.interval.high,
            "rare \(found.estimate), plain \(plain), seeds 2 and 1")
        #expect(found.causes.first?.delay == "process.startUp", "\(found.causes), seed 2")
    }
}

import Assessment
import Dataset
import Foundation
import ModelFile
import Quantities
import ScratchModels
import Survival
import SystemModel
import Testing

@testable import ClusterAnswers
@testable import ClusterModel
@testable import LoadedClusterTests
@testable import Planning
@testable import Requests

/// Runs share their warm-up, and the bus sleeps while nothing happens. That changes each run's random numbers, so the
/// runs are compared as distributions. GOSSIP_RUNS sets the size of the samples.
@Suite("Skipping idle gossip keeps the distributions")
struct IdleGossipTests {
    private static let runs = ProcessInfo.processInfo.environment["GOSSIP_RUNS"].flatMap(Int.init) ?? 2000

    @Test("A kill, a freeze and a drain of the reference", arguments: [FaultKind.crash, .freeze, .drain])
    func reference(kind: FaultKind) throws {
        try compare(kind, ScratchModel(copyOf: "two-nodes-six-pods").read().model)
    }

    @Test("The reference, with writes to its AOF on NFS", arguments: [FaultKind.deletePod, .storageStall])
    func appending(kind: FaultKind) throws {
        try compare(kind, ScratchModel(copyOf: "two-nodes-six-pods").read().model.underLoad)
    }

    @Test("A stalemate that ends when a worker has rebooted")
    func stalemate() throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods").read().model
        let steps = [
            Scenario.Step(at: 0, action: .crashNode(.node("node1"), duration: 60_000_000_000))
        ]
        let scenario = StandardFaults(model).scenario("reboot", "", steps, horizon: 300_000_000_000)
        let runs = Self.runs / 2
        let samples = try [true, false].map { skips in
            let pool = SimulationPool(threads: 2, skipsIdleGossip: skips)
            let effort = Effort(runCount: runs, seed: skips ? 1 : 2, pool: pool)
            let outcomes = try #require(effort.settledOutcomes(model, scenario))
            return (downtimes: outcomes.map(\.anySlotOutage), events: pool.work.events)
        }
        #expect(samples[0].downtimes.contains { $0.isFinite && $0 > 60e9 })
        #expect(Self.distance(samples[0].downtimes, samples[1].downtimes) < 1.95 * (2 / Double(runs)).squareRoot())
        #expect(2 * samples[0].events < samples[1].events)
    }

    /// Only the downtime after the cut can differ, and with NFS the servers behind it hang.
    @Test("The end of a long cut", arguments: ["two-nodes-six-pods", "two-hosts", "three-shards"])
    func longCut(name: String) throws {
        let model: SystemModel = try ScratchModel(copyOf: name).read().model.underLoad
        let steps = [Scenario.Step(at: 0, action: .cutNode(.workerOf(.masters(count: 1)), duration: 4_000_000_000_000))]
        let scenario: Scenario = StandardFaults(model).scenario("cut", "", steps, horizon: 4_300_000_000_000)
        let runs: Int = Self.runs / 10
        let samples = try [true, false].map { skips in
            let pool = SimulationPool(threads: 2, skipsIdleGossip: skips)
            let effort = Effort(runCount: runs, seed: skips ? 1 : 2, pool: pool)
            return (outcomes: try #require(effort.settledOutcomes(model, scenario)), events: pool.work.events)
        }
        for figure: (Outcome) -> Double in [\.anySlotOutage, \.writesLost, { Double($0.promotions) }] {
            let distance: Double = Self.distance(samples[0].outcomes.map(figure), samples[1].outcomes.map(figure))
            #expect(distance < 1.95 * (2 / Double(runs)).squareRoot())
        }
        #expect(2 * samples[0].events < samples[1].events)
    }

    @Test("A rolling restart with a workload")
    func loadedRollout() throws { try compare(.rollingRestart, LoadedCluster(LoadedCluster.sized).model) }

    @Test("A restart of all pods, which find each other again")
    func restartAll() throws {
        try compare(.restartAll, BitnamiManifests().model().read().model)
    }

    @Test("The short rests of a larger cluster", arguments: [FaultKind.deletePod, .drain, .rollingRestart])
    func shortRests(kind: FaultKind) throws {
        try compare(kind, ScratchModel(copyOf: "sixteen-pods").read().model)
    }

    @Test("Short rests while a master hangs or a worker is lost", arguments: [FaultKind.freeze, .loseWorker])
    func silentServers(kind: FaultKind) throws {
        try compare(kind, ScratchModel(copyOf: "sixteen-pods").read().model, runs: Self.runs / 2)
    }

    @Test(
        "Short rests while servers save, load and copy their data",
        arguments: [(FaultKind.deletePod, 2), (.drain, 4), (.rollingRestart, 10), (.upgradeWorkers, 20)])
    func loadedServers(kind: FaultKind, fewerBy divisor: Int) throws {
        try compare(kind, Self.loadedSixteenPods(), runs: Self.runs / divisor)
    }

    @Test("A master refuses writes while its only replica saves before it exits")
    func minReplicas() throws {
        let model = try Self.loadedSixteenPods(directives: "min-replicas-to-write 1\n    min-replicas-max-lag 3")
        try compare(.rollingRestart, model, runs: Self.runs / 20)
    }

    @Test("Short rests while masters hand over", arguments: [(FaultKind.drain, 4), (.rollingRestart, 10)])
    func handovers(kind: FaultKind, fewerBy divisor: Int) throws {
        try compare(kind, Self.sixteenPods(with: [.handOver]), runs: Self.runs / divisor)
    }

    @Test(
        "No server learns anything during those rests",
        arguments: [FaultKind.deletePod, .drain, .rollingRestart, .upgradeWorkers, .loseWorker, .freeze])
    func missedChanges(kind: FaultKind) throws {
        for model in [try Self.loadedSixteenPods(), try Self.sixteenPods(with: [.handOver])] {
            let fault = try #require(ClusterState(model).faults(of: kind).first)
            let scenario = StandardFaults(model).scenario(of: fault, horizon: 900_000_000_000)
            let simulation = ClusterSimulation(model: model, scenario: scenario, seed: 1)
            simulation.skipsIdleGossip = false
            for run in 0..<4 {
                _ = simulation.replicate(run)
                #expect(simulation.sleep.missedChanges == 0)
            }
        }
    }

    @Test("Servers that reach nobody after a restart of all pods, until a hook introduces them")
    func isolatedServers() throws {
        try compare(.restartAll, Self.sixteenPods(with: [.rejoin]), runs: Self.runs / 10)
    }

    private static func sixteenPods(with fixes: Set<Proposal.Kind>) throws -> SystemModel {
        let files = try ScratchModel(copyOf: "sixteen-pods")
        let loaded = try files.read()
        let today = Assessment(ClusterState(loaded.model), Effort(runCount: 1, seed: 1, threads: 1))
        let planner = Planner(today, reader: try ClusterInput([files.path], overrides: []).patchReader(of: loaded))
        let candidate: Candidate = withExtendedLifetime(files) { planner.pool[Recipe(kinds: fixes)] }
        try #require(candidate.recipe.kinds == fixes && candidate.patched != nil)
        return candidate.assessment.model
    }

    /// A server saves for about 20 s before it exits, and needs a full resync when it returns.
    private static func loadedSixteenPods(directives: String = "") throws -> SystemModel {
        let files = try ScratchModel(copyOf: "sixteen-pods")
        try files.replace("appendonly yes\n    save \"\"", by: "save 3600 1\n    \(directives)", in: "cluster.yaml")
        return try files.read(["demand.keys=80M", "demand.writes=25k"]).withDataset.model
    }

    private func compare(_ kind: FaultKind, _ model: SystemModel, runs: Int = Self.runs) throws {
        let fast = try Sample(kind, model, runs: runs, skips: true)
        let plain = try Sample(kind, model, runs: runs, skips: false)
        let (one, other) = (fast.downtimes, plain.downtimes)
        // The test of Kolmogorov and Smirnov, at the level of 0.1 %.
        let critical = 1.95 * (2 / Double(runs)).squareRoot()
        let distances = [\Sample.downtimes, \.recoveries, \.durations, \.lostWrites].map {
            Self.distance(fast[keyPath: $0], plain[keyPath: $0])
        }
        #expect(distances.allSatisfy { $0 < critical })

        let slow = Self.quantile(0.99, of: one + other)
        let slowRuns = [one, other].map { $0.count { $0 > slow } }
        let harmfulRuns = [fast, plain].map { $0.trials.count { $0.harm != nil } }
        for counts in [slowRuns, harmfulRuns] {
            #expect(Double(abs(counts[0] - counts[1])) <= 3.3 * Double(counts[0] + counts[1]).squareRoot())
        }
        // The ratio has 1 as its mean and 0.1 as its standard deviation if 2,000 runs are independent.
        let clustering = fast.varianceRatioOfWarmUps
        #expect(runs < 2000 || clustering < 1.35)
        #expect(fast.events < plain.events)

        let quantiles = [0.5, 0.99].map { p in [one, other].map { (Self.quantile(p, of: $0) * 100).rounded() / 100 } }
        print(
            "measured: \(kind.rawValue), with and without: p50 \(quantiles[0]) s, p99 \(quantiles[1]) s, "
                + "slow runs \(slowRuns), harmful runs \(harmfulRuns), events \([fast.events, plain.events]), "
                + String(format: "distance %.3f, variance ratio %.2f", distances.max() ?? 0, clustering))
    }

    private struct Sample {
        let trials: [FaultRun]
        let events: Int

        init(_ kind: FaultKind, _ model: SystemModel, runs: Int, skips: Bool) throws {
            let pool = SimulationPool(threads: 2, skipsIdleGossip: skips)
            let assessment = Assessment(ClusterState(model), Effort(runCount: runs, seed: skips ? 1 : 2, pool: pool))
            trials = try #require(assessment.results(of: kind, runs: runs).first).runs
            events = pool.work.events
            try #require(trials.count == runs)
        }

        /// Seconds.
        var downtimes: [Double] { trials.map { $0.downtime / 1e9 } }

        /// Until every server is back, in seconds.
        var recoveries: [Double] { trials.map { $0.restoredAt.map { Double($0) / 1e9 } ?? .infinity } }

        /// Until maintenance is done, in seconds; 0 for other faults.
        var durations: [Double] { trials.map { ($0.workDuration ?? 0) / 1e9 } }

        var lostWrites: [Double] { trials.map { $0.outcome[.writesLost] } }

        /// The variance of being slow between the groups of eight runs that share a warm-up, as a multiple of the
        /// variance of independent runs.
        var varianceRatioOfWarmUps: Double {
            let runs = trials.count
            let median = quantile(0.5, of: downtimes)
            let isSlow = downtimes.map { $0 > median }
            let rate = Double(isSlow.count(where: \.self)) / Double(runs)
            guard rate > 0 else { return 1 }
            let groups = Dictionary(grouping: 0..<runs) { $0 / 128 * 16 + $0 % 16 }.values.filter { $0.count == 8 }
            let deviations = groups.map { group in Double(group.count { isSlow[$0] }) - 8 * rate }
            return deviations.reduce(0) { $0 + $1 * $1 } / Double(groups.count) / (8 * rate * (1 - rate))
        }
    }

    private static func quantile(_ p: Double, of values: [Double]) -> Double {
        values.sorted()[Int(p * Double(values.count))]
    }

    /// The largest gap between the distribution functions of two samples of the same size.
    private static func distance(_ one: [Double], _ other: [Double]) -> Double {
        var steps: [Double: Int] = [:]
        for (first, second) in zip(one, other) {
            steps[first, default: 0] += 1
            steps[second, default: 0] -= 1
        }
        var (gap, largest) = (0, 0)
        for (_, step) in steps.sorted(by: { $0.key < $1.key }) {
            gap += step
            largest = max(largest, abs(gap))
        }
        return Double(largest) / Double(one.count)
    }
}

import Capacity
import ClusterModel
import DiscreteEvent
import Glibc
import Randomness
import RedisCluster
import Statistics
import SystemModel
import Testing

@testable import Clients

@Suite("Kept runs of the load simulation")
struct LoadRunTests {
    private func outcomes(_ setup: LoadSetup) -> (kept: LoadOutcome, fresh: LoadOutcome) {
        var simulation = LoadSimulation(setup, seconds: 2, seed: 1, runNumber: 0)
        return (LoadRun(setup, factor: 1, seconds: 2, seed: 1, runNumber: 0).outcome, simulation.run())
    }

    @Test("A kept run is the one that the simulation gives, whatever was asked before")
    func agrees() {
        let changes: [(inout LoadSetup) -> Void] = [
            { _ in }, { $0.process.tickCost = .constant(2e6) }, { $0.process.loading = .constant(5e9) },
            { $0.storage.nfs.commit = .constant(9e6) }, { $0.coreLimit = 0.2 }, { $0.rewriting = 1 },
            { $0.children = LoadSetup.Children(perSecond: 0.1, seconds: 3, forkPause: 0.2) },
        ]
        for change in changes {
            var setup: LoadSetup = PlainLoad.setup(reads: 5000, writes: 2000, appendFsync: .always)
            change(&setup)
            let (kept, fresh) = outcomes(setup)
            #expect(kept == fresh)
        }
    }

    @Test(
        "Servers with disks of their own don't delay the first", arguments: [RedisConf.AppendFsync.always, .everysec])
    func ownDisks(appendFsync: RedisConf.AppendFsync) {
        var setup: LoadSetup = PlainLoad.setup(reads: 5000, writes: 2000, servers: 4, appendFsync: appendFsync)
        #expect(setup.withoutUnrelatedServers == setup)
        setup.storage.onNFS = false
        for rewriting in [0, 1, 3] {
            setup.rewriting = rewriting
            #expect(outcomes(setup.withoutUnrelatedServers).fresh.latency == outcomes(setup).fresh.latency)
        }
    }

    @Test("A run that is cut short is not more optimistic than a whole one")
    func shortRuns() throws {
        var setup: LoadSetup = PlainLoad.setup(reads: 10_000)
        setup.speedVariation = EventLoopCosts.speedVariation
        func largest(maxRoundTrips: Double) throws -> Double {
            var study: LoadStudy = PlainLoad.study(setup, runCount: 9)
            study.maxRoundTrips = maxRoundTrips
            return try #require(study.largestLoad()).factor.value
        }
        let ratio: Double = try largest(maxRoundTrips: 150_000) / largest(maxRoundTrips: 2_000_000)
        #expect((0.85...1.02).contains(ratio), "\(ratio)")
    }

    @Test("The range of a latency ends at the latency of a slower thread, also if the runs are cut short")
    func rangeOfShortRuns() throws {
        var setup: LoadSetup = PlainLoad.setup(reads: 55_000)
        setup.speedVariation = EventLoopCosts.speedVariation
        var (several, first): (LoadStudy, LoadStudy) = (
            PlainLoad.study(setup, runCount: 8), PlainLoad.study(setup, runCount: 1)
        )
        (several.maxRoundTrips, first.maxRoundTrips) = (150_000, 150_000)
        let widened: LoadStudy.Answers = several.widening(try #require(several.answers()), forThroughputWithin: 1.6)
        let slower: LoadStudy.Answers = try #require(first.answers(factor: 1.6))
        #expect(widened.quantiles[1].estimate.interval.high == slower.quantiles[1].estimate.value)
    }

    /// Erlang's formula for the M/D/1 queue gives the fraction of requests that wait for at most 1 and 3 service times.
    @Test("With one connection, the waits are those of queueing theory", arguments: [0.3, 0.7])
    func queueingTheory(load: Double) {
        var setup: LoadSetup = PlainLoad.setup(reads: load * 60_000, writes: load * 40_000)
        setup.thread.connections = 1
        var simulation = LoadSimulation(setup, seconds: 20, seed: 1, runNumber: 0)
        let outcome: LoadOutcome = simulation.run()
        #expect(abs(Double(outcome.requests) / (load * 2e6) - 1) < 0.005)
        for wait in [1, 3] {
            let terms: [Double] = (0...wait).map { k in
                let x: Double = load * Double(k - wait)
                return pow(x, Double(k)) / tgamma(Double(k + 1)) * exp(-x)
            }
            let measured: Double = 1 - outcome.latency.fraction(above: Double(wait + 1) * 10_000)
            #expect(abs(measured - (1 - load) * terms.reduce(0, +)) < 0.01)
        }
    }

    @Test("Groups have the stated writes and slow commands on average", arguments: [1, 1.5, 2.5, 16])
    func commands(pipelining: Double) {
        var thread = ServerThread(turnTime: 0, requestTime: 0, readTime: 1e-6, writeTime: 3e-6)
        thread.pipelining = pipelining
        thread.slowCommands = [Demand.SlowCommand(name: "KEYS", share: 0.1, time: 1e-5)]
        var backlog = RequestBacklog(
            LoadSetup.Server(reads: 70_000, writes: 30_000), thread: thread, arrivals: RandomStream(key: 1),
            commands: RandomStream(key: 2))
        let batch: RequestBacklog.Batch = backlog.take(until: 4_000_000_000, most: .max)
        #expect(abs(batch.trips * pipelining / 400_000 - 1) < 0.02)
        #expect(abs(batch.writes / 120_000 - 1) < 0.02)
        #expect(abs(batch.seconds / (400_000 * 2.6e-6) - 1) < 0.02)
    }
}

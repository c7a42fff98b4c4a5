import Assessment
import Availability
import ClusterModel
import Statistics
import Survival
import SystemModel
import Testing

@testable import AvailabilityTests

@Suite("Upgrades, spot interruptions, and the placements that they leave")
struct UpgradeTests {
    private func result(_ kind: FaultKind, _ state: ClusterState) throws -> FaultResult {
        try #require(Assessment(state, .forTests).results(of: kind, runs: 6).worst)
    }

    private func drift(_ result: FaultResult, _ state: ClusterState) -> Drift? {
        Drift(result.runs.map(\.situations), in: state)
    }

    @Test("An in-place upgrade leaves the last worker empty, which makes another one fatal")
    func inPlace() throws {
        let state = try Ring().state()
        let upgrade = try result(.upgradeWorkers, state)
        #expect(
            upgrade.runs.allSatisfy {
                $0.isDone && $0.outcome.servesAgain && Set($0.situations.last?.workers ?? []).count == 2
            })
        #expect(drift(upgrade, state)?.lasting.value == 1)
    }

    @Test("A cloud replaces its workers, so every pod restarts and no worker stays empty")
    func surge() throws {
        let state = try Ring(provider: "aws").state()
        #expect(state.model.upgradeStrategy == .surge)
        for trial in try result(.upgradeWorkers, state).runs {
            #expect(trial.isRecovered && trial.outcome.victims.count == 6)
            #expect(Set(trial.situations.last?.workers ?? []) == ["w0", "w1", "w2"])
        }
    }

    @Test("On two workers the second drain takes all pods at once, unless there is a PodDisruptionBudget")
    func twoWorkers() throws {
        #expect(try result(.upgradeWorkers, Ring(workers: 2).state()).obstacle == .addressesLost)
        #expect(try result(.upgradeWorkers, Ring(workers: 2, objects: [Ring.budget]).state()).runs.harm == nil)
    }

    @Test("A drain that a PodDisruptionBudget blocks hangs an upgrade, but not a spot interruption")
    func blockedDrain() throws {
        let state = try Ring(pod: Ring.spread, objects: [Ring.budget]).state()
        #expect(try result(.upgradeWorkers, state).hangs)
        let interruption = try result(.spotInterruption, state)
        #expect(!interruption.hangs && interruption.runs.allSatisfy { $0.outcome.promoted })
    }

    @Test("The failback job undoes drift in roles, but can't refill an empty worker")
    func failback() throws {
        let job = ["environment.operations.failbackAfter=30min"]
        let (spread, free) = (try Ring(pod: Ring.spread).state(job), try Ring().state(job))
        let undone = try #require(drift(try result(.upgradeWorkers, spread), spread))
        #expect(undone.share.value == 1 && undone.lasting.value == 0 && undone.reason == .masters(2, of: 3))
        #expect(drift(try result(.upgradeWorkers, free), free)?.isLasting == true)
    }

    @Test("A drain that leaves every server with a new address needs an operator, not only the worker's return")
    func singleWorker() throws {
        let state = try Ring(workers: 1).state(Ring.only("rates.workerUpgrade=12/year"))
        let forecast = try state.forecast(
            years: 50, costs: SimulatedCosts(Assessment(state, .forTests), runs: ({ _ in 2 }, 2)))
        #expect(forecast.downtime.value > 0.9 * 12 * 1800)
    }

    @Test("If a resync outlasts the pause between two drains, the year has the downtime of whole upgrades")
    func overlappingDrains() throws {
        let settings = Ring.only("rates.workerUpgrade=1/year", "process.loading=100s", "operations.upgradeTime=10s")
        let state = try Ring(workers: 6).state(settings)
        let assessment = Assessment(state, .forTests)
        let whole = try #require(assessment.results(of: .upgradeWorkers, runs: 2).first).downtime.p50.value / 1e9
        let forecast = try state.forecast(years: 200, costs: SimulatedCosts(assessment, runs: ({ _ in 2 }, 2)))
        #expect(whole > 100 && forecast.downtime.value > 0.9 * min(whole, 1800))
    }

    @Test("Without persistence, the loss of a whole shard keeps the gate undecided")
    func lostKeys() throws {
        let settings = Ring.only("rates.workerFailure=1/year") + ["appendonly=no", "save="]
        let study = try AvailabilityStudy(
            Assessment(try Ring(workers: 1, isKubernetes: false).state(settings), .forTests), years: 100)
        #expect(study.verdict(for: 0.99) == .needsRepairs)
    }

    @Test("Ten years without a zone's failure still show that it uses up the error budget")
    func fewYears() throws {
        let state = try Ring(zones: 1, isKubernetes: false).state(Ring.only("rates.zoneFailure=0.001/year"))
        #expect(try AvailabilityStudy(Assessment(state, .forTests), years: 10).verdict(for: 0.9999999) == .missed)
    }

    @Test("A replica that is down makes only its own master's crash fatal, and no event is blamed for that")
    func replicaThatIsDown() throws {
        var model = try Ring(workers: 6, isKubernetes: false).state(Ring.only("rates.serverCrash=1/year")).model
        model.servers[4].report(.down, from: .server)
        let state = ClusterState(model)
        let forecast = try state.forecast(
            years: 500, costs: SimulatedCosts(Assessment(state, .forTests), runs: ({ _ in 4 }, 2)))
        #expect(abs(forecast.lastingOutages - 1) < 0.15)
        #expect(drift(try result(.crash, state), state) == nil)
    }

    @Test("The year's drains cost as much as whole upgrades in the detailed simulation", arguments: ["", "aws"])
    func yearAgreesWithDetailedSimulation(provider: String) throws {
        // At this rate nearly every upgrade begins with today's placement, as the detailed one does.
        let state = try Ring(workers: 4, provider: provider).state(Ring.only("rates.workerUpgrade=0.1/year"))
        let assessment = Assessment(state, Effort(runCount: 60, seed: 1, threads: 2))
        let detailed = try #require(assessment.results(of: .upgradeWorkers).first?.downtime.mean)
        let forecast = try state.forecast(years: 5000, costs: SimulatedCosts(assessment, runs: ({ _ in 4 }, 16)))
        #expect(abs(forecast.downtime.value / 0.1 / (detailed.value / 1e9) - 1) < 0.25)
    }
}

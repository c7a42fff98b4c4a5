import Assessment
import Availability
import Capacity
import Clients
import ClusterModel
import ModelFile
import Planning
import Randomness
import SavedText
import ScratchModels
import Statistics
import Survival
import SystemModel
import Testing

@testable import ClusterAnswers
@testable import LoadedClusterTests
@testable import Requests

struct WorkloadVerdictTests {
    /// Twice the keys and twice the writes buffer four times as much.
    @Test func theBreakingPointHasAFactorADateAndACause() throws {
        let cluster = try LoadedCluster(
            LoadedCluster.sized + ["demand.growth=10%/month"], directives: LoadedCluster.buffer("40m 0 0"))
        let point = try #require(try cluster.assessment.breakingPoint(of: [cluster.result(of: .loseWorker)]))
        let failure: ResyncFailure? = if case .run(let run, _) = point.cause { run.resyncFailure } else { nil }
        #expect((1.9...2).contains(point.factor) && failure == .outputBuffer)
        #expect((6.7...7.3).contains(try #require(point.months)))
    }

    @Test func anUnknownDatasetIsAlsoTriedFull() throws {
        let large = try LoadedCluster([], memory: "3Gi")
        #expect(try large.assessment.judge(.crash, within: 6e9).verdict.needs == [.dataset])
        #expect(try large.assessment.judge(.crash, within: 600e9).verdict.isSurvival)
        let point = try #require(try large.assessment.breakingPoint(of: [large.result(of: .rollingRestart)]))
        #expect((0x1p24...0x1p31).contains(point.usedMemory))
        #expect(try LoadedCluster([], memory: "64Mi").assessment.judge(.crash, within: 6e9).verdict.isSurvival)
        #expect(
            try LoadedCluster(["demand.keys=1k"], memory: "3Gi").assessment.judge(.crash, within: 6e9).verdict
                .isSurvival)
    }

    @Test func aGateDoesNotTakeUnboundedServersForEmpty() throws {
        let unbounded = try LoadedCluster([]).assessment
        #expect(try unbounded.judge(.crash, within: 6e9).verdict.needs == [.dataset])
        #expect(try unbounded.judge(.loseWorker, within: 15e9).verdict.isSurvival)
    }

    @Test func theServersReportsGiveTheWorkload() throws {
        let reports = (0..<6).map { pod in
            """
            apiVersion: rehearse/v1
            kind: ServerReport
            pod: redis-\(pod)
            info: {role: \(pod < 3 ? "master" : "slave, master_link_status: up"), db0: "keys=200000,expires=0",
              used_memory: "200000000", instantaneous_ops_per_sec: "500", instantaneous_input_repl_kbps: "500"}

            """
        }.joined(separator: "---\n")
        let cluster = try LoadedCluster([], reports: reports)
        #expect(cluster.loaded.demand?.keys.value == 600_000)
        #expect(cluster.model.environment.load == 500 && abs(cluster.model.load(ofShard: 0).bytesPerWrite - 1024) < 1)
        #expect((180e6...200e6).contains(cluster.model.load(ofShard: 0).snapshotBytes))
        let busier = try LoadedCluster(["demand.writes=9000"], reports: reports)
        #expect(busier.model.environment.load == 3000 && busier.loaded.demand?.keys.value == 600_000)
    }

    @Test(arguments: [
        (LoadedCluster.buffer("4mb 0 0"), "1Gi", "sizes"), ("appendonly yes", "270Mi", "sizes"),
        ("save 60 1", "1Gi", "aof"),
    ])
    func thePlanCuresIt(directives: String, memory: String, step: String) throws {
        let cluster = try LoadedCluster(LoadedCluster.sized, directives: directives, memory: memory)
        let input = try ClusterInput([cluster.files.path], overrides: LoadedCluster.sized)
        var goal = PlanGoal()
        goal.events = [.crash]
        let plan = try Planner(cluster.assessment, goal: goal, reader: input.patchReader(of: cluster.loaded)).plan()
        #expect(plan.fixes.map(\.kind.traits.id).contains(step))
        #expect(plan.left.isEmpty)
    }

    @Test func runGivesAStorageStallTheWritesThatTheGateGivesIt() throws {
        let files = try ScratchModel(copyOf: "six-on-nfs")
        func load(_ scenario: String, _ settings: [String] = []) throws -> Double {
            try ClusterInput([files.path], overrides: settings).loadForSimulation(scenario: scenario).model.environment
                .load
        }
        #expect(try load("nfs-stall") == SystemModel.defaultLoad)
        #expect(try load("kill-master") == 0 && load("nfs-stall", ["environment.load=0"]) == 0)
    }

    @Test(arguments: FaultKind.allCases.filter { $0 != .loseZone })
    func runAndTheOverviewAgree(kind: FaultKind) throws {
        let settings = kind.needsWrites ? [] : ["demand.keys=300k", "demand.writes=3k"]
        let files = kind.needsWrites ? try ScratchModel(copyOf: "six-on-nfs") : try LoadedCluster([]).files
        let input = try ClusterInput([files.path], overrides: settings)
        let effort = Effort(runCount: 24, seed: 1, threads: 1)
        let (loaded, scenario) = try StudyOptions(input).load(scenario: kind.rawValue)
        let outcomes = try #require(effort.outcomes(loaded.model, scenario))
        let ofRun = try #require(Durations(outcomes.map(\.anySlotOutage))).p50.value
        let assessment = Assessment(ClusterState(try input.loadForSimulation().model), effort)
        let ofOverview = try #require(try assessment.results(of: kind).worst).downtime.p50.value
        #expect(ofRun == ofOverview || (0.8...1.25).contains(ofRun / ofOverview))
    }

    @Test func aShardThatTakesHoursToCopyIsRefused() throws {
        let files = try LoadedCluster([]).files
        let input = try ClusterInput([files.path], overrides: ["demand.keys=1e12"])
        let error = #expect(throws: ModelError.self) { try input.loadForSimulation() }
        #expect(error.map { "\($0)".contains("hours to copy") } == true)
    }

    private static let causes: [(EventRate.Cause, FaultKind, eventsPerUnit: Double)] = [
        (.workerUpgrade, .upgradeWorkers, 1), (.rollingRestart, .rollingRestart, 1), (.serverCrash, .crash, 3),
        (.workerFailure, .loseWorker, 3), (.spotInterruption, .spotInterruption, 3),
    ]

    /// Events are so rare that nearly all find today's placement and roles.
    @Test(arguments: causes.indices, 1...2)
    func eachCauseOfAYearCostsItsRateTimesItsDowntime(index: Int, seed: Int) throws {
        let (cause, kind, events) = Self.causes[index]
        var random = RandomStream(seed: UInt64(seed), runNumber: UInt64(index), purpose: .workload, entity: 0)
        let rates = EventRate.Cause.allCases.map { "environment.rates.\($0)=\($0 == cause ? 0.03 : 0)/year" }
        let cluster = try LoadedCluster(
            rates + [
                "demand.keys=\(1 + random.below(kind == .rollingRestart ? 200 : 20_000))k",
                "demand.writes=\(1 + random.below(5))k",
            ])
        let costs = SimulatedCosts(cluster.assessment, runs: ({ _ in 8 }, 8))
        let year = try YearForecaster(cluster.assessment.state, costs: costs, cluster.assessment.effort).forecast(
            .init(years: 20_000))
        let mean = try #require(try cluster.result(of: kind).downtime.mean).value / 1e9
        let found = try #require(year.causes.first { $0.cause == .brief(cause) }).downtime
        #expect((0.8...1.25).contains(found / (0.03 * events * mean)))
    }

    @Test func aResyncLoopCountsInTheYear() throws {
        let cluster = try LoadedCluster(LoadedCluster.sized, directives: LoadedCluster.buffer("4mb 0 0"))
        let study = try AvailabilityStudy(cluster.assessment, years: 20)
        #expect(study.leavesDamage && study.expected.workerExposure.value > 0.8)
        #expect(study.verdict(for: 0.9) != .met)
    }

    /// The thread is blocked 30 % of the time, in steps of 34 ms.
    @Test func slowCommandsDecideTheLatency() throws {
        let cluster = try LoadedCluster(["demand.keys=1k", "demand.reads=12000"])
        var demand = try #require(cluster.loaded.demand)
        demand.slowCommands = [.init(name: "SINTERCARD", share: 0.0022, time: 0.034)]
        let capacity = CapacityModel(cluster.model, directives: SizingDirectives(), volumeBytes: nil, demand: demand)
        let setup = try #require(capacity.loadSetup(demand))
        let answers = try #require(
            LoadStudy(setup, expectations: demand.expectations, seed: 1, runCount: 2).answers())
        #expect((50e6...150e6).contains(answers.expected.value))
        #expect(setup.thread.causesOfWait.map { $0.fraction > 0.99 } == [true])
    }
}

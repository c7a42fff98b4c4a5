import Alternatives
import Assessment
import Availability
import Capacity
import Dataset
import Documents
import ModelFile
import ModelSources
import Requests
import ScratchModels
import Settings
import SystemModel
import Testing

@testable import CapacityAnswers
@testable import ClusterAnswers
@testable import LoadedClusterTests

@Suite("Sizing from a history")
struct HistoryForecastTests {
    private typealias Figures = [LoadHistory.Metric: LoadHistory.Figure]
    private static let mebibyte = 1024.0 * 1024

    /// A shard with this memory in MiB, whose peak is twice its usual traffic.
    private static func figures(_ memory: Double, requests: Double = 2000) -> Figures {
        [
            .memory: .init(peak: memory * mebibyte), .keys: .init(peak: memory * 2000),
            .reads: .init(peak: requests, usual: requests / 2),
            .writes: .init(peak: requests / 10, usual: requests / 20),
        ]
    }

    /// The cluster's files, with a history whose shards are listed in reverse.
    private func cluster(
        days: Int = 90, policy: String = "noeviction", demand: String? = nil, hours: [Double] = [],
        directives: String = "", _ figures: (_ shard: Int, _ day: Double) -> Figures
    ) throws -> ScratchModel {
        let files = try LoadedCluster(
            [], directives: "appendonly yes\nmaxmemory 200mb\nmaxmemory-policy \(policy)\n\(directives)", memory: "2Gi",
            demand: demand.map { "apiVersion: rehearse/v1\nkind: Demand\nmetadata: {name: a}\nspec: \($0)" }
        ).files
        let shards = [2, 1, 0].map { shard in
            LoadHistory.Shard(
                servers: ["redis-\(shard)", "redis-\(shard + 3)"],
                days: (0..<days).map { .init(date: CivilDate(days: 20_000 + $0), figures: figures(shard, Double($0))) })
        }
        var history = LoadHistory(source: "", shards: shards)
        history.hours = hours
        try files.write(HistoryFile.text(of: history), to: HistoryFile.name)
        return files
    }

    private func answer(_ files: ScratchModel, months: Double = 12, _ settings: String...) throws -> CapacityResult {
        var request = CapacityRequest(StudyOptions(try ClusterInput([files.path], overrides: settings), runs: 2))
        request.months = months
        request.isGate = true
        request.simulatesEvents = false
        return try withExtendedLifetime(files) { try request.answer().answer.result }
    }

    private func capacity(_ files: ScratchModel, _ settings: String...) throws -> CapacityModel {
        let loaded = try AlternativeReader.read(ModelInput([files.path], overrides: settings)).withDataset
        return try #require(CapacityModel(loaded.model))
    }

    private func maxMemory(in result: CapacityResult) throws -> CapacityLimit {
        try #require(result.limits.first { $0.name == "memory.maxmemory" })
    }

    @Test func eachShardGetsItsOwnPeaks() throws {
        let files = try cluster { shard, day in
            Self.figures(60 + 30 * Double(shard), requests: day == 70 + Double(shard) ? 2600 : 2000)
        }
        let model = try capacity(files)
        for use in model.uses(model.demand) where use.server.isMaster {
            #expect(abs(use.memory.used / Self.mebibyte / (60 + 30 * Double(use.server.shard)) - 1) < 0.02)
            #expect(abs(use.reads - 2600) < 1 && abs(use.writes - 260) < 1)
        }
        #expect(abs(model.demand.atNormalLoad.reads.value - 3000) < 1)
    }

    @Test func aLimitHasADateAndItsEarlyEndDatesTheOrder() throws {
        // The last day has 144.5 MiB, so 200 MiB are 111 days away.
        let result = try answer(cluster { _, day in Self.figures(100 + day / 2) })
        let limit = try maxMemory(in: result)
        let (months, range) = (try #require(limit.months), try #require(limit.range))
        #expect(abs(months - 111 / 30.44) < 0.15 && result.outcome == .doesNotFit)
        #expect((0.7..<0.95).contains(range.earliestMonths / months) && (range.latestMonths ?? 0) > 1.05 * months)
        #expect(try #require(result.order?.months) <= range.earliestMonths && result.verdict.contains(range.text))
    }

    @Test func aRangeThatBeginsWithinThePeriodIsUndecidedUnlessAGrowthIsStated() throws {
        let files = try cluster { _, day in Self.figures(100 + day / 2, requests: 100) }
        let result: CapacityResult = try answer(files, months: 3.4)
        #expect(result.outcome == .unknown && result.verdict.contains("high end"), "\(result.verdict)")
        #expect(try answer(files, months: 3.4, "demand.keys.growth=9%/month").outcome != .unknown)
    }

    @Test(arguments: [0.0, 6])
    func tenDaysGiveARoughDate(start: Double) throws {
        let files = try cluster(days: 10) { _, day in Self.figures(60 + 10 * max(start, day), requests: 100) }
        let verdict: String = try answer(files, months: 0).verdict
        #expect(verdict.contains("maxmemory is full in about 5 days"), "\(verdict)")
        let loaded: LoadedModel = try AlternativeReader.read(ModelInput([files.path], overrides: [])).withDataset
        let ofOverview = loaded.imminent(among: loaded.capacityVerdict(seed: 1)?.limits ?? [])
        withExtendedLifetime(files) { #expect(ofOverview?.limit.name == .maxMemory) }
    }

    @Test func aFlatClusterGetsNoOrder() throws {
        let result = try answer(cluster { _, day in Self.figures(165 + Double(Int(day) * 37 % 11)) })
        #expect(result.order?.outcome == .nothingNeeded && result.limits.allSatisfy { $0.months == nil })
    }

    @Test func aShortHistoryLeavesTheFutureUnknownUnlessAGrowthIsStated() throws {
        let files = try cluster(days: 15) { _, day in Self.figures(100 + day) }
        let result = try answer(files)
        #expect(result.outcome == .unknown && result.verdict.contains("memory +27 % a month"), "\(result.verdict)")
        #expect(result.verdict.contains("last 15 days") && result.verdict.contains("January 2025"))
        #expect(try !answer(files, months: 0).verdict.contains("growth"))
        #expect(try answer(files, "demand.reads.growth=1%/month").verdict.hasPrefix("UNKNOWN"))
        #expect(try answer(files, "demand.growth=10%/month").outcome == .doesNotFit)
    }

    @Test func typedValuesWinAndEstimatesYield() throws {
        let stated = """
            {keys: {value: 10, growth: 50%/month, source: guess}, reads: {value: 70, source: "live: 6 servers"},
              writes: {value: 50, source: the launch plan}}
            """
        let files = try cluster(demand: stated) { _, _ in Self.figures(100) }
        let result = try answer(files)
        #expect(result.demand.keys == 600_000 && result.demand.readsPerSecond == 3000)
        #expect(result.demand.writesPerSecond == 50 && result.later?.keys == 600_000)
        #expect(result.verdict.contains("Typed values win over the history: demand.writes"))
        #expect(try capacity(files, "demand.growth=500/month").demand.keys.growth == .linear(perMonth: 500))
    }

    @Test func aChangedClusterKeepsTheRecordedData() throws {
        let files = try cluster { _, _ in Self.figures(100) }
        func data(_ model: CapacityModel) -> Double { model.demand.keys.value * (model.costs.measured ?? 0) }
        let today = data(try capacity(files))
        #expect(today > 250 * Self.mebibyte)
        #expect(abs(data(try capacity(files, "repl-backlog-size=50mb")) / today - 1) < 1e-6)
        #expect(abs(data(try capacity(files, "shards=6")) / today - 1) < 1e-6)
        #expect(abs(data(try capacity(files, "data=2x")) / today - 2) < 0.1)
    }

    @Test func aMetricThatEndsEarlyGoesOnGrowing() throws {
        let files = try cluster { _, day in
            Self.figures(50 + day).filter { day < 50 || ($0.key != .memory && $0.key != .keys) }
        }
        let model = try capacity(files)
        #expect(abs(model.uses(model.demand)[0].memory.used / Self.mebibyte - 139) < 3)
    }

    @Test func aFullCacheKeepsGrowing() throws {
        let files = try cluster(policy: "allkeys-lru") { _, day in Self.figures(min(200, 120 + 2 * day)) }
        let result = try answer(files)
        #expect(try maxMemory(in: result).exceeded && result.outcome != .doesNotFit)
        #expect(try #require(result.later?.keys) > 3 * result.demand.keys)
        #expect(result.history?.sentences.contains { $0.contains("at maxmemory since 2024-11-10") } == true)
    }

    @Test func anOldPeakThatWouldNoLongerFitDoesNotPass() throws {
        let files = try cluster { _, day in
            Self.figures((80 + day / 10) * ((20..<23).contains(day) ? 2 : 1), requests: 100)
        }
        let option = "demand.ignoreDays=2024-10-24..2024-10-26"
        let result = try answer(files)
        #expect(result.outcome == .unknown && result.verdict.contains(option), "\(result.verdict)")
        #expect(try answer(files, "data=2x").outcome == .doesNotFit)
        #expect(try !answer(files, option).verdict.contains("2024-10-2"))
    }

    @Test func onlyTheSeriesThatPeakedIsSized() throws {
        let files = try cluster { _, day in
            [.keys: .init(peak: 1000), .reads: .init(peak: day == 20 ? 1e5 : 1000), .writes: .init(peak: 100)]
        }
        let outlook = try #require(CapacityPlan(capacity(files), seed: 1, runCount: 1, isBrief: true).history)
        let date = CivilDate(days: 20_020)
        #expect(outlook.peaks(during: date...date).map(\.key) == ["reads"])
    }

    @Test func aSmallerClusterMustHoldEveryRecordedPeak() throws {
        let files = try cluster { shard, day in Self.figures(day == 9 && shard == 1 ? 180 : 40, requests: 100) }
        func memory(_ model: CapacityModel) throws -> Double {
            let outlook = try #require(CapacityPlan(model, seed: 1, runCount: 2, isBrief: true).history)
            return model.uses(outlook.amountsForShrinking(within: 12))[1].memory.used / Self.mebibyte
        }
        #expect(try memory(capacity(files)) > 178)
        #expect(try memory(capacity(files, "demand.ignoreDays=2024-10-13")) < 50)
    }

    @Test func peaksAtDifferentHoursDoNotShareTheThread() throws {
        let uses: [ServerUse] = try [1, 0.1].map { overlap in
            let model = try capacity(
                cluster(days: 7) { _, _ in
                    [
                        .keys: .init(peak: 1000), .reads: .init(peak: 2e4), .writes: .init(peak: 1e4),
                        .overlap: .init(peak: overlap),
                    ]
                })
            return model.uses(model.demand)[0]
        }
        #expect(uses[1].thread < 0.8 * uses[0].thread && uses[1].writes == uses[0].writes)
    }

    @Test func aThreadThatMaySpinGetsNoOrder() throws {
        let files = try cluster(days: 7, directives: "io-threads 4") { _, _ in
            Self.figures(100, requests: 100).merging([.cpu: .init(peak: 1.3)]) { $1 }
        }
        let result = try answer(files, months: 0)
        #expect(result.outcome == .unknown && result.verdict.contains("I/O threads"))
    }

    @Test(arguments: [
        ("{today: 2025-01-02}", "2025-01-02"), ("{today: 2024-12-01}", "2030-01-01"), (nil, "2030-01-01"),
    ])
    func aStatedDateKeepsOnlyItsOwnHistoryFromAgeing(demand: String?, date: String) throws {
        let files = try cluster(demand: demand) { _, day in Self.figures(100 + day / 2) }
        var input = ModelInput([files.path])
        input.today = CivilDate("2030-01-01")
        let loaded = try withExtendedLifetime(files) { try ModelReader.read(input) }
        #expect(loaded.withDataset.demand?.asOf == CivilDate(date))
    }

    @Test func anOutlierIsNamedAndCanBeLeftOut() throws {
        let files = try cluster { _, day in Self.figures(100, requests: day == 80 ? 8000 : 2000) }
        let option = "demand.ignoreDays=\(CivilDate(days: 20_080))"
        let result = try answer(files)
        #expect(result.demand.peak == 8 && result.verdict.contains(option))
        let without = try answer(files, option)
        #expect(without.demand.peak == 2 && !without.verdict.contains("single peak"))
    }

    @Test func aBusyThreadDoesNotFit() throws {
        let result = try answer(
            cluster { _, _ in Self.figures(100).merging([.cpu: .init(peak: 0.99, usual: 0.6)]) { $1 } }, months: 0)
        #expect(result.outcome == .doesNotFit)
    }

    @Test func theCPUTimeAtThePeaksGivesTheCostOfARequest() throws {
        let files = try cluster { _, _ in Self.figures(100).merging([.cpu: .init(peak: 0.5, usual: 0.26)]) { $1 } }
        let result = try answer(files, months: 0)
        let factor: Double = try #require(result.limits.first { $0.name == "cpu.thread" }?.factor)
        #expect((2...3).contains(factor) && result.history?.checks.last?.agrees == true)
    }

    @Test func onlyEventsInBusyHoursMeetTheLoadOfThePeak() throws {
        let hours = (0..<24).map { (9..<15).contains($0) ? 10.0 : (2..<5).contains($0) ? 0.5 : 1 }
        func year(hours: [Double]) throws -> Double {
            let files = try cluster(hours: hours, directives: "client-output-buffer-limit replica 1mb 0 0") { _, _ in
                Self.figures(100, requests: 10_000).merging([.streamBytes: .init(peak: 2e6, usual: 1e6)]) { $1 }
            }
            let today = try LoadedCluster([]).assessment
            let assessment = today.assessing(try files.read().withDataset.model)
            let costs = SimulatedCosts(assessment, runs: ({ _ in 2 }, 1))
            #expect(costs.offPeak?.hours.count == (hours.isEmpty ? nil : 18))
            return try YearForecaster(assessment.state, costs: costs, assessment.effort).forecast(.init(years: 100))
                .damagingEvents
        }
        let (always, byHour) = (try year(hours: []), try year(hours: hours))
        #expect(byHour > 0 && byHour < 0.6 * always)
        #expect(try answer(cluster(hours: hours) { _, _ in Self.figures(100) }, months: 0).history?.quietestHour == 2)
    }
}

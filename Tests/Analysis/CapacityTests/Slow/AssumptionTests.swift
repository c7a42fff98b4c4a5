import Clients
import ModelFile
import ScratchModels
import Statistics
import SystemModel
import Testing

@testable import Capacity
@testable import CapacityTests
@testable import LiveModel

@Suite("Measurements beat assumptions, and open assumptions leave a limit undecided")
struct AssumptionTests {
    /// The replies of masters that each get `rate` calls a second for 10 s, at 40 µs of CPU time each.
    ///
    /// - Parameter perCall: the increase of further counters.
    private func cluster(
        rates: [Double], command: String = "get", keys: Int = 200_000, perCall: [String: Double] = [:]
    ) throws -> TroubledCluster {
        let usual: [String: Double] = [
            "total_commands_processed": 1, "total_reads_processed": 1, "eventloop_cycles": 1, "used_cpu_user": 40e-6,
            "used_cpu_sys": 0, "total_net_input_bytes": 50, "total_net_output_bytes": 100,
        ]
        var lines: [String] = []
        for seconds in [100, 110] {
            for (index, rate) in rates.enumerated() {
                let calls: Double = rate * Double(seconds)
                lines += [
                    "# INFO of \(TroubledCluster.address(index))", "redis_version:7.2.4", "run_id:run\(index)",
                    "role:master", "uptime_in_seconds:\(seconds)", "connected_clients:51", "used_memory:42000000",
                    "db0:keys=\(keys),expires=0", "cmdstat_\(command):calls=\(Int(calls)),usec=\(Int(2 * calls))",
                ]
                lines += usual.merging(perCall) { $1 }.map { "\($0):\($1 * calls)" }.sorted()
            }
        }
        return try TroubledCluster(lines.joined(separator: "\n") + "\n")
    }

    private func thread(of model: CapacityModel) throws -> LimitForecast {
        try #require(LimitForecast.all(of: model, in: [.server]).first { $0.limit.name == .thread })
    }

    private func plan(_ model: CapacityModel) -> CapacityPlan {
        CapacityPlan(model, seed: 1, runCount: 1, isBrief: true)
    }

    @Test func theRangeNarrowsWithTheLoadAndTheCostsDoNotJump() throws {
        let rates: [Double] = [33, 34, 1000, 10_000]
        let limits: [LimitForecast] = try rates.map { try thread(of: cluster(rates: [$0, $0, $0]).capacity()) }
        let widths: [Double] = limits.compactMap(\.factorInterval).map { $0.high / $0.low }
        #expect(widths[1] > widths[2] && widths[2] > widths[3] && widths[3] < 3)
        #expect(abs(limits[0].factor * rates[0] / (limits[1].factor * rates[1]) - 1) < 0.03)
    }

    @Test func aDistantPeakIsUndecidedUnlessBothEndsAgree() throws {
        let quiet: TroubledCluster = try cluster(rates: [200, 200, 200])
        let near: CapacityPlan = plan(try quiet.capacity("demand.peak=700x"))
        let undecided = UndecidedLimits(near, months: 0)
        #expect(near.isEnough == nil && undecided.isThroughputUndecided)
        let best: CapacityModel = near.model.replacingDemand(by: undecided.favourable(near.model.demand))
        #expect(best.limits(best.demand).worstViolation == nil && !near.model.holdsAtPessimisticEnd(best.demand))
        #expect(plan(try quiet.capacity("demand.peak=9000x")).isEnough == false)
    }

    @Test(arguments: [(10, true), (9000, false)])
    func strayCallsAreLeftOutOfAnOrder(peak: Int, isUndecided: Bool) throws {
        let model: CapacityModel = try cluster(rates: [200, 200, 200]).capacity("demand.peak=\(peak)x")
        var demand: Demand = model.demand
        demand.slowCommands = [.init(name: "GET", share: 0.002, time: 0.05)]
        demand.provenance.append(.init(path: "slowCommands", value: "GET", source: Demand.strayCallsSource))
        let undecided = UndecidedLimits(plan(model.replacingDemand(by: demand)), months: 0)
        #expect(undecided.isThroughputUndecided == isUndecided && undecided.dropsStrayCalls != isUndecided)
        #expect(undecided.favourable(demand).slowCommands.isEmpty)
    }

    @Test("Traffic refutes the default link, but not a stated one", arguments: [1, 3])
    func link(replies: Int) throws {
        let busy: TroubledCluster = try cluster(
            rates: Array(repeating: 5000, count: replies), perCall: ["total_net_output_bytes": 50_000])
        let model: CapacityModel = try busy.capacity()
        #expect(abs(model.demand.hardware.carriedTraffic / 250e6 - 1) < 0.02)
        #expect(!UndecidedLimits(plan(model), months: 0).names.contains(.network))
        #expect(try UndecidedLimits(plan(busy.capacity("demand.peak=1.2x")), months: 0).names.contains(.network))
        #expect(try busy.violation() == nil && busy.violation("demand.hardware.workerBandwidth=1Gbit/s") != nil)
    }

    @Test func writesRefuteTheDefaultFsyncTimeOnlyUnderTheirOwnPolicy() throws {
        let busy: TroubledCluster = try cluster(
            rates: [90_000, 90_000, 90_000], command: "set", perCall: ["used_cpu_user": 6e-6])
        #expect(try !busy.capacity("appendonly=yes", "appendfsync=always").demand.refutesFsyncTime)
        try busy.files.write("cluster-enabled yes\nappendonly yes\nappendfsync always\n", to: "redis.conf")
        let model: CapacityModel = try busy.capacity()
        #expect(try model.demand.refutesFsyncTime && !thread(of: model).isExceeded)
        #expect(model.openAssumptions == [.fsyncTime])
        #expect(try busy.violation("environment.disk.sync=2ms")?.name == .thread)
    }

    @Test func writesRefuteTheDefaultLinkOfTheirOwnNFSServer() throws {
        let busy: TroubledCluster = try cluster(
            rates: [5000, 5000, 5000], command: "set",
            perCall: ["total_net_input_bytes": 10_000, "master_repl_offset": 10_000])
        try busy.files.write("cluster-enabled yes\nappendonly yes\n", to: "redis.conf")
        var model: SystemModel = try busy.loaded(["environment.storage=nfs"]).model
        #expect(model.workload?.demand.refutesStorageLink == false)
        model.dropRefutedStorage()
        let capacity: CapacityModel = try #require(CapacityModel(model))
        #expect(capacity.carriedTraffic(of: .storageLink) >= 150e6)
        #expect(!capacity.limits(capacity.demand).contains { $0.name == .storageBandwidth && $0.isViolated })
    }

    @Test func theLatencyThatIsShownDecidesAboutTodaysLoad() throws {
        for (target, isMet) in [("5ms", true), ("1us", false)] {
            let model: CapacityModel = try cluster(rates: [50, 50, 50]).capacity("demand.expect.latency.p99=\(target)")
            let study: LoadStudy = try #require(LoadStudy(model, at: model.demand, seed: 1, runCount: 1))
            let today: LoadStudy.Answers = try #require(study.answers())
            #expect([0.97, 1.03].allSatisfy { (study.reconciling($0, with: today) >= 1) == isMet })
        }
    }

    @Test func aWriteIsNoLargerThanTheTrafficAllows() throws {
        #expect(try cluster(rates: [900, 900, 900], command: "zincrby", keys: 1).capacity().bytes.write == 50)
    }

    @Test func newConnectionsGrowWithTheRequests() throws {
        let counters: [String: Double] = [
            "total_connections_received": 1, "total_reads_processed": 2, "eventloop_cycles": 3, "used_cpu_user": 150e-6,
        ]
        let replies: TroubledCluster = try cluster(rates: [500, 500, 500], perCall: counters)
        #expect(try replies.capacity().demand.reconnects > 0.99)
        #expect(
            try thread(of: replies.capacity("demand.reconnects=0%")).factor > 2 * thread(of: replies.capacity()).factor)
    }

    @Test func shardsDivideOneMastersLoadOnlyIfTheUserSaysSo() throws {
        func largestPart(_ model: CapacityModel) -> Double {
            let reads: [Double] = model.demand.rebalanced(from: model.model, to: 12).shards.map(\.reads)
            return (reads.max() ?? 0) / reads.reduce(0, +)
        }
        let skewed: TroubledCluster = try cluster(rates: [5000, 50, 50])
        #expect(try largestPart(skewed.capacity()) > 0.95 && largestPart(skewed.capacity("demand.hotKey=0%")) < 0.3)
    }

    @Test("Only a rising count of delayed fsyncs is trouble", arguments: [7, 9])
    func stalls(count: Int) throws {
        let replies = try TroubledCluster(readings: ["aof_delayed_fsync": "7"], ["aof_delayed_fsync": "\(count)"])
        #expect(try replies.violation("appendonly=yes")?.name == (count > 7 ? .storageStalls : nil))
        #expect(
            try replies.violation("appendonly=yes", "environment.disk.sync=1ms")?.name
                == replies.violation("appendonly=yes")?.name)
        #expect(try replies.violation("appendonly=yes", "demand.server.fsyncTime=0s")?.name != .storageStalls)
    }

    @Test func tlsCostsTimeAndIOThreadsLeaveTheLimitOpen() throws {
        func typed(_ directive: String) throws -> CapacityModel {
            let files: TroubledCluster = try TroubledCluster(
                "# INFO of \(TroubledCluster.address(0))\nredis_version:7.2.4\n")
            return try files.capacity("demand.keys=1000", "demand.reads=600k", directive)
        }
        #expect(try thread(of: typed("tls-port=6380")).factor < 0.6 * thread(of: typed("tls-port=0")).factor)
        #expect(try plan(typed("io-threads=8")).isEnough == nil && plan(typed("io-threads=1")).isEnough == false)
    }

    @Test func theSpreadOfFsyncsIsAssumedUntilItIsMeasured() throws {
        let writing: TroubledCluster = try cluster(rates: [300, 300, 300], command: "set")
        func model(_ setting: String) throws -> CapacityModel {
            try writing.capacity("appendonly=yes", "appendfsync=always", "demand.server.fsyncTime=2ms", setting)
        }
        #expect(try plan(model("demand.peak=1x")).isEnough == nil)
        #expect(try plan(model("demand.server.fsyncSpread=8")).isEnough == false)
        #expect(FsyncSampler.durations(between: [5001, 0, 2000, 2001, 2000]) == [0.002, 0.003])
    }

    @Test func librariesShowWhetherConnectionsAreShared() {
        func shares(_ names: String...) -> Bool? {
            let libraries = names.map { ConnectedClients.Library(name: $0, version: "", connections: 4) }
            return ConnectedClients(libraries: libraries, unidentified: 1, unaskedServers: 0).shareConnections
        }
        #expect(shares("glidepy") == true && shares("jedis") == false && shares("lettuce", "jedis") == nil)
    }
}

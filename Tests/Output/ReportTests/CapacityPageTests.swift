import Foundation
import Testing

@testable import CapacityAnswers
@testable import ClusterAnswers
@testable import Documents

@Suite("The top of a capacity page")
struct CapacityPageTests {
    /// A sizing for 12 months from 15 January 2031, whose only limit is reached after 6 months.
    private func sizing(_ outcome: CapacitySummary.Outcome = .doesNotFit) throws -> CapacityResult {
        let result = try Samples.pinned("capacity", as: CapacityResult.self)
        let limit: CapacityLimit = try result.limits[0].setting("kind", to: "hard").setting("months", to: 6)
        let summary = CapacitySummary(outcome: outcome, start: "2031-01-15", caveats: [], latency: [])
        return try result.setting("summary", to: summary).setting("limits", to: [limit])
            .setting("order", to: String?.none).setting("cures", to: [String]())
    }

    private func dashboard(_ result: CapacityResult) throws -> Dashboard {
        try #require(result.document.report.dashboards.first)
    }

    private func card(_ title: String, of result: CapacityResult) throws -> String {
        try #require(dashboard(result).cards.first { $0.heading == title }).markup
    }

    @Test(
        "The colour is that of the verdict, whatever the limits are",
        arguments: [
            (CapacitySummary.Outcome.fits, Tone.ok), (.atRisk, .warn), (.doesNotFit, .down), (.unknown, .unknown),
        ])
    func tone(outcome: CapacitySummary.Outcome, tone: Tone) throws {
        #expect(try dashboard(sizing(outcome)).tone == tone)
    }

    @Test(
        "A result of an earlier release has the colour of its first words",
        arguments: [
            ("FITS. First", Tone.ok), ("AT RISK: a", .warn), ("DOES NOT FIT: a", .down), ("NOT KNOWN: a", .unknown),
        ])
    func earlierResult(verdict: String, tone: Tone) throws {
        let result = try sizing().setting("summary", to: String?.none).setting("verdict", to: verdict)
        #expect(try dashboard(result).tone == tone && dashboard(result).verdict == verdict)
    }

    @Test("The banner has the date and the order, and no event ID")
    func order() throws {
        let option = CapacityCure(
            id: .moreShards, shards: 4, serverMemory: 1e9, addedMemory: 2e9, order: "4 shards <b>", seconds: 600,
            risk: "slots move", months: 20, date: nil, monthlyCost: 900, addedMonthlyCost: 250)
        let order = CapacityOrder(
            outcome: .needed, summary: "By June, go to 4 shards.", details: [], months: 5, date: nil, headroom: 0.2,
            leadTime: 0, monthlyCostToday: 650, currency: "EUR", smaller: nil)
        let result = try sizing().setting("cures", to: [option]).setting("order", to: order)
            .setting("failingEvents", to: ["restart-all"]).setting("verdict", to: "DOES NOT FIT from July 2031.")
        let top = try dashboard(result)
        let banner = HTMLArticle.top(of: top)
        #expect(top.verdict.hasPrefix("The cluster runs out of disk space in July 2031."))
        #expect(banner.contains("By June, go to 4 shards.") && !banner.contains("restart-all"))
        let summary: String = SummaryRules(report: result.document.report).text
        #expect(
            summary.contains("until September 2032") && summary.contains("adds 3,000\u{A0}EUR a year"), "\(summary)")
        let options = try card("The order", of: result)
        #expect(options.contains("4 shards &lt;b&gt;") && options.contains("a month, 250\u{A0}EUR more than today"))
    }

    @Test("A workload that is not known is not shown as zero")
    func unknownWorkload() throws {
        let result = try sizing(.unknown).setting("fits", to: Bool?.none).setting("demand.keys", to: 0)
            .setting("demand.readsPerSecond", to: 0).setting("demand.writesPerSecond", to: 0)
        let page = try HTMLPage(ReportSet([result.document.report]), gnuplot: nil).text()
        #expect(page.contains("an unknown number of keys, no known requests"))
        #expect(SummaryRules(report: result.document.report).text.contains("The workload is unknown."))
    }

    @Test("Growth has calendar dates, or months if the result has no first day")
    func growth() throws {
        var result = try sizing()
        let dated = try card("Growth against the limits", of: result)
        for part in ["<polyline", "first limit: Jul 2031", "planned until Jan 2032", ">Jul 2031<"] {
            #expect(dated.contains(part), "\(part)")
        }
        result = try result.setting("summary.start", to: String?.none)
        #expect(try card("Growth against the limits", of: result).contains("first limit: 6 months"))
    }

    @Test("Whole months from the end of a month don't spill into the next one")
    func endOfMonth() throws {
        let result = try sizing().setting("summary.start", to: "2030-12-31")
        #expect(PlanCalendar(result).date(11) == "November 2031")
        #expect(PlanCalendar(result).when(1.5) == "in February 2031")
        #expect(PlanCalendar(result).when(0.25) == "by 8 January 2031")
    }

    @Test("Latency has marks for the normal load, the peak and the goal")
    func latency() throws {
        var result = try sizing()
        #expect(try card("Latency against traffic", of: result).isEmpty)
        let limit = try result.limits[0].setting("name", to: "expectation.latency").setting("factor", to: 2)
        let points: [CapacitySummary.LatencyPoint] = [100, 60_000].map {
            .init(requestsPerSecond: $0, seconds: $0 / 3e6)
        }
        result = try result.setting("demand.readsPerSecond", to: 9000).setting("demand.writesPerSecond", to: 1000)
            .setting("demand.peak", to: 3).setting("demand.expectations.latency", to: 0.02)
            .setting("limits", to: [limit]).setting("summary.latency", to: points)
        let chart = try card("Latency against traffic", of: result)
        for part in ["normal: 10k", "peak: 30k", "goal 20", "up to about 60k requests"] {
            #expect(chart.contains(part), "\(part)")
        }
    }

    @Test("A shard's share counts the reads of its replicas, and its writes once")
    func shares() throws {
        var result = try sizing()
        let servers: [ServerUsage] = try result.servers.map { server in
            let reads: Int = server.shard == 0 && server.role == .replica ? 70 : 0
            return try server.setting("writesPerSecond", to: 10).setting("readsPerSecond", to: reads)
        }
        result = try result.setting("servers", to: servers)
        let shares = try card("Each shard's share", of: result).matches(of: /<b>(\d+) %/).map(\.1)
        #expect(shares.suffix(3) == ["80", "10", "10"])
    }

    @Test("A hit rate that is not known has its bounds")
    func hitRates() throws {
        let sizes: [HitRateSummary.Size] = [
            .init(factor: 1, maxmemory: 1e9, hitRate: 0.8, low: 0.8, high: 0.8, missesPerSecond: 200),
            .init(factor: 2, maxmemory: 2e9, hitRate: nil, low: 0.8, high: 0.95, missesPerSecond: nil),
        ]
        let cache = CacheSummary(
            policy: "allkeys-lfu", keysWhenFull: 1e6, months: nil, date: nil, lifetimeSeconds: nil, peakWhenFull: 1e9,
            fitsWhenFull: true, sentences: [],
            hitRate: HitRateSummary(measured: 0.8, lookupsPerSecond: 1000, ceiling: 0.95, sizes: sizes, sentences: []))
        let result = try sizing(.fits).setting("cache", to: cache)
        let chart = try card("The cache's hit rate", of: result)
        for part in ["80 %", "200 misses a second", "80 to 95 %"] { #expect(chart.contains(part), "\(part)") }
    }

    @Test("No section appears twice, and the details don't repeat the growth chart")
    func details() throws {
        let page = try HTMLPage(ReportSet([sizing().document.report]), gnuplot: nil).text()
        let folds = page.matches(of: /<h[23][^>]*>([^<]*)/).map(\.1)
        #expect(
            page.ranges(of: "<h2>").count <= 8 && Set(folds).count == folds.count && !page.contains("It grows from"))
    }
}

import SavedText
import Settings
import SystemModel
import Testing

@testable import Dataset
@testable import LiveModel

@Suite("History files")
struct HistoryFileTests {
    private func read(_ lines: String..., window: Int? = nil) throws(Diagnostic) -> HistoryFile {
        try HistoryFile(SourceFile(path: "h.csv", text: lines.joined(separator: "\n")), window: window)
    }

    private func peaks(_ file: HistoryFile, _ metric: LoadHistory.Metric) -> [String] {
        file.history.total.compactMap { day in day.figures[metric].map { "\(day.date) \(Int($0.peak))" } }
    }

    @Test func aSavedHistoryReadsBack() throws {
        let days = [20_500, 20_501, 20_505].map { number in
            LoadHistory.Day(
                date: CivilDate(days: number),
                figures: [.memory: .init(peak: Double(number) * 1e5, usual: 2e9), .cpu: .init(peak: 0.125)])
        }
        var history = LoadHistory(source: "h.csv", total: days, shards: [.init(servers: ["a-0", "a-1"], days: days)])
        history.hours = (0..<24).map { Double($0) * 1.5 }
        history.findGaps()
        history.isUTC = false
        history.missesPeaks = true
        history.warnings = ["Scrapes are rare, \"so\" to speak."]
        let file = try read(HistoryFile.text(of: history))
        #expect(file.history == history)
        #expect(
            file.warnings.map(\.what) == ["an incomplete history", "no complete data from 2026-02-18 to 2026-02-20"])
        #expect(try read(HistoryFile.text(of: history), window: 5).history.total == Array(days[1...]))
    }

    @Test(arguments: [
        "\u{FEFF}\"Time\",\"Used memory\",\"writes\"\n1773446400000,1610612736,4100",
        "sep=,\nTime,redis_memory_used_bytes,SETs\n2026-03-14 00:00:00,1.50 GiB,4.1K ops/s",
        "Report\n\nDate;Memory (MiB);Writes per minute\n14.03.2026;1.536,0;246.000",
        "Time\tmemory\twrites\n3/14/26 12:00 AM\t\"1,610,612,736\"\t4,100",
        "time,memory,writes\n2026-03-13T19:00:00-05:00,1610612736,4.1e3\nTotal,1,1",
        "Time,sum(redis_memory_used_bytes{namespace=\"free-gb\"}),rate(x{cmd=\"set\"})\n2026-03-14,1610612736,4100",
        "Time,memory,writes\n\"Mar 14, 2026\",1536 MiB,4100",
    ])
    func formsOfOneExport(text: String) throws {
        let file = try read(text)
        #expect(peaks(file, .memory) == ["2026-03-14 1610612736"] && peaks(file, .writes) == ["2026-03-14 4100"])
    }

    @Test(arguments: [
        ("Time,keys\n01/02/2026,5\n02/02/2026,6", "h.csv:2:1", "whether the day or the month comes first"),
        ("Time,keys\n13/02/2026,5\n02/14/2026,6", "h.csv:3:1", "in the other order"),
        ("Time,keys\n1.77345E+12,5", "h.csv:2:1", "expected a date"),
        ("Time,keys\n2026-03-14,\"1,234\"", "h.csv:2:12", "thousands or a decimal"),
        ("Time,keys\n2026-03-14,1,234", "h.csv:2:14", "more cells than headings"),
        ("Time,keys\n2026-03-14,-4", "h.csv:2:12", "at least 0"),
        ("Time,keys a,keys b\n2026-03-14,1,2", "h.csv:1:13", "the second one for keys"),
        ("Time,\"redis_db_keys{pod=\"\"a-0\"\"}\"\n2026-03-14,1", "h.csv:1:6", "one server"),
        (
            "date,shard,keys\n2026-03-01,totl,5\n" + (2...5).map { "2026-03-0\($0),total,5\n" }.joined(), "h.csv:2:1",
            "no other row has that name"
        ),
        ("Time,keys\n2026-03-14,9\n2062-03-15,1", "h.csv:3:1", "days after the date before it"),
        ("Time,memory (TiB)\n2026-03-14,9000000", "h.csv:2:12", "too large"),
        ("Time,memory\n2026-03-14,1536", "h.csv:1:6", "too small to be bytes"),
        ("Time,name,keys\n2026-03-14,a,1\n2026-03-14,b,1", "h.csv:3:1", "differs from line 2"),
        ("Time,cache-0 keys\n2026-03-14,1", "h.csv:1:6", "one server"),
        ("Time,GetTypeCmds\n2026-03-14,1", "h.csv:1:6", "per minute"),
        ("Time,FreeableMemory,keys\n2026-03-14,1,1", "h.csv:1:6", "unused memory"),
        ("Time,keys\n2026-03-14,", "h.csv:1:1", "without data"),
        ("Time,cache-0\n2026-03-14,1", "h.csv:1:1", "not a history"),
    ])
    func refusals(text: String, location: String, cause: String) {
        let message = #expect(throws: Diagnostic.self) { try read(text) }?.description ?? ""
        #expect(message.hasPrefix(location) && message.contains(cause), "\(message)")
    }

    @Test func dailySamplesMissThePeaks() throws {
        #expect(try read("Time,keys", "2026-03-14,1", "2026-03-15,1", "2026-03-15,1").history.missesPeaks)
        #expect(try !read("Time,peak keys", "2026-03-14,1", "2026-03-15,1").history.missesPeaks)
    }

    @Test func anExportShowsWhetherItsPeaksCoincide() throws {
        let rows = (0..<24).map { "\(1_773_446_400 + $0 * 3600),\($0 == 12 ? 600 : 60),\($0 == 3 ? 40 : 10)" }
        let day = try read("Time,GetTypeCmds per minute,writes", rows.joined(separator: "\n")).history.total[0]
        #expect(day.figures[.overlap]?.peak == 0.25 && day.figures[.reads]?.peak == 10)
    }

    @Test func missingDataIsNoLowLoad() throws {
        let rows = (10...19).map { "2026-03-\($0),9,\($0 < 15 ? "400,30" : "0,")" }
        let file = try read("Time,keys,reads,writes", rows.joined(separator: "\n"))
        #expect(peaks(file, .reads) == (10...14).map { "2026-03-\($0) 400" })
        #expect(file.history.warnings.contains { $0.hasPrefix("The reads are 0 from 2026-03-15 to 2026-03-19") })
        #expect(file.history.warnings.contains { $0.hasPrefix("The history lacks writes from 2026-03-15") })
        let mornings = (0..<96).filter { $0 < 24 || $0 % 24 < 6 }.map { "\(1_773_446_400 + $0 * 3600),5" }
        let partial = try read("Time,keys", mornings.joined(separator: "\n")).history
        #expect(partial.warnings.contains { $0.contains("a part of each day from 2026-03-15 to 2026-03-17") })
        let sparse = SourceFile(path: "h.csv", text: "Time,keys\n2026-03-14,9\n2026-05-14,1")
        #expect(try HistoryFile(sparse).history.warnings.contains { $0.contains("older peaks are higher") })
        #expect(throws: Diagnostic.self) { try HistoryFile(sparse, today: CivilDate("2026-03-20")) }
    }

    @Test("A partial day counts only if its peak is the highest")
    func partialDays() throws {
        // The rate is 100 times the hour. The first day has only its evening, and the last only its morning.
        let rows = (20..<78).map { "\(1_773_446_400 + $0 * 3600),\($0 == 21 ? 9000 : $0 % 24 * 100)" }
        let file = try read("Time,reads", rows.joined(separator: "\n"))
        #expect(peaks(file, .reads) == ["2026-03-14 9000", "2026-03-15 2300", "2026-03-16 2300"])
        #expect(file.history.total.map { $0.figures[.reads]?.usual } == [nil, 1150, 1150])
        #expect(file.history.hours[7] == 700 && file.warnings.map { $0.why.contains("60 minutes apart") } == [true])
    }
}

@Suite("Replies of Prometheus' API")
struct RangeReplyTests {
    private static let now = 1_773_446_400 + 60
    private static let empty = #""data":{"resultType":"matrix","result":[]}"#

    @Test(arguments: [
        (200, #"{"status":"success",\#(empty)}"#, "no series matches"),
        (200, #"{"status":"success","warnings":["PromQL info: no counter"],\#(empty)}"#, "no series matches"),
        (200, #"{"status":"success","warnings":["store a is down"],\#(empty)}"#, "a partial reply (store a is down)"),
        (200, #"{"status":"success","isPartial":true,\#(empty)}"#, "a partial reply"),
        (200, #"{"status":"success","data":{"result":[{"#, "cut off"), (200, "<html>Sign in</html>", "login page"),
        (401, "no org id\u{1B}", "HTTP 401 (no org id\u{FFFD}); the credentials"),
        (422, #"{"status":"error","error":"found duplicate series"}"#, "HTTP 422 (found duplicate series)"),
        (422, #"{"status":"error","error":"would load too many samples"}"#, "exceeds a limit of the server"),
    ])
    func causes(status: Int, body: String, cause: String) {
        let error = #expect(throws: HistoryError.self) {
            try ScrapedHistory(of: HistoryTarget(selector: "a=\"b\""), source: "", now: Self.now, window: 90) { _ in
                RangeReply(status: status, body: Array(body.utf8))
            }
        }
        #expect(error?.description.contains(cause) == true, "\(error?.description ?? "")")
    }

    @Test func aMessageRepeatsNoSecret() {
        let body = #"{"status":"success","warnings":["refused s3cret"],\#(Self.empty)}"#
        let reply = RangeReply(status: 200, body: Array(body.utf8), secrets: ["s3cret"])
        let error = #expect(throws: HistoryError.self) { try reply.series() }
        #expect(error?.description.contains("(refused ...)") == true)
    }

    /// Reads masters whose every metric is 100, from a server that allows so many days in a query.
    ///
    /// - Parameter failure: takes a request and its number.
    private func read(
        pods: Int, days: Int = 10, daysAllowed: Int = 90,
        failure: @escaping (RangeQuery, Int) -> RangeReply? = { _, _ in nil }
    ) throws -> (history: LoadHistory, queries: Int) {
        var count = 0
        let target = HistoryTarget(selector: "a=\"b\"")
        let scraped = try ScrapedHistory(of: target, source: "", now: Self.now, window: days) { query in
            count += 1
            if let reply = failure(query, count) { return reply }
            guard query.end - query.start < daysAllowed * 86_400 || query.step == 3600 else {
                return RangeReply(status: 504, body: Array("Gateway Time-out".utf8))
            }
            let isEmpty = query.expression.contains("cluster_") || query.expression.contains("master_host")
            let values = stride(from: query.start, through: query.end, by: query.step).map { "[\($0),\"100\"]" }
            let series = (0..<(isEmpty ? 0 : pods)).map {
                #"{"metric":{"pod":"a-\#($0)"},"values":[\#(values.joined(separator: ","))]}"#
            }
            let body = #"{"status":"success","data":{"result":[\#(series.joined(separator: ","))]}}"#
            return RangeReply(status: 200, body: Array(body.utf8))
        }
        return (scraped.history, count)
    }

    @Test func theNumberOfQueriesDoesNotDependOnThePods() throws {
        let (few, many) = (try read(pods: 2), try read(pods: 20))
        #expect(few.queries == many.queries)
        #expect(many.history.total.map { $0.figures[.keys]?.peak } == Array(repeating: 2000, count: 10))
    }

    @Test func passingErrorsCostFewRequests() throws {
        let usual = try read(pods: 1, days: 100)
        let disturbed = try read(pods: 1, days: 100) { _, number in
            [1, 2, 4, 6, 8].contains(number) ? RangeReply(status: 504, body: []) : nil
        }
        #expect(disturbed.history == usual.history && disturbed.queries < usual.queries + 15)
    }

    @Test(arguments: [12, 47])
    func theDaysWithinTheRetentionAreKept(days: Int) throws {
        let reason: String = String(repeating: "query ", count: 99) + "is outside -retentionPeriod"
        let history: LoadHistory = try read(pods: 1, days: 100) { query, _ in
            query.start < Self.now - days * 86_400 ? RangeReply(status: 503, body: Array(reason.utf8)) : nil
        }.history
        #expect(history.total.count == days && history.warnings.contains { $0.contains("outside -retentionPeriod") })
    }

    @Test func theNewestDaysAreKeptIfTheServerStopsAnswering() throws {
        let month = try read(pods: 1, days: 30)
        let history: LoadHistory = try read(pods: 1, days: 100) { _, number in
            number > month.queries + 20 ? RangeReply(status: 429, body: []) : nil
        }.history
        #expect(history.total == month.history.total && history.warnings.contains { $0.contains("HTTP 429") })
    }

    @Test func eachPeriodHasItsOwnRateWindow() {
        let counts = Dictionary(uniqueKeysWithValues: (5...20).map { ($0, $0 < 12 || $0 == 16 ? 7.0 : 61) })
        let expected: [SamplePeriod] = [
            .init(days: 0...4, rateWindow: 9000, isRaw: false), .init(days: 5...11, rateWindow: 1500),
            .init(days: 12...20),
        ]
        #expect(SamplePeriod.all(in: 0...20, counts: counts) == expected)
        var days: [LoadHistory.Day] = [12.0, 50].enumerated().map {
            .init(date: CivilDate(days: $0), figures: [.writes: .init(peak: $1, usual: 10)])
        }
        days.restorePeaks(on: [0])
        #expect(days[0].figures[.writes]?.peak == 50)
    }

    @Test func retriesAreBounded() {
        func waits(_ status: Int) -> [Int] {
            (0...9).compactMap { RetryPolicy.wait(afterRetries: $0, status: status, retryAfter: nil, now: 0) }
        }
        #expect(waits(502) == [1, 2, 4, 8, 16] && waits(429) == [1, 2, 4, 8, 16, 32, 64])
        let headers: [String] = ["7", "Sat, 14 Mar 2026 00:01:30 GMT", "3600", "soon"]
        #expect(
            headers.map { RetryPolicy.wait(afterRetries: 0, status: 429, retryAfter: $0, now: Self.now) } == [
                7, 30, nil, 1,
            ])
    }

    @Test func twoClustersAreNotMerged() {
        let error = #expect(throws: HistoryError.self) {
            try ScrapedHistory(of: HistoryTarget(selector: "a=\"b\""), source: "", now: Self.now, window: 3) { query in
                let values = stride(from: query.start, through: query.end, by: query.step).map { "[\($0),\"100\"]" }
                let series = (0..<4).map {
                    #"{"metric":{"pod":"a-\#($0 % 2)","env":"e\#($0 / 2)","instance":"127.0.0.\#($0):9121"},"#
                        + #""values":[\#(values.joined(separator: ","))]}"#
                }
                let body = #"{"status":"success","data":{"result":[\#(series.joined(separator: ","))]}}"#
                return RangeReply(status: 200, body: Array(body.utf8))
            }
        }
        #expect(error?.description.contains(#"--history-selector 'a="b",env="e0"'"#) == true)
    }

    @Test func aModulesWritesAreWrites() throws {
        let expression: String = MetricExpressions(selector: "a=b", label: "pod").writes
        let writes = try Regex(String(expression.split(separator: "\"")[1]))
        let names: [String] = ["json.set", "BF.MADD", "json.get", "ft.search"]
        #expect(names.map { $0.wholeMatch(of: writes) != nil } == [true, true, false, false])
    }

    @Test func aQueryThatIsTooLargeIsSplit() throws {
        #expect(try read(pods: 2, daysAllowed: 2).history == read(pods: 2).history)
    }

    @Test(
        arguments: [
            ("{job=\"a,b\", pod=~'c-.*'}", "job=\"a,b\",pod=~'c-.*'"), ("job=redis", "job=\"redis\""), ("redis", nil),
            ("{}", nil),
            ("job=\"a\"} or up{a=\"b\"", nil),
        ] as [(String, String?)])
    func selectors(text: String, expected: String?) { #expect(HistoryTarget.selector(from: text) == expected) }
}

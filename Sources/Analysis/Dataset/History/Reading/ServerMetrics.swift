import SystemModel

/// The daily figures of each server. The number of queries depends on the days, and not on the servers.
struct ServerMetrics {
    struct Figures {
        var peak = ServerDays()
        var usual = ServerDays()
    }

    /// The figures of servers while they were masters, and while they were replicas.
    struct ByRole {
        var master = Figures()
        var replica = Figures()

        var isEmpty: Bool { master.peak.isEmpty }
    }

    /// The metrics whose figure for a shard is the largest of its servers'.
    private(set) var figures: [LoadHistory.Metric: Figures] = [:]
    private(set) var reads = ByRole()
    /// The writes of masters only, because replicas count the same commands again.
    private(set) var writes = Figures()
    /// All commands. They are read only if the exporter does not count each kind.
    private(set) var commands = ByRole()
    /// The fraction of each day for which a server has samples: as a master, and in any role.
    private var coverage: (master: ServerDays, any: ServerDays) = (ServerDays(), ServerDays())
    /// The samples of `redis_slave_info`, for each master's address.
    private(set) var links: [DailyQueries.Series] = []
    private(set) var epochs = ServerDays()
    /// `cluster_size`, the number of shards with slots, as the value of server 0.
    private(set) var clusterSize = ServerDays()
    private(set) var hours: [Double] = []
    private(set) var warnings: [String] = []

    private var queries: DailyQueries
    private var expressions: MetricExpressions
    private let servers: ScrapedServers

    /// The days from which the load by hour is taken.
    private static let daysForHours: Int = 28

    init(of servers: ScrapedServers, _ target: HistoryTarget, _ queries: DailyQueries) throws(HistoryError) {
        self.servers = servers
        self.queries = queries
        expressions = MetricExpressions(selector: servers.selector, label: servers.label)
        expressions.rateWindow = try rateWindow()
        try readShape()
        try readGauges()
        try readRates()
        try readHours()
        do { try readKubeletMetrics(target) } catch {
            warnings.append("CPU throttling or the volumes' usage could not be read: \(error).")
        }
    }

    var rateMinutes: Int { expressions.rateWindow / 60 }

    private func table(_ series: [DailyQueries.Series], by label: String? = nil) -> ServerDays {
        ServerDays(series, dayCount: queries.days.count) { servers.number(of: $0[label ?? servers.label]) }
    }

    /// Five minutes, or two and a half scrape intervals if those are longer.
    private mutating func rateWindow() throws(HistoryError) -> Int {
        // The first hour of a history has fewer samples than its interval implies.
        guard queries.days.count > 2 else { return expressions.rateWindow }
        let memory = expressions.series("memory_used_bytes")
        let series = try queries.daily { "max(max_over_time(count_over_time(\(memory)[1h])[\($0):1h]))" }
        let counts = series.flatMap(\.points).map(\.value).sorted()
        guard !counts.isEmpty else { return expressions.rateWindow }
        let interval = 3600 / max(1, counts[counts.count / 2] - 1)
        return max(expressions.rateWindow, Int((interval * 2.5 / 300).rounded()) * 300)
    }

    private mutating func readShape() throws(HistoryError) {
        let expressions = expressions
        links = try queries.daily {
            "max by (\(expressions.label), master_host, master_port) "
                + "(count_over_time(\(expressions.series("slave_info"))[\($0)]))"
        }
        epochs = table(try queries.daily { expressions.gauge("cluster_my_epoch", "max_over_time", over: $0) })
        let sizes = try queries.daily { "max(max_over_time(\(expressions.series("cluster_size"))[\($0)])) > 0" }
        clusterSize = ServerDays(sizes, dayCount: queries.days.count) { _ in 0 }
        coverage.master = try fractionOfDay(expressions.onMasters(expressions.scraped))
        coverage.any = try fractionOfDay(expressions.scraped)
    }

    /// The fraction of each day for which a server has a value.
    private mutating func fractionOfDay(_ values: String) throws(HistoryError) -> ServerDays {
        let (step, day) = (expressions.meanStep, DailyQueries.secondsPerDay)
        return table(try queries.daily { "count_over_time((\(values))[\($0):\(step)s]) * \(step) / \(day)" })
    }

    private mutating func readGauges() throws(HistoryError) {
        let expressions = expressions
        let gauges: [(LoadHistory.Metric, String)] = [
            (.memory, "memory_used_bytes"), (.keys, "db_keys"), (.connections, "connected_clients"),
        ]
        for (metric, name) in gauges {
            let peak = table(try queries.daily { expressions.gauge(name, "max_over_time", over: $0) })
            guard !peak.isEmpty else { continue }
            let usual = table(try queries.daily { expressions.gauge(name, "avg_over_time", over: $0) })
            figures[metric] = Figures(peak: peak, usual: usual)
        }
        let limits = try queries.daily { expressions.gauge("memory_max_bytes", "max_over_time", over: $0) + " > 0" }
        figures[.maxMemory] = Figures(peak: table(limits))
    }

    private mutating func readRates() throws(HistoryError) {
        reads = try byRole(expressions.reads)
        writes = try byServer(expressions.onMasters(expressions.writes))
        if reads.isEmpty, writes.peak.isEmpty {
            commands = try byRole(expressions.rate("commands_processed_total"))
        }
        figures[.streamBytes] = try byServer(expressions.streamBytes)
        figures[.evictions] = try byServer(expressions.rate("evicted_keys_total"))
        // Before Redis 6.2, only the time of all threads is known.
        for thread in ["_main_thread", ""] where figures[.cpu]?.peak.isEmpty != false {
            figures[.cpu] = try byServer(
                expressions.rate("cpu_user\(thread)_seconds_total", "cpu_sys\(thread)_seconds_total"))
        }
    }

    private mutating func byServer(_ rate: String, label: String? = nil) throws(HistoryError) -> Figures {
        let (peakStep, meanStep) = (expressions.peakStep, expressions.meanStep)
        let peaks = try queries.daily { "max_over_time((\(rate))[\($0):\(peakStep)s])" }
        guard !peaks.isEmpty else { return Figures() }
        let means = try queries.daily { "avg_over_time((\(rate))[\($0):\(meanStep)s])" }
        return Figures(peak: table(peaks, by: label), usual: table(means, by: label))
    }

    private mutating func byRole(_ rate: String) throws(HistoryError) -> ByRole {
        let master = try byServer(expressions.onMasters(rate))
        return master.peak.isEmpty
            ? ByRole() : ByRole(master: master, replica: try byServer(expressions.onReplicas(rate)))
    }

    /// The commands of the mean master in each hour, on the median day. A server that is not scraped lowers neither.
    private mutating func readHours() throws(HistoryError) {
        let end = min(queries.end / 3600 * 3600, (queries.days.upperBound + 1) * DailyQueries.secondsPerDay)
        let start =
            max(queries.days.lowerBound, queries.days.upperBound - Self.daysForHours) * DailyQueries.secondsPerDay
        guard end - start >= DailyQueries.secondsPerDay else { return }
        var hourly = expressions
        hourly.rateWindow = max(3600, hourly.rateWindow)
        let expression = "avg(\(hourly.onMasters(hourly.rate("commands_processed_total"))))"
        let points: [RangeReply.Point]
        do {
            let query = RangeQuery(expression: expression, start: start + 3600, end: end, step: 3600)
            points = try queries.series(query).flatMap(\.points).filter { (0...Double(end)).contains($0.time) }
        } catch {
            guard error.isTooLarge else { throw error }
            return warnings.append("The load by hour could not be read: \(error).")
        }
        // A value covers the hour before its time.
        let byHour = Dictionary(grouping: points) { (Int($0.time) / 3600 + 23) % 24 }
        let medians = (0..<24).compactMap { hour in byHour[hour].map { $0.map(\.value).sorted()[$0.count / 2] } }
        if medians.count == 24 { hours = medians }
    }

    private mutating func readKubeletMetrics(_ target: HistoryTarget) throws(HistoryError) {
        guard let scope = servers.kubeletSelector, let container = target.container else { return }
        let matchers = "{\(scope),pod=~\"\(servers.podPattern)\",container=~\"\(HistoryTarget.pattern([container]))\"}"
        let (throttled, all) = ("container_cpu_cfs_throttled_periods_total", "container_cpu_cfs_periods_total")
        let window = "[\(expressions.rateWindow)s]"
        figures[.throttling] = try byServer(
            "max by (pod) (rate(\(throttled)\(matchers)\(window)) / (rate(\(all)\(matchers)\(window)) > 0))",
            label: "pod")
        guard !target.claimTemplates.isEmpty else { return }
        let claims = "(?:\(HistoryTarget.pattern(target.claimTemplates)))-(\(servers.podPattern))"
        let used = try queries.daily {
            "label_replace(max by (persistentvolumeclaim) (max_over_time(kubelet_volume_stats_used_bytes"
                + "{\(scope),persistentvolumeclaim=~\"\(claims)\"}[\($0)])), "
                + "\"pod\", \"$1\", \"persistentvolumeclaim\", \"\(claims)\")"
        }
        figures[.volume] = Figures(peak: table(used, by: "pod"))
    }

    // MARK: Shards

    /// The figures of a shard, which consists of these servers.
    func figures(of shard: [Int], on day: Int) -> [LoadHistory.Metric: LoadHistory.Figure] {
        func largest(_ figures: Figures) -> LoadHistory.Figure? {
            figures.peak.largest(of: shard, on: day).map {
                LoadHistory.Figure(peak: $0, usual: figures.usual.largest(of: shard, on: day))
            }
        }
        var result = figures.compactMapValues(largest)
        let (masterReads, masterWrites) = (largest(reads.master), largest(writes))
        if masterReads != nil || masterWrites != nil {
            // A command has no series before its first call.
            let none = LoadHistory.Figure(peak: 0, usual: 0)
            // After a failover, one more server has been a replica than there are replicas.
            func ofReplicas(_ values: ServerDays) -> Double {
                values.values(of: shard, on: day).sorted(by: >).prefix(shard.count - 1).reduce(0, +)
            }
            let own = masterReads ?? none
            let allReads = LoadHistory.Figure(
                peak: own.peak + ofReplicas(reads.replica.peak),
                usual: own.usual.map { $0 + ofReplicas(reads.replica.usual) })
            result[.reads] = reads.isEmpty ? nil : allReads
            result[.writes] = writes.peak.isEmpty ? nil : masterWrites ?? none
        } else if let all = largest(commands.master), let repeated = largest(commands.replica) {
            result[.writes] = repeated
            let usual = all.usual.flatMap { all in repeated.usual.map { max(0, all - $0) } }
            result[.reads] = LoadHistory.Figure(peak: max(all.peak - repeated.peak, usual ?? 0), usual: usual)
        }
        return result
    }

    /// The fractions of a day for which a shard's master, and any of its servers, has samples.
    func coverage(of shard: [Int], on day: Int) -> (master: Double, any: Double) {
        let master = coverage.master.values(of: shard, on: day).reduce(0, +)
        return (master, max(master, coverage.any.largest(of: shard, on: day) ?? 0))
    }
}

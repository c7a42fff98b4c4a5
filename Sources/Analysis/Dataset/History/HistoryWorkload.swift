import Capacity
import InputFields
import Settings
import SystemModel

/// Replaces the measured and estimated numbers of a workload by those of its history. Typed numbers stay.
///
/// The result does not change if this is done twice, so a workload can be measured again in between.
struct HistoryWorkload {
    typealias Metric = LoadHistory.Metric

    let forecast: HistoryForecast
    let model: SystemModel
    let directives: SizingDirectives
    let base: Demand
    var demand: Demand
    var use = HistoryUse()
    /// The months from the end of the history to the date of the workload.
    private let age: Double

    /// Nil if the workload has no history with figures.
    init?(_ stated: Demand, of model: SystemModel, directives: SizingDirectives, today: CivilDate?) {
        var base = stated
        base.history?.addMaxMemory(directives.maxMemory, shards: model.shape.masters)
        guard var forecast = HistoryForecast(base) else { return nil }
        if forecast.threadMaySpin(on: model, directives: directives) {
            base.distrustRecordedCPU()
            forecast = HistoryForecast(base) ?? forecast
        }
        self.forecast = forecast
        self.model = model
        self.directives = directives
        self.base = base
        demand = base
        let date = max(forecast.lastDate, today ?? base.asOf ?? forecast.lastDate)
        age = Double(date.days - forecast.lastDate.days) / SeriesForecast.daysPerMonth
        demand.asOf = date
        record("asOf", forecast.lastDate.description)
        demand.observed.servers.removeAll(where: \.isFromHistory)
        readTraffic()
        readData()
        readShards()
        readCosts()
        readThread()
        readHours()
        readGaps()
        demand.historyUse = use
    }

    // MARK: Typed and replaced values

    /// A value is typed if it is from `--set`, or if its source in the file is neither a guess nor a measurement.
    func isTyped(_ key: String) -> Bool {
        guard let source = base.source(of: base.statedAmount(behind: key)) else { return false }
        return !ValueOrigin(source).yieldsToHistory
    }

    /// A growth in the file is typed, unless it is measured or the file calls its amount a guess.
    private func isGrowthTyped(_ key: String, _ growth: Demand.Growth) -> Bool {
        let stated = base.statedAmount(behind: key)
        if [key, stated].contains(where: { base.historyUse?.typed.contains("\($0).growth") == true }) { return true }
        if key == "keys", base.hasMeasuredGrowth { return false }
        guard growth != .none, base.historyUse?.growths.contains(key) != true else { return false }
        let source = base.source(of: stated) ?? ""
        return ValueOrigin(source) != .guess || source == QuantityReader.missingSource
    }

    mutating func record(_ key: String, _ value: String, source: String? = nil) {
        demand.provenance.removeAll { $0.path == key || $0.path.hasPrefix("\(key)[") }
        let history = ValueOrigin.historyPrefix + forecast.history.source
        demand.provenance.append(.init(path: key, value: value, source: source ?? history))
    }

    /// Sets an amount and its growth, unless they are typed.
    ///
    /// - Parameters:
    ///   - value: the amount at the end of the history.
    ///   - growth: any amount with the same relative growth; nil if that is unknown.
    mutating func set(
        _ key: String, _ path: WritableKeyPath<Demand, Demand.Amount>, _ value: Double, growth: Demand.Amount?,
        source: String? = nil
    ) {
        var amount = base[keyPath: path]
        // A history knows more than a few seconds do, even if it is too short to show a growth.
        if key == "keys", base.hasMeasuredGrowth { amount.growth = .none }
        // An amount that the history has given must not grow twice.
        let current: Demand.Amount? = growth?.rescaled(to: 1).advanced(byDays: age * SeriesForecast.daysPerMonth)
        let factor: Double = current?.value ?? 1
        if isTyped(key) {
            use.typed.insert(key)
        } else {
            amount.value = min(1e12, value * factor)
            use.values.insert(key)
        }
        if isGrowthTyped(key, amount.growth) {
            use.typed.insert("\(key).growth")
        } else if let current {
            amount.growth = current.rescaled(to: amount.value).growth
            use.growths.insert(key)
        }
        if use.values.contains(key) {
            if growth == nil { amount.value = min(1e12, amount.after(months: age)) }
            record(key, QuantityUnit.plain.text(amount.value), source: source)
        }
        demand[keyPath: path] = amount
    }

    // MARK: Requests

    /// The peak and the usual value of the reads or of the writes, per second.
    private struct Rate {
        var peak: Double
        var usual: Double?
        var growth: Demand.Amount?
    }

    private func rate(_ metric: Metric, dividedBy unit: Double = 1) -> Rate? {
        guard let own = forecast[metric], let peak = forecast.peak(metric) else { return nil }
        return Rate(peak: peak / unit, usual: own.series.recent.usual.map { $0 / unit }, growth: own.growth)
    }

    /// Reads and writes share one `peak`, so their normal rates are chosen such that both reach their own peak.
    private mutating func readTraffic() {
        let reads = rate(.reads)
        var writes = rate(.writes)
        if let stream = rate(.streamBytes), let own = writes, own.peak > 0, stream.peak > 0 {
            setServer("bytesPerWrite", \.bytesPerWrite, stream.peak / own.peak)
            // The stream decides whether a full resync finishes.
            writes?.growth = [own.growth, stream.growth].compactMap(\.self).max {
                $0.rescaled(to: 1).after(months: 12) < $1.rescaled(to: 1).after(months: 12)
            }
        } else if writes == nil, let stream = forecast.peak(.streamBytes) {
            // The size of a write may follow from the data, which must not change the stream.
            let bytes = max(1, CommandBytes(demand).stream)
            writes = rate(.streamBytes, dividedBy: bytes)
            if stream > 0 { setServer("bytesPerWrite", \.bytesPerWrite, bytes) }
        }
        let rates = [reads, writes].compactMap(\.self)
        let usual = rates.reduce(0) { $0 + ($1.usual ?? $1.peak) }
        if usual > 0, rates.contains(where: { $0.usual != nil }) {
            if isTyped("peak") {
                use.typed.insert("peak")
            } else {
                demand.peak.factor = min(1e4, max(1, rates.reduce(0) { $0 + $1.peak } / usual))
                record("peak", QuantityUnit.plain.text(demand.peak.factor))
            }
        }
        let factor = demand.peak.factor
        let isPeakTyped = isTyped("peak")
        func normal(_ rate: Rate) -> Double { isPeakTyped ? rate.usual ?? rate.peak : rate.peak / factor }
        if let reads { set("reads", \.reads, normal(reads), growth: reads.growth) }
        if let writes { set("writes", \.writes, normal(writes), growth: writes.growth) }
        if use.typed.isDisjoint(with: ["reads", "writes", "peak"]) { use.overlap = forecast.overlap }
        if let connections = rate(.connections) {
            set("connections", \.connections, connections.peak, growth: connections.growth)
        }
    }

    mutating func setServer(_ name: String, _ path: WritableKeyPath<Demand.Server, Double?>, _ value: Double) {
        guard !isTyped("server.\(name)") else { return }
        demand.server[keyPath: path] = value
        record("server.\(name)", QuantityUnit.plain.text(value))
    }

    /// The observed CPU use is a lower bound for the busiest master, as that of any other measurement is.
    private mutating func readThread() {
        demand.historyUse = use
        let capacity = capacity(demand.atPeak)
        if let check = ThreadCheck(capacity, forecast), !check.agrees { use.widening = check.factor }
        guard let cores = forecast[.cpu]?.series.recent.recurringPeak, cores > 0,
            let busiest = capacity.uses(capacity.demand).filter(\.server.isMaster)
                .max(by: { $0.reads + $0.writes < $1.reads + $1.writes })
        else { return }
        var server = Demand.ObservedServer()
        server.shard = model.initialState.part(ofMaster: busiest.server.shard)
        server.cores = cores
        // These are the history's requests, so that fewer typed ones or more shards relieve the thread.
        let own = (forecast.peak(.reads) ?? 0) + (forecast.peak(.writes) ?? 0)
        let part = (capacity.shardShares.max() ?? 1) * Double(model.shape.masters) / Double(shardCount)
        let isAsObserved = shardCount == model.shape.masters && use.typed.isDisjoint(with: ["reads", "writes", "peak"])
        server.requests = isAsObserved ? busiest.reads + busiest.writes : own * part
        demand.observed.servers.append(server)
    }

    var shardCount: Int { forecast.history.shards.isEmpty ? model.shape.masters : forecast.history.shards.count }

    /// The formulas for servers that never evict.
    func capacity(_ amounts: Demand) -> CapacityModel {
        var unlimited = directives
        unlimited.maxMemory = 0
        return CapacityModel(model, directives: unlimited, volumeBytes: nil, demand: amounts, placesPods: false)
    }

    private mutating func readHours() {
        let hours = forecast.history.hours
        guard hours.count == 24, let busiest = hours.max(), busiest > 0 else { return }
        let peak = max(busiest, hours.reduce(0, +) / 24 * demand.peak.factor)
        // The hour of the peak is not known, so it counts as the one that is the busiest on average.
        use.hourlyLoad = hours.map { $0 > 0.999 * busiest ? 1 : $0 / peak }
    }

    private mutating func readGaps() {
        var filled: [Demand.Gap] = []
        if forecast[forecast.dataMetric] != nil { filled.append(.keys) }
        if forecast[.memory] != nil { filled.append(.valueSizes) }
        if forecast[.reads] != nil { filled.append(.requests) }
        var gaps = demand.observed.gaps.filter { !filled.contains($0) }
        func isKnown(_ key: String) -> Bool {
            demand.source(of: key).map { $0 != WorkloadMeasurement.unmeasuredReadsSource } ?? false
        }
        if !isKnown("keys") { gaps.append(.keys) }
        if !isKnown("reads"), !isKnown("writes"), model.environment.load == 0 { gaps.append(.requests) }
        let areValuesKnown = demand.source(of: "values") != nil || demand.server.bytesPerKey != nil
        if use.values.contains("keys"), forecast[.memory] == nil, !areValuesKnown { gaps.append(.valueSizes) }
        demand.observed.gaps = Demand.Gap.allCases.filter(gaps.contains)
    }
}

extension Demand.ObservedServer {
    /// A history gives only the CPU use of a server, without its name.
    fileprivate var isFromHistory: Bool { name.isEmpty && usedMemory == 0 && connections == 0 && cores > 0 }
}

extension LoadHistory {
    /// Takes the cluster's `maxmemory` for a history that has none, unless the servers have used more than that.
    fileprivate mutating func addMaxMemory(_ bytes: Double, shards count: Int) {
        let days = total + shards.flatMap(\.days)
        guard bytes > 0, !days.contains(where: { $0.figures[.maxMemory] != nil }) else { return }
        func add(_ limit: Double, to days: inout [Day]) {
            guard let highest = days.compactMap(\.figures[.memory]?.peak).max(), highest < 1.05 * limit else { return }
            for index in days.indices where days[index].figures[.memory] != nil {
                days[index].figures[.maxMemory] = Figure(peak: limit)
            }
        }
        add(bytes * Double(shards.isEmpty ? count : shards.count), to: &total)
        for index in shards.indices { add(bytes, to: &shards[index].days) }
    }
}

import Capacity
import InputFields
import RedisCluster
import SystemModel

/// The cost of a request, from the CPU time at the history's peaks.
extension HistoryWorkload {
    /// An option with one of these keys describes other traffic than the history has seen.
    private static let changesOfTraffic: [String] = [
        "pipelining", "reconnects", "hottestLoad", "hottestShard", "replicaReads", "server.commandTime",
    ]

    /// Replaces default costs, and those that were measured at a lower load.
    mutating func readCosts() {
        var recorded: Demand = demand.atPeak
        recorded.hotKey = 0
        recorded.historyUse = use
        let capacity: CapacityModel = capacity(recorded)
        let toRecordedShards: Double = Double(model.shape.masters) / Double(shardCount)
        let hasCosts: Bool = demand.server.turnTime != nil
        guard !demand.hasTypedCosts, !Self.changesOfTraffic.contains(where: { demand.origin(of: $0) == .option })
        else { return }
        guard let peak = ThreadCheck(capacity, forecast)?.high, peak.observed > 0 else {
            if !hasCosts, let rate = busiestRecordedRate(in: capacity) { setMeasuredRate(rate * toRecordedShards) }
            return
        }
        let rate: Double = peak.ofMaster * toRecordedShards
        guard rate > (hasCosts ? demand.server.measuredAt : 0) else { return }
        demand.server = capacity.costs(taking: peak.observed, at: rate)
        record("server.requestTime", QuantityUnit.seconds.text(demand.server.requestTime))
        record("server.commandTime", QuantityUnit.seconds.text(demand.server.commandTime))
        record(
            "server.turnTime", QuantityUnit.seconds.text(demand.server.turnTime ?? 0),
            source: capacity.hasMeasuredThread ? nil : "guess: a history does not count the turns of the event loop")
        setMeasuredRate(rate)
    }

    /// The requests per second of the busiest master at the history's peak; nil if the history lacks the reads.
    private func busiestRecordedRate(in capacity: CapacityModel) -> Double? {
        guard let reads = forecast.peak(.reads) else { return nil }
        var amounts: Demand = capacity.demand
        amounts.reads.value = reads
        amounts.writes.value = forecast.peak(.writes) ?? 0
        return capacity.uses(amounts).filter(\.server.isMaster).map { $0.reads + $0.writes }.max()
    }

    private mutating func setMeasuredRate(_ rate: Double) {
        demand.server.measuredAt = rate
        record("server.measuredAt", QuantityUnit.plain.text(rate))
    }
}

import Capacity
package import ModelFile
import Settings
package import SystemModel

extension LoadedModel {
    /// The same files, with the workload that their history shows.
    var withHistory: LoadedModel {
        guard let demand, demand.history != nil else { return self }
        let applied = withHistory(demand, recordedOn: model)
        guard let statement = applied.historyClause else { return self }
        return replacingDemand(by: applied).statingHistory(statement)
    }

    /// A workload that has been taken from its history stays as it is, because it may have been rebalanced since.
    func withHistory(_ demand: Demand, recordedOn cluster: SystemModel) -> Demand {
        guard demand.history != nil, !demand.isFromHistory else { return demand }
        return HistoryWorkload(demand, of: cluster, directives: acceptedSizingDirectives, today: today)?.demand
            ?? demand
    }

    /// A history was recorded on today's cluster. So today's backlog, shards and `maxmemory` must explain its memory,
    /// and not those of a changed cluster.
    ///
    /// - Parameter today: the same input without changes, with its dataset.
    package func withHistory(explainedBy today: LoadedModel) -> LoadedModel {
        guard let recorded = today.demand, let fixedMemory = recorded.historyUse?.fixedMemory else { return self }
        return changingDemand { demand in
            var use = demand.historyUse ?? HistoryUse()
            use.fixedMemory = fixedMemory
            demand.historyUse = use
            demand.history = recorded.history
        }
    }
}

extension Demand {
    /// Whether the amounts have been taken from a history, and not measured again since.
    var isFromHistory: Bool { origin(of: "asOf") == .history }

    /// The history's part in the workload, for the assumptions of any answer; nil without a history.
    package var historyClause: String? {
        guard let use = historyUse, let forecast = HistoryForecast(self) else { return nil }
        let typed = use.typed.sorted().map { "demand.\($0)" }
        return "the workload is the history's recent or recurring peak up to \(forecast.lastDate)"
            + (typed.isEmpty ? "" : ", but typed values win for \(typed.joined(separator: ", "))")
            + (forecast.isShort ? ", and the history is too short to show its growth" : "")
    }

    /// A sentence; nil unless a history shows quiet hours.
    package var quietHoursNote: String? {
        HistoryForecast(self)?.quietestHoursText.map { "The quietest hours, for maintenance, are \($0)." }
    }
}

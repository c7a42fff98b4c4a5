import LogIncidents
import Results
import Wording

extension EndState {
    /// The final states of the logs, with the troubles that only the dump and CLUSTER NODES show.
    ///
    /// Logs tell of a pod without a log, or of a server's lost ID, as of an unknown node that is down.
    func completing(_ states: [LogSummary.FinalState]) -> [LogSummary.FinalState] {
        let renamed: [String] = servers.filter { $0.presence == .newID && $0.condition?.isLostID != true }.map(\.name)
        let unscheduled: [String] = servers.filter { $0.presence == .unscheduled }.map(\.name)
        var added: [LogSummary.FinalState] = [
            state(
                .lostID, of: renamed, "has a new node ID, and is in no shard",
                "have new node IDs, and are in no shard"),
            state(.stopped, of: unscheduled, "has no worker", "have no worker"),
        ].compactMap(\.self)
        guard !added.isEmpty else { return states }
        let (names, explained): ([String], [String]) = (servers.map(\.name), renamed + unscheduled)
        func isReplaced(_ state: LogSummary.FinalState) -> Bool {
            let isUnknownNode: Bool = state.condition == FinalState.Condition.unreachable.rawValue
            return state.servers.allSatisfy { explained.contains($0) || (isUnknownNode && !names.contains($0)) }
        }
        added[0].evidence = states.filter(isReplaced).flatMap(\.evidence)
        added[0].repair = states.filter(isReplaced).compactMap(\.repair).first
        return added + states.filter { !isReplaced($0) }
    }

    private func state(_ condition: FinalState.Condition, of names: [String], _ one: String, _ several: String)
        -> LogSummary.FinalState?
    {
        guard !names.isEmpty else { return nil }
        let subject: String = names.count > 3 ? "\(names.count) servers" : Phrase.list(names.sorted())
        return LogSummary.FinalState(
            condition: condition.rawValue, isBroken: true, servers: names.sorted(),
            summary: "\(subject) \(names.count == 1 ? one : several)")
    }
}

extension FinalState.Condition {
    fileprivate var isLostID: Bool { self == .lostID || self == .notJoined }
}

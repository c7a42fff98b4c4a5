import Documents
import LogIncidents
import Wording

extension EndState {
    /// The final states of the logs, with the troubles that only the dump and CLUSTER NODES show.
    ///
    /// A pod without a log, or a server's lost ID, appears in the logs as an unknown node that is down.
    func finalStates(besides states: [LogSummary.FinalState]) -> [LogSummary.FinalState] {
        let renamed: [String] = servers.filter { $0.presence == .newID && $0.condition?.isLostID != true }.map(\.name)
        let unscheduled: [String] = servers.filter { $0.presence == .unscheduled }.map(\.name)
        let troubles: [(condition: FinalState.Condition, names: [String], one: String, several: String)] = [
            (.lostID, renamed, "has a new node ID, and is in no shard", "have new node IDs, and are in no shard"),
            (.stopped, unscheduled, "has no worker", "have no worker"),
        ].filter { !$0.names.isEmpty }
        guard !troubles.isEmpty else { return states }
        let (names, explained): ([String], [String]) = (servers.map(\.name), renamed + unscheduled)
        func isReplaced(_ state: LogSummary.FinalState) -> Bool {
            let isUnknownNode: Bool = state.condition == FinalState.Condition.unreachable.rawValue
            return state.servers.allSatisfy { explained.contains($0) || (isUnknownNode && !names.contains($0)) }
        }
        let added: [LogSummary.FinalState] = troubles.enumerated().map { index, trouble in
            let names: [String] = trouble.names.sorted()
            let subject: String = names.count > 3 ? "\(names.count) servers" : Phrase.list(names)
            let replaced: [LogSummary.FinalState] = index == 0 ? states.filter(isReplaced) : []
            return LogSummary.FinalState(
                condition: trouble.condition.rawValue, isBroken: true, servers: names,
                summary: "\(subject) \(names.count == 1 ? trouble.one : trouble.several)",
                evidence: replaced.flatMap(\.evidence), repair: replaced.compactMap(\.repair).first)
        }
        return added + states.filter { !isReplaced($0) }
    }
}

extension FinalState.Condition {
    fileprivate var isLostID: Bool { self == .lostID || self == .notJoined }
}

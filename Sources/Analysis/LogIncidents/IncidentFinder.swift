import LogLines

/// Finds the incidents in a cluster's logs. A missing line is never evidence that something did not happen.
///
/// The stages run one after another, and each is a value that is made from the earlier ones: the records
/// (`ClusterLogs`), the events, the final states, the consequences, and the list of incidents.
package struct IncidentFinder {
    /// In order of their start.
    package let incidents: [Incident]
    /// The troubles come first.
    package let finalStates: [FinalState]
    private let logs: ClusterLogs
    private let events: LoggedEvents

    package init(_ logs: ClusterLogs, events reported: [PodEvent] = [], settings: ClusterSettings = ClusterSettings()) {
        self.logs = logs
        events = LoggedEvents(logs, reported: reported, settings)
        finalStates = FinalStates(logs, settings).all(after: events.clusterEvents)
        let consequences = Consequences(of: events, in: logs, settings)
        let failures: [Episode] = FailureFinder(logs, events, settings).episodes
        incidents = IncidentList(logs: logs, events: events, finalStates: finalStates, consequences: consequences)
            .incidents(from: failures)
    }

    package var reckonedTimeout: ClosedRange<Int>? { events.reckonedTimeout }
    package var timeout: ClosedRange<Int>? { events.timeout }

    /// The index of the incident that has left the worst trouble; nil if no server is in trouble.
    package var lastingIncident: Int? {
        guard let state = finalStates.first, state.condition.isTrouble else { return nil }
        return incidents.lastIndex { $0.trouble?.name == state.name }
            ?? incidents.lastIndex { $0.periods.contains { $0.isCertain && $0.end.basis == .unknown } }
            ?? incidents.lastIndex { !$0.periods.isEmpty && IncidentText($0, in: logs).victims.contains(state.name) }
    }
}

package import LogLines

/// Faults that overlap in time, and their effect on the cluster.
package struct Incident {
    /// Why no replica took over, or not at once.
    package enum Obstacle: String { case staleReplica, lostQuorum, noVotes, replicaDown, backInTime, unknown }

    /// The faults of masters come before those of replicas. The first has the incident's cause.
    package var faults: [LoggedFault] = []
    package var periods: [DownPeriod] = []
    package var cause: LoggedCause = .unknown
    package var evidence: [LogEntry] = []
    package var obstacle: Obstacle?
    /// The time that its lines cover, without the return of a server that was replaced.
    package var span: ClosedRange<Int>
    /// The periods of cluster_state:fail, of servers that were not hit.
    var states: [FailedState] = []
    var refusals: [Refusal] = []
    package var events: [ClusterEvent] = []
    /// The restarts that only Kubernetes reports.
    package var unlogged: [PodEvent] = []
    /// The end of a container in a victim's pod that is not known to run the server.
    var otherContainer: PodEvent?
    /// The worst comes first.
    package var losses: [LoggedLoss] = []
    /// The trouble that is the whole incident, if no outage led to it.
    package var trouble: FinalState?
    /// The time by which the servers' clocks are known to differ, in ms.
    var clockError: Int = 0

    package var downtime: LoggedDowntime { LoggedDowntime(periods, margin: clockError) }

    /// Whether the fault needs no other explanation than `events`.
    package func isPartOfEvent(_ fault: LoggedFault) -> Bool {
        events.contains { $0.explains(fault) }
    }

    package var lacksReplicas: Bool { refusals.contains { $0.cause == .tooFewReplicas } }

    package var start: Moment {
        periods.map(\.start).min { $0.likely < $1.likely } ?? faults.first?.start ?? Moment(span.lowerBound)
    }

    /// When writes resumed; nil if they never stopped.
    package var end: Moment? {
        guard let last = periods.map(\.end).max(by: { $0.latest < $1.latest }) else { return nil }
        let earliest: Int = periods.map(\.end.earliest).reduce(last.earliest, max)
        guard downtime.hasEnded else { return Moment(earliest, .unknown) }
        return Moment(earliest, last.latest, last.basis, likely: periods.map(\.end.likely).max())
    }

    /// Adds a later part of the same event.
    mutating func add(_ other: Incident) {
        if periods.isEmpty, !other.periods.isEmpty { (cause, evidence, obstacle) = (other.cause, [], other.obstacle) }
        span = min(span.lowerBound, other.span.lowerBound)...max(span.upperBound, other.span.upperBound)
        faults += other.faults
        periods += other.periods
        states += other.states
        refusals += other.refusals
        evidence += other.evidence
        events += other.events
        unlogged += other.unlogged
    }

    /// Orders incidents from harmless to worst: by a loss of data, and then by their downtime.
    package var severity: (loss: Int, downtime: Int) {
        (losses.contains { $0.isCertain || $0.kind == .emptied } ? 1 : 0, weight)
    }

    /// Downtime that has not ended ranks as if it were this much longer, in ms.
    private static let unendedWeight: Int = 60_000

    /// An unknown detection time counts as the default node timeout.
    private var weight: Int {
        guard !periods.isEmpty else { return faults.isEmpty && events.isEmpty ? -1 : -2 }
        let wasDetected: Bool =
            !states.isEmpty || faults.contains { $0.outage.has(.failed) && $0.outage.role == .master }
        guard periods.contains(where: \.isCertain) else { return 0 }
        guard wasDetected else { return max(1, downtime.likely) }
        return downtime.likely + (start.basis == .unknown ? LoggedFault.defaultTimeout : 0)
            + (downtime.hasEnded ? 0 : Self.unendedWeight)
    }
}

/// A period in which one server had cluster_state:fail.
struct FailedState {
    let start: LogEntry
    let end: LogEntry?
    /// The end, or the server's last line.
    let until: Int
    let isMinority: Bool

    /// A master that was in the minority waits up to this long before it takes writes (CLUSTER_MAX_REJOIN_DELAY).
    static let rejoinDelay: Int = 5000

    /// A master that is demoted may have lost its slots long before.
    var stopsWrites: Bool { start.role == .master && end?.role == .master && end?.kind == .stateOk }

    static func all(in log: ServerLog) -> [FailedState] {
        log.entries.indices.filter { log.entries[$0].kind == .stateFail }.compactMap { index in
            let start: LogEntry = log.entries[index]
            let end: LogEntry? = log.entries[(index + 1)...].until(.started, .stateFail).first(.stateOk)
            let covered: ClosedRange<Int>? = log.showsNotices ? log.periods.first { $0.contains(start.time) } : nil
            let until: Int = end?.time ?? covered?.upperBound ?? start.time
            let recent: ArraySlice<LogEntry> = log.entries(from: start.time - ServerLog.stateDelay, to: start.time)
            if recent.first(.failed, .failReceived) == nil {
                // The state flickers while a server joins or changes its role.
                let hasJustJoined: Bool =
                    log.entries(from: start.time - LogWindow.joining, to: start.time).first(.ownAddress, .newID) != nil
                let wasDemoted: Bool =
                    start.role == .replica
                    && log.entries(from: start.time - LogWindow.afterDemotion, to: start.time).first(.follows) != nil
                if hasJustJoined || wasDemoted || (end != nil && until - start.time < LogWindow.stateFlicker) {
                    return nil
                }
            }
            return FailedState(start: start, end: end, until: until, isMinority: log.isMinority(start))
        }
    }
}

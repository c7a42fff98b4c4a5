package import LogLines

/// Faults that overlap in time, and their effect on the cluster.
///
/// Invariants:
/// - It does not change after it is made. Its cause is the one that `Episode.cause` decides.
/// - The input shows it: at least one of `faults`, `evidence`, `events` and `unlogged` is not empty.
/// - If its cause is `workerLost`, `events` has a lost worker.
/// - If it has a `trouble`, its cause is that trouble's, or else `newAddresses`.
/// - `losses` is sorted by rank, with at most one loss for each server.
/// - `end` is nil exactly if `periods` is empty. The periods may overlap, and `downtime` counts such time once.
package struct Incident {
    /// Why no replica took over, or not at once.
    package enum Obstacle: String { case staleReplica, lostQuorum, noVotes, replicaDown, backInTime, unknown }

    package let cause: LoggedCause
    /// The earlier failures come first. Within a failure, the faults of masters come before those of replicas.
    package let faults: [LoggedFault]
    package let periods: [DownPeriod]
    package let evidence: [LogEntry]
    package let obstacle: Obstacle?
    /// The time that its lines cover, without the return of a server that was replaced.
    package let span: ClosedRange<Int>
    /// The periods of cluster_state:fail, of servers that were not hit.
    let states: [FailedState]
    let refusals: [Refusal]
    package let events: [ClusterEvent]
    /// The restarts that only Kubernetes reports.
    package let unlogged: [PodEvent]
    /// The end of a container in a victim's pod that is not known to run the server.
    let otherContainer: PodEvent?
    /// The worst comes first.
    package let losses: [LoggedLoss]
    /// The trouble that is the whole incident, if no outage led to it.
    package let trouble: FinalState?
    /// The time by which the servers' clocks are known to differ, in ms.
    private let clockError: Int

    init(_ episode: Episode, otherContainer: PodEvent?, clockError: Int) {
        cause = episode.cause
        faults = episode.faults
        periods = episode.periods
        evidence = episode.evidence
        obstacle = episode.obstacle
        span = episode.span
        states = episode.states
        refusals = episode.refusals
        events = episode.events
        unlogged = episode.unlogged
        losses = episode.losses
        trouble = episode.trouble
        self.otherContainer = otherContainer
        self.clockError = clockError
        assert(!(faults.isEmpty && evidence.isEmpty && events.isEmpty && unlogged.isEmpty), "nothing shows it")
        assert(cause != .workerLost || episode.hasLostWorker, "no worker was lost")
        assert(trouble == nil || cause == trouble?.condition.cause || cause == .newAddresses, "not the trouble's cause")
        assert(zip(losses, losses.dropFirst()).allSatisfy { $0.rank <= $1.rank }, "the losses are not sorted")
    }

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

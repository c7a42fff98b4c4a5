import LogLines

/// Assigns wider events and consequences to the incidents that they belong to.
struct IncidentList {
    let logs: ClusterLogs
    /// In order of time.
    var incidents: [Incident]

    /// A trouble that shows this soon after an outage is its result, in ms.
    private static let aftermath: Int = 35_000

    mutating func add(_ refusals: [Refusal]) {
        guard !refusals.isEmpty else { return }
        let parts: [Incident] = refusals.map { refusal in
            Incident(
                periods: [refusal.period], cause: refusal.cause, evidence: [refusal.line],
                span: refusal.line.time...max(refusal.line.time, refusal.period.end.latest), refusals: [refusal])
        }
        incidents = (incidents + parts).joined(within: ServerLog.stateDelay)
        for index in incidents.indices where incidents[index].cause == .tooFewReplicas {
            incidents[index].cause = incidents[index].faults.first?.cause ?? .tooFewReplicas
        }
    }

    /// - Returns: whether any incident belongs to the event.
    mutating func join(_ event: ClusterEvent) -> Bool {
        let indices: [Int] = incidents.indices.filter { belongs(incidents[$0], to: event) }
        guard let first = indices.first, !event.pods.isEmpty else { return false }
        var whole: Incident = incidents[first]
        for index in indices.dropFirst() { whole.add(incidents[index]) }
        whole.events.append(event)
        if whole.events.contains(where: { $0.kind == .lostWorker }) { whole.cause = .workerLost }
        if event.kind == .restartAll, whole.states.count(where: \.isMinority) > 1,
            logs.entries.during(event.span.lowerBound, whole.span.upperBound).first(.moved) != nil
        {
            whole.cause = .newAddresses
        }
        incidents[first] = whole
        for index in indices.dropFirst().reversed() { incidents.remove(at: index) }
        return true
    }

    private func belongs(_ incident: Incident, to event: ClusterEvent) -> Bool {
        // The first line about a stopped pod may come after the next event has begun.
        let hasStop: Bool = incident.faults.compactMap(\.event).contains {
            $0.kind == .stopped && event.pods.contains($0.pod) && event.span.contains($0.time ?? .min)
        }
        if hasStop, event.kind != .lostWorker { return true }
        let end: Int = event.comeback.map { $0 + ClusterEventFinder.gracePeriod } ?? event.span.upperBound
        guard incident.span.overlaps(event.span.lowerBound...end) else { return false }
        if incident.events.isEmpty, let stop = incident.unlogged.first {
            return event.kind != .lostWorker && stop.kind == .stopped && event.pods.contains(stop.pod)
        }
        let hasVictim: Bool = incident.faults.contains { fault in
            if logs.isNamed(fault.outage.victim), !event.pods.contains(fault.name ?? "") { return false }
            guard event.kind == .lostWorker else { return fault.event?.kind ?? .stopped == .stopped }
            // A worker that loses power closes no connection.
            return fault.wasSilent || fault.outage.time > event.span.upperBound
        }
        return hasVictim || incident.faults.isEmpty || incident.states.contains(where: \.isMinority)
    }

    mutating func add(_ losses: [LoggedLoss]) {
        for loss in losses.sorted(by: { $0.rank < $1.rank }) {
            let earlier = incidents[..<incidents.count(before: loss.time + 1, by: \.span.lowerBound)]
            let own: Int? = earlier.lastIndex { incident in
                incident.faults.contains { $0.outage.victim.isSame(as: loss.server) }
                    || incident.unlogged.contains { $0.time == loss.time }
            }
            guard let index = own ?? earlier.indices.last,
                !loss.needsRunningMaster || incidents[index].cause != .workerLost,
                !incidents[index].losses.contains(where: { $0.server.isSame(as: loss.server) })
            else { continue }
            incidents[index].losses.append(loss)
        }
    }

    /// A master also drops a replica that hangs or is in a resync loop, which is an incident already.
    mutating func addDroppedReplicas() {
        for line in logs.entries[...].all(.bufferOverflow, .replicaTimedOut) {
            let isExplained: Bool = incidents.contains { incident in
                let span: ClosedRange<Int> = incident.span
                let isNear: Bool = span.overlaps(
                    line.time - 2 * LogWindow.replTimeout...line.time + LogWindow.sameEvent)
                return isNear && (line.kind == .replicaTimedOut || incident.cause == .resyncLoop)
                    || (incident.cause == .droppedReplica && line.time - span.upperBound < LogWindow.sameEvent)
            }
            guard !isExplained else { continue }
            incidents.append(Incident(.droppedReplica, shownOnlyBy: line, mayStopWrites: false))
        }
    }

    /// A master that waits for its disk or runs a slow script serves no writes, even if nobody flags it.
    mutating func addStalls() {
        let known: [ClosedRange<Int>] = incidents.map(\.span)
        for (kind, cause) in [(LogMessage.Kind.slowDisk, LoggedCause.slowDisk), (.slowScript, .slowScript)] {
            let lines: [LogEntry] = logs.entries[...].all(kind).filter { line in
                !known.contains { $0.overlaps(line.time - Self.aftermath...line.time + Self.aftermath) }
            }
            let parts: [Incident] = lines.map { Incident(cause, shownOnlyBy: $0, mayStopWrites: false) }
            for var stall in parts.joined(within: Self.aftermath) {
                stall.periods = stall.evidence.filter { $0.role == .master }.map(DownPeriod.init(around:))
                incidents.append(stall)
            }
        }
    }

    /// The logs may have only the beginning or the end of a failure.
    mutating func addUnseenFailure() {
        guard incidents.isEmpty,
            let line = logs.entries[...].last(.suspected, .cleared, .clearedMaster, .clearedReplica)
        else { return }
        incidents.append(Incident(.unknown, shownOnlyBy: line, mayStopWrites: line.kind != .clearedReplica))
    }

    /// A trouble is an incident by itself, unless an outage has led to it.
    mutating func add(_ states: [FinalState]) {
        for state in states {
            guard let line = state.evidence, let cause = state.condition.cause else { continue }
            // An outage does not end with the logs that show it.
            func isOfAbsentMaster(_ fault: LoggedFault) -> Bool {
                fault.outage.replicas.contains(line.server) && fault.end.basis == .unknown
            }
            let related: Int? = incidents.lastIndex { incident in
                incident.cause == cause || incident.span.upperBound + Self.aftermath >= state.since ?? line.time
                    || incident.faults.contains { $0.outage.victim.server == state.server }
                    || (state.condition == .masterUnreachable && incident.faults.contains(where: isOfAbsentMaster))
            }
            guard let related else {
                var own = Incident(cause: cause, evidence: [line], span: line.time...line.time, trouble: state)
                // Any server but a replica may have slots that nobody serves. So may a replica's master that is missed.
                if state.role != .replica || state.condition == .notJoined || state.mayFailOver {
                    let time = Moment(line.time, .unknown)
                    own.periods = [DownPeriod(start: time, end: time, isCertain: false)]
                }
                incidents.append(own)
                continue
            }
            if cause == .newAddresses { incidents[related].cause = cause }
            // The logs show nothing but the failed starts.
            if cause == .cannotStart, incidents[related].faults.map(\.start.basis) == [.unknown] {
                (incidents[related].cause, incidents[related].trouble) = (cause, state)
            }
        }
    }
}

extension Incident {
    /// An incident of an unknown length.
    fileprivate init(_ cause: LoggedCause, shownOnlyBy line: LogEntry, mayStopWrites: Bool) {
        let periods: [DownPeriod] = mayStopWrites ? [DownPeriod(around: line)] : []
        self.init(periods: periods, cause: cause, evidence: [line], span: line.time...line.time)
    }
}

extension DownPeriod {
    /// Writes may have stopped for any time around this line.
    fileprivate init(around line: LogEntry) {
        self.init(start: Moment(line.time, .unknown), end: Moment(line.time, .inferred), isCertain: false)
    }
}

extension FinalState.Condition {
    fileprivate var cause: LoggedCause? {
        switch self {
        case .cannotStart: .cannotStart
        case .neverFormed, .lostID: .notJoined
        case .oldAddresses: .newAddresses
        case .failedSaves: .failedSaves
        case .authFails, .masterUnreachable, .syncFails: .replicationFails
        case .tooFewReplicas: .tooFewReplicas
        case .resyncLoop: .resyncLoop
        case .notJoined, .standalone, .stopped, .unreachable, .clusterDown, .noMaster: .unknown
        case .starting, .syncing, .removed, .unknown, .well: nil
        }
    }
}

extension [Incident] {
    /// Joins those that are at most `gap` ms apart.
    func joined(within gap: Int) -> [Incident] {
        var groups: [Incident] = []
        for part in sorted(by: { $0.span.lowerBound < $1.span.lowerBound }) {
            if let span = groups.last?.span, part.span.lowerBound <= span.upperBound + gap {
                groups[groups.count - 1].add(part)
            } else {
                groups.append(part)
            }
        }
        return groups
    }
}

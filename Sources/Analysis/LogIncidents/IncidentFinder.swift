import LogLines

/// Finds the incidents in a cluster's logs. A missing line is never evidence that something did not happen.
package struct IncidentFinder {
    /// In order of time.
    package private(set) var incidents: [Incident] = []
    /// The troubles come first.
    package let finalStates: [FinalState]
    /// The node timeouts that fit the logged times from a fault to FAIL, in ms.
    package let reckonedTimeout: ClosedRange<Int>?
    /// The node timeouts that date a fault without a logged beginning.
    package let timeout: ClosedRange<Int>?
    private let logs: ClusterLogs
    private let masters: Int
    private let faults: [LoggedFault]

    package init(_ logs: ClusterLogs, events: [PodEvent] = [], settings: ClusterSettings = ClusterSettings()) {
        self.logs = logs
        masters = settings.masters
        let containers = ContainerEvents(logs.own(events), in: logs, servers: settings.containers)
        let events: [PodEvent] = containers.ofServers
        let outages: [Outage] = OutageMatcher.outages(in: logs)
        let detections: [Int] = Self.detectionTimes(of: outages, in: logs, events: events)
        reckonedTimeout = detections.first.map {
            ($0 - LogWindow.detectionMargin) / 2...detections[(detections.count - 1) / 2] + LogWindow.clusterCron
        }
        var timeout: ClosedRange<Int>? = reckonedTimeout
        if let stated = settings.nodeTimeout, timeout?.contains(stated) != false { timeout = stated...stated }
        self.timeout = timeout
        let isolation = Isolation(logs: logs, timeout: timeout?.upperBound, masters: masters)
        faults = (outages + isolation.outages(besides: outages)).sorted { $0.time < $1.time }.map {
            LoggedFault($0, in: logs, timeout: timeout, events: events)
        }
        let wider: [ClusterEvent] = ClusterEventFinder(logs, events: events, serverCount: settings.serverCount).found
        finalStates = FinalStates(logs, settings).all(after: wider)
        var list = IncidentList(logs: logs, incidents: groups.map(explained))
        list.add(Refusal.all(in: logs, settings, faults: faults))
        list.incidents += UnloggedStops(logs: logs, faults: faults).incidents(in: events)
        list.incidents.sort { $0.span.lowerBound < $1.span.lowerBound }
        let unlogged: [PodEvent] = list.incidents.flatMap(\.unlogged)
        let unseen: [ClusterEvent] = wider.filter { !list.join($0) && $0.kind != .lostWorker && $0.evidence != nil }
        list.add(LossFinder(logs: logs, faults: faults, settings: settings).all(unlogged: unlogged))
        list.incidents += resyncLoops
        list.add(finalStates)
        list.addDroppedReplicas()
        list.addStalls()
        list.incidents += unseen.map { Incident(span: $0.span, events: [$0]) }
        list.addUnseenFailure()
        incidents = list.incidents.sorted { $0.start.likely < $1.start.likely }
        for index in incidents.indices {
            incidents[index].clockError = logs.impossibleOrder?.difference ?? 0
            incidents[index].otherContainer = containers.otherEnd(during: incidents[index])
        }
    }

    /// The times from an exit to its FAIL, in ascending order.
    private static func detectionTimes(of outages: [Outage], in logs: ClusterLogs, events: [PodEvent]) -> [Int] {
        outages.enumerated().compactMap { index, outage in
            guard outage.has(.refused, .exit), let exit = outage.earliest(.exit, .linkLost),
                let failed = outage[.failed],
                failed.time > exit.time + LogWindow.shortestDetection
            else { return nil }
            // A server that saves for long is missed before it exits.
            if exit.time - LoggedFault(outage, in: logs, timeout: nil, events: events).start.earliest
                > LogWindow.promptExit
            {
                return nil
            }
            // A lost quorum, or another outage at the same time, can delay the FAIL.
            if logs.entries.during(exit.time, failed.time - ServerLog.stateDelay).first(.stateFail) != nil {
                return nil
            }
            if logs.entries.during(exit.time - LogTime.day, exit.time).last(.stateOk, .stateFail)?.kind == .stateFail {
                return nil
            }
            let neighbours: ArraySlice<Outage> = outages[max(0, index - 1)...].prefix(3)
            let overlapping: Int = neighbours.count {
                $0.time < failed.time && $0.comeback?.time ?? $0.time >= outage.time
            }
            return overlapping > 1 ? nil : failed.time - exit.time
        }.sorted()
    }

    /// The index of the incident that has left the worst trouble; nil if no server is in trouble.
    package var lastingIncident: Int? {
        guard let state = finalStates.first, state.condition.isTrouble else { return nil }
        return incidents.lastIndex { $0.trouble?.name == state.name }
            ?? incidents.lastIndex { $0.periods.contains { $0.isCertain && $0.end.basis == .unknown } }
            ?? incidents.lastIndex { !$0.periods.isEmpty && IncidentText($0, in: logs).victims.contains(state.name) }
    }

    private var groups: [Incident] {
        var parts: [Incident] = faults.map { fault in
            let first: Int = min(fault.start.latest, fault.outage.time)
            let failed: Int? = fault.end.basis == .observed ? nil : fault.outage[.failed]?.time
            let last: Int = fault.outage.role == .master ? max(fault.end.earliest, failed ?? .min) : fault.outage.time
            return Incident(faults: [fault], span: first...max(first, last))
        }
        let byServer: [Int?: [LoggedFault]] = Dictionary(
            grouping: faults.filter { $0.cause == .cut }, by: \.outage.victim.server)
        for state in logs.servers.flatMap(FailedState.all) {
            let isReplaced: Bool = byServer[state.start.server, default: []].contains {
                $0.evidence.first?.time == state.start.time && !state.stopsWrites
            }
            if isReplaced { continue }
            // A log that was cut short says nothing about the time after another server's recovery.
            let recovery: LogEntry? = logs.entries.during(state.start.time, state.until).first(.stateOk)
            let last: Int = state.stopsWrites ? state.until : recovery?.time ?? state.until
            parts.append(Incident(span: state.start.time...last, states: [state]))
        }
        return parts.joined(within: ServerLog.stateDelay)
    }

    private func explained(_ group: Incident) -> Incident {
        var incident: Incident = group
        let ofMasters: [LoggedFault] = group.faults.filter { $0.outage.role == .master }.identifiedFirst
        incident.faults = ofMasters + group.faults.filter { $0.outage.role != .master }.identifiedFirst
        // If the cluster recovers without a server of unknown role, that server added no downtime.
        let hasRecovered: Bool = !ofMasters.isEmpty && group.states.contains { $0.end != nil }
        incident.periods = (hasRecovered ? ofMasters : incident.faults).compactMap(\.period)
        incident.periods += ofMasters.compactMap { delayedDetection(of: $0, among: ofMasters) }
        incident.cause = incident.faults.first?.cause ?? .unknown
        incident.evidence = incident.faults.first?.evidence ?? group.states.prefix(1).map(\.start)
        if let cut = sharedCut(in: incident) {
            incident.cause = .cut
            incident.evidence = [cut.evidence.first, incident.evidence.first].compactMap(\.self)
        }
        // FAIL needs a majority, so one that follows soon shows that only this server's side lacked it.
        let minority: [FailedState] = group.states.filter { state in
            let rejoined: Int = max(state.until - FailedState.rejoinDelay, state.start.time + ServerLog.stateDelay)
            let nearby = logs.entries.during(
                state.start.time - LoggedFault.defaultTimeout,
                min(rejoined, state.start.time + LoggedFault.defaultTimeout))
            let hasMajority: Bool = nearby.all(.failed, .vote, .electionWon).contains { entry in
                !group.states.contains { $0.isMinority && $0.start.server == entry.server }
            }
            return state.isMinority && !hasMajority
        }
        if let first = minority.first {
            if showsLostQuorum(minority.map(\.start), ofMasters.map(\.outage.victim)) {
                (incident.cause, incident.obstacle) = (.lostQuorum, .lostQuorum)
            } else if ofMasters.isEmpty {
                // One server's view does not explain the fault of another.
                let isOwn: Bool = minority.contains { $0.start.server == group.faults.first?.outage.victim.server }
                if isOwn || group.faults.isEmpty { incident.cause = .minority }
            } else if ofMasters[0].endsProcess {
                incident.obstacle = .lostQuorum
            }
            incident.evidence = ofMasters.prefix(3).compactMap(\.evidence.first) + [first.start]
        }
        addStates(to: &incident, minority: minority)
        // A recovery does not end a failure that began after it.
        if let last = group.states.last, last.end == nil, group.states.contains(where: { $0.end != nil }),
            logs.entries.during(last.start.time, .max - 1).first(.stateOk) == nil
        {
            incident.periods.append(
                DownPeriod(start: Moment(last.start.time), end: Moment(last.until, .unknown), isCertain: false))
        }
        if group.states.isEmpty { incident.periods += ofMasters.compactMap(unseenRejoin) }
        if incident.obstacle == nil { addObstacle(to: &incident) }
        return incident
    }

    /// The fault of another server that was cut off just as the first went silent for no known reason.
    private func sharedCut(in incident: Incident) -> LoggedFault? {
        guard let first = incident.faults.first, [.unknown, .hangOrCut].contains(first.cause),
            let failed = first.outage[.failed], let timeout
        else { return nil }
        return incident.faults.first { other in
            guard other.cause == .cut, let line = other.outage[.failed] else { return false }
            return abs(line.time - failed.time) <= timeout.upperBound / 2 + ServerLog.stateDelay
        }
    }

    /// The servers of one worker that is cut off also miss the quorum together. So it takes half of the masters, or a
    /// master and three more servers.
    private func showsLostQuorum(_ lines: [LogEntry], _ victims: [Identity]) -> Bool {
        let witnesses: Set<Int> = Set(lines.filter { $0.role == .master }.map(\.server))
        let others: Int = witnesses.count { server in !victims.contains { $0.mayBe(logs.identity(ofServer: server)) } }
        let count: Int = max(masters, logs.servers.count { $0.role(before: lines[0].time) == .master })
        let servers: Int = Set(lines.map(\.server)).count
        return 2 * (victims.count + (servers > 1 ? others : 0)) >= max(3, count) || (!witnesses.isEmpty && servers > 3)
    }

    /// FAIL needs a majority of the masters. If that was missing until shortly before, the fault may be older.
    private func delayedDetection(of fault: LoggedFault, among others: [LoggedFault]) -> DownPeriod? {
        guard fault.start.basis == .fromTimeout, let failed = fault.outage[.failed], let timeout else { return nil }
        let absent: [LoggedFault] = others.filter {
            $0.outage.time != fault.outage.time && !$0.outage.has(.promotion)
                && (fault.start.earliest...failed.time).contains($0.outage.comeback?.time ?? .min)
        }
        guard 2 * (absent.count + 1) >= max(3, masters), let first = absent.map(\.start.earliest).min() else {
            return nil
        }
        var start: Moment = fault.start
        start.earliest = min(start.earliest, Moment(detectedAt: first, timeout: timeout).earliest)
        return DownPeriod(start: start, end: fault.end, isCertain: false)
    }

    /// If no other log shows the end of a master's long absence, the others may have lost the quorum and resumed later.
    private func unseenRejoin(after fault: LoggedFault) -> DownPeriod? {
        guard let restart = fault.outage[.restart], let serves = fault.outage[.serves], let timeout,
            !fault.outage.has(.promotion, .reconnected), restart.time - fault.start.earliest > timeout.lowerBound
        else { return nil }
        let isWitnessed: Bool = logs.servers.indices.contains {
            $0 != restart.server && logs.servers[$0].covers(fault.start.latest, restart.time)
        }
        let end = Moment(serves.time + FailedState.rejoinDelay, .inferred)
        return isWitnessed ? nil : DownPeriod(start: Moment(serves.time), end: end, isCertain: false)
    }

    /// Adds the time in which the other masters refused writes.
    private func addStates(to incident: inout Incident, minority: [FailedState]) {
        guard let first = incident.states.first else { return }
        let outages: [Outage] = incident.faults.map(\.outage).filter { $0.role == .master }
        let stopped: [FailedState] = incident.states.filter(\.stopsWrites)
        incident.periods += stopped.map { DownPeriod(start: Moment($0.start.time), end: Moment($0.until)) }
        if !outages.isEmpty, minority.isEmpty, outages.allSatisfy({ $0.has(.promotion, .recovers) }) { return }

        var period = DownPeriod(start: Moment(first.start.time), end: Moment(incident.span.upperBound, .unknown))
        if outages.allSatisfy({ $0.time > first.start.time + ServerLog.stateDelay }) {
            period.start = Moment(detectedAt: first.start.time, timeout: timeout)
            // Replicas that lose the quorum before any master may have been cut off by themselves.
            if let master = stopped.first?.start, let timeout,
                master.time - first.start.time > timeout.upperBound / 2 + ServerLog.stateDelay
            {
                let latest: Int = Moment(detectedAt: master.time, timeout: timeout).latest
                period.start = Moment(period.start.earliest, latest, .fromTimeout)
            }
            // The masters that are missed later have been gone since then at the earliest.
            for index in incident.periods.indices where incident.periods[index].start.basis == .unknown {
                incident.periods[index].start.basis = .inferred
            }
        }
        period.isCertain = !outages.isEmpty || !stopped.isEmpty || incident.cause == .lostQuorum
        if let last = incident.states.compactMap(\.end?.time).max() {
            // Each master recovers by itself, so those without a log may have been later.
            let seen: Int = Set(stopped.map(\.start.server)).count + outages.count { $0.has(.serves, .promotion) }
            let spread: Int =
                minority.isEmpty
                ? (timeout?.upperBound ?? LoggedFault.defaultTimeout) / 2 + LogWindow.detectionMargin
                : FailedState.rejoinDelay + LogWindow.messageDelay
            let known: Int? = stopped.map(\.until).max()
            period.end = Moment(known ?? last - spread, last + spread, .inferred, likely: known ?? last)
            if let known, seen >= masters { period.end = Moment(known) }
            // The state can be ok although nobody serves the slots of a master that has a new ID, or is still away.
            let hasOrphans: Bool = outages.contains {
                !$0.has(.promotion) && ($0.has(.newID) || ($0.has(.failed) && $0.comeback == nil && !$0.has(.recovers)))
            }
            for index in incident.periods.indices where incident.periods[index].end.basis == .unknown && !hasOrphans {
                incident.periods[index].end = period.end
            }
        }
        incident.periods.append(period)
        // A quorum that is lost within a node timeout of the first known fault shows an earlier fault.
        guard let line = minority.first(where: \.stopsWrites)?.start else { return }
        var onset = Moment(detectedAt: line.time, timeout: timeout)
        if onset.latest + ServerLog.stateDelay >= incident.start.earliest {
            // If the known faults leave a majority, an unknown one may still have come first.
            guard 2 * outages.count < masters, onset.basis == .fromTimeout else { return }
            onset = Moment(onset.earliest, max(onset.latest, incident.start.latest), .fromTimeout, likely: .max)
        }
        incident.periods.append(DownPeriod(start: onset, end: Moment(line.time), isCertain: false))
    }

    private func addObstacle(to incident: inout Incident) {
        let masters: [LoggedFault] = incident.faults.filter { $0.outage.role == .master && $0.cause != .manualFailover }
        if let line = masters.compactMap({ $0.outage[.tooStale] ?? $0.outage[.expired] }).first {
            incident.obstacle = line.kind == .tooStale ? .staleReplica : .noVotes
            incident.evidence.append(line)
            return
        }
        guard let outage = masters.map(\.outage).first(where: { !$0.has(.promotion, .recovers, .demotion, .rejoins) })
        else { return }
        func isLostReplica(_ fault: LoggedFault) -> Bool {
            guard let lost = fault.outage[.replicaLost], lost.server == outage.victim.server else { return false }
            return lost.time <= outage.time && fault.outage.comeback?.time ?? .max > outage.time
        }
        if outage.has(.failed), !outage.has(.election), let line = faults.last(where: isLostReplica)?.outage[.failed] {
            incident.obstacle = .replicaDown
            incident.evidence.append(line)
        } else if !outage.has(.failed), outage.has(.linkLost), outage.has(.reconnected), incident.states.isEmpty {
            incident.obstacle = .backInTime
        } else {
            incident.obstacle = .unknown
        }
    }

    /// Three or more full resyncs, or overflows of a replica's buffer, without a restart or a failover between them.
    private var resyncLoops: [Incident] {
        var loops: [Incident] = []
        for log in logs.servers {
            var series: [[LogEntry]] = [[]]
            var deadline: Int = .max
            for entry in log.entries[...].all(
                .fullResync, .bufferOverflow, .synchronised, .refused, .started, .follows, .moved)
            {
                switch entry.kind {
                case .synchronised: deadline = min(deadline, entry.time + LogWindow.stableSync)
                case .fullResync, .bufferOverflow:
                    if entry.time > deadline { series.append([]) }
                    // A master drops all its replicas at the same moment.
                    if series[series.count - 1].last?.time ?? .min < entry.time - LogWindow.sameAction {
                        series[series.count - 1].append(entry)
                    }
                    deadline = entry.time + LogWindow.longestResync
                default: deadline = .min
                }
            }
            for lines in series where lines.count >= 3 {
                loops.append(
                    Incident(cause: .resyncLoop, evidence: lines, span: lines[0].time...lines[lines.count - 1].time))
            }
        }
        return loops.joined(within: 0)
    }
}

extension [LoggedFault] {
    /// The first fault explains its incident, so failures whose cause the logs show come before the others.
    fileprivate var identifiedFirst: [LoggedFault] {
        let open: [LoggedCause] = [.unknown, .hangOrCut, .processEnded, .manualFailover]
        return filter { !open.contains($0.cause) } + filter { open.contains($0.cause) }
    }
}

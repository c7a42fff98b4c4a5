import LogLines

/// Finds the partial views of outages: in a server's own log, in its replicas' logs, and in those of other servers.
struct Sightings {
    let logs: ClusterLogs

    /// In order of time.
    var all: [Outage] {
        let ofServers: [Outage] = logs.servers.flatMap { lifeCycle(of: $0) + lostLinks(of: $0) + elections(of: $0) }
        return (ofServers + failures + votes + moves).sorted { $0.time < $1.time }
    }

    // MARK: The server's own log

    private func lifeCycle(of log: ServerLog) -> [Outage] {
        var found: [Outage] = []
        // The restarts of a crash loop are one outage, and those before a cluster's creation are none.
        var isMember: Bool = true
        for (index, entry) in log.entries.enumerated() {
            if entry.kind == .stateOk { isMember = true }
            guard isMember else { continue }
            let later: ArraySlice<LogEntry> = log.entries[(index + 1)...]
            let myself: Identity = logs.identity(ofServer: entry.server)
            switch entry.kind {
            case .crash where log.isStarting(at: index) || log.entries[..<index].last?.kind == .crash: continue
            case .shutdown, .crash:
                let ending: LogEntry? = later.first(.exit, .shutdownFailed, .started)
                if ending?.kind == .shutdownFailed { continue }
                var outage = Outage(myself, entry.role, entry.kind == .crash ? .crash : .shutdown, entry)
                if ending?.kind == .exit { outage[.exit] = ending }
                found.append(outage)
            case _ where entry.kind.endsStart && log.isStarting(at: index), .newID, .loadedID:
                isMember = false
                if let restart = restart(entry, in: log, later: later) { found.append(restart) }
            case .follows where entry.role == .master:
                var outage = Outage(myself, .master, .demotion, entry)
                outage.successor = logs.identity(ofNode: entry.message.node)
                found.append(outage)
            case .manualRequested:
                var outage = Outage(myself, .master, .command, entry)
                outage.successor = logs.identity(ofNode: entry.message.node)
                outage[.commandFailed] = later.until(.follows, .started).first(.manualTimedOut)
                found.append(outage)
            default: break
            }
        }
        return found
    }

    private func restart(_ entry: LogEntry, in log: ServerLog, later: ArraySlice<LogEntry>) -> Outage? {
        let start: LogEntry =
            log.entries(from: entry.time - LogWindow.startToID, to: entry.time).last(.started) ?? entry
        let role: LogLine.Role? = log.role(before: start.time)
        if entry.kind == .newID, role == nil { return nil }
        var outage = Outage(logs.identity(ofServer: entry.server), role, .restart, start)
        if entry.kind == .newID {
            outage[.newID] = entry
            return outage
        }
        guard var next = later.until(.newID).first(.stateOk, .follows, .connecting) else {
            outage[.failedStart] = entry.kind.endsStart ? entry : later.first(where: \.kind.endsStart)
            return outage
        }
        outage.role = role ?? next.role
        // A master that starts while it is cut off does not know that it was replaced.
        let contact: LogEntry? = later.prefix { $0.time < entry.time + LogWindow.firstContact }.first(
            .follows, .resumeRefused, .replicaResumed, .replicaCopied, .manualRequested, .failed, .vote, .started)
        if let contact, contact.kind == .follows, contact.role == .master, next.role == .master { next = contact }
        switch (next.kind, next.role) {
        case (.stateOk, .master): outage[.serves] = next
        case (.follows, .master):
            outage[.demotion] = next
            outage.successor = logs.identity(ofNode: next.message.node)
        default: outage[.rejoins] = next
        }
        return outage
    }

    // MARK: A replica's log

    private func lostLinks(of log: ServerLog) -> [Outage] {
        var found: [Outage] = []
        var next: Int = 0
        for (index, entry) in log.entries.enumerated() where index >= next && entry.role == .replica {
            guard entry.kind == .masterLost || entry.kind == .refused else { continue }
            let recent: ArraySlice<LogEntry> = log.entries(from: entry.time - LogWindow.sameAction, to: entry.time)
            if entry.kind == .masterLost, recent.last(.follows, .shutdown, .moved) != nil { continue }
            var gap = log.entries[index...].until(.masterReplied, .electionWon, .takenOver, .follows, .started)
            // Without notices, only a pause in the errors shows that the link was back.
            if !log.showsNotices, let pause = gap.all(.refused).dropFirst().first(where: { !$0.continuesSeries }) {
                gap = gap.prefix { $0.time < pause.time }
            }
            let ending: LogEntry? = log.entries[gap.endIndex...].first
            next = gap.endIndex
            let dialled: LogEntry? =
                entry.kind == .refused ? log.entries[..<index].last(.connecting) : gap.first(.connecting)
            let master: Identity = logs.identity(at: dialled?.message.value, entry.time)
            let role: LogLine.Role? = ending == nil ? self.role(of: master, missedDuring: gap, in: log) : .master
            var outage = Outage(master, role, entry.kind == .refused ? .refused : .linkLost, entry)
            outage.replicas = [entry.server]
            outage[.refused] = gap.first(.refused)
            outage[.lastRefused] = gap.last(.refused)
            outage[.linkStillOpen] = recent.last(.masterTimeout)
            let newAddress: String? = gap.last(.connecting)?.message.value
            outage[.moved] = gap.all(.moved).first { $0.message.value == newAddress }
            outage.victim.add(logs.identity(ofNode: outage[.moved]?.message.node))
            if entry.kind == .refused {
                let contact: LogEntry? = log.entries[..<index].last(.masterReplied, .started, .follows, .migrates)
                // A replica that has had no contact may dial an address that its master left long ago.
                let isConfirmed: Bool =
                    gap.first(.failed, .failReceived) != nil
                    || (contact == nil && (ending != nil || gap.first(.stateFail) != nil))
                if contact?.kind != .masterReplied, !isConfirmed, log.showsNotices { continue }
                if contact?.kind == .masterReplied { outage[.lastContact] = contact }
            }
            if ending?.kind == .masterReplied { outage[.reconnected] = ending }
            let isBrief: Bool = ending.map { $0.time - entry.time < LogWindow.immediate } ?? false
            if outage.has(.refused, .moved) || !isBrief { found.append(outage) }
        }
        return found
    }

    /// After a failover, a replica may still follow its former master, which is then a replica too. The loss of a real
    /// master leads to an election or to cluster_state:fail.
    private func role(of source: Identity, missedDuring gap: ArraySlice<LogEntry>, in log: ServerLog) -> LogLine.Role? {
        guard let start = gap.first?.time, let end = gap.last?.time,
            gap.first(.stateFail, .electionScheduled, .electionStarted, .tooStale) == nil,
            log.entries(from: .min, to: start).last(.stateOk, .stateFail)?.kind != .stateFail
        else { return .master }
        let wasDetected: Bool =
            gap.first(.failed, .failReceived)?.time ?? end < end - LogWindow.electionStart
            || end - start > 2 * LoggedFault.defaultTimeout + LogWindow.electionStart
        guard wasDetected else { return .master }
        return source.server.flatMap { logs.servers[$0].role(before: start) }
    }

    private func elections(of log: ServerLog) -> [Outage] {
        var found: [Outage] = []
        var next: Int = 0
        for (index, entry) in log.entries.enumerated() where index >= next {
            let isCommand: Bool = [.manualAccepted, .forced, .takenOver].contains(entry.kind)
            guard isCommand || [.electionScheduled, .electionStarted, .electionWon, .tooStale].contains(entry.kind)
            else { continue }
            let attempt = log.entries[index...].until(
                .electionWon, .takenOver, .follows, .started, .manualTimedOut, .clearedMaster)
            let ending: LogEntry? = log.entries[attempt.endIndex...].first
            next = attempt.endIndex + 1
            // A server that wakes up may still have an old FAIL flag for its new master.
            let reason: LogEntry? = log.entries[..<index].last(.follows, .failed, .failReceived)
            if !isCommand, ending?.kind == .clearedMaster, reason?.kind == .follows { continue }
            let master: Identity = logs.identity(at: log.entries[..<index].last(.connecting)?.message.value, entry.time)
            var outage = Outage(master, .master, isCommand ? .command : .election, entry)
            outage.replicas = [entry.server]
            outage[.tooStale] = attempt.first(.tooStale)
            outage[.expired] = attempt.first(.electionExpired)
            outage[.command] = log.entries[index...].prefix(attempt.count + 1).first(
                .manualAccepted, .forced, .takenOver)
            if ending?.kind == .manualTimedOut {
                // The master's log shows whether it got the request, and paused its clients.
                if isCommand, master.server != nil || entry.kind == .forced { continue }
                outage[.commandFailed] = ending
            }
            if let ending, ending.kind == .electionWon || ending.kind == .takenOver {
                outage[.promotion] = ending
                outage.successor = logs.identity(ofServer: entry.server)
                // The winner closes its link to the old master, if that was still open.
                outage[.linkStillOpen] = log.entries(from: ending.time, to: ending.time + LogWindow.sameAction).first(
                    .masterLost)
            }
            found.append(outage)
        }
        return found
    }

    // MARK: Any log

    private var failures: [Outage] {
        var found: [Outage] = []
        var latest: [String?: (index: Int, observers: Set<Int>)] = [:]
        for entry in logs.entries[...].all(.failed, .failReceived, .cleared, .clearedMaster, .clearedReplica) {
            let node: String? = entry.message.node
            guard entry.kind == .failed || entry.kind == .failReceived else {
                if let index = latest[node]?.index, !found[index].has(.cleared) { found[index][.cleared] = entry }
                continue
            }
            if let (index, observers) = latest[node] {
                let isOver: Bool = found[index][.cleared].map { entry.time > $0.time + LogWindow.sameEvent } ?? false
                let isRepeated: Bool =
                    observers.contains(entry.server) && entry.time > found[index].time + LogWindow.sameEvent
                if isOver, isLate(entry, after: observers) { continue }
                if isOver || isRepeated { latest[node] = nil }
            }
            if latest[node] == nil {
                latest[node] = (found.count, [])
                found.append(Outage(logs.identity(ofNode: node), nil, .failed, entry))
            }
            latest[node]?.observers.insert(entry.server)
            if let index = latest[node]?.index { addEffect(of: entry, to: &found[index]) }
        }
        return found.map(completed)
    }

    /// A server that wakes up reads old FAIL messages. A new one would reach the earlier observers too.
    /// One that has just loaded its data also flags the peers that it could not hear meanwhile.
    private func isLate(_ failure: LogEntry, after observers: Set<Int>) -> Bool {
        let (start, end): (Int, Int) = (failure.time - LogWindow.sameEvent, failure.time + LogWindow.sameEvent)
        let reports: [LogEntry] = logs.entries.during(start, end).all(.failed, .failReceived)
        let wasLoading: Bool = logs.servers[failure.server].entries(from: start, to: failure.time).first(.ready) != nil
        return observers.contains { logs.servers[$0].covers(start, failure.time) }
            && !reports.contains {
                $0.message.node == failure.message.node
                    && (($0.kind == .failed && !wasLoading) || observers.contains($0.server))
            }
    }

    /// Only the failure of a master changes the cluster's state.
    private func addEffect(of failure: LogEntry, to outage: inout Outage) {
        let later = logs.servers[failure.server].entries(after: failure)
        let together = logs.servers[failure.server].entries(from: failure.time - 2, to: failure.time + 2)
        guard let next = later.first(.stateFail, .failed, .failReceived), next.kind == .stateFail,
            next.time - failure.time < ServerLog.stateDelay
        else { return }
        outage.role = .master
        // If two servers fail at once, either may be the master.
        if Set(together.all(.failed, .failReceived).map(\.message.node)).count > 1, outage.victim.server == nil {
            outage.victim = Identity()
        }
        if outage[.recovers] == nil { outage[.recovers] = later.until(.clearedMaster, .started).first(.stateOk) }
    }

    private func completed(_ failure: Outage) -> Outage {
        var outage: Outage = failure
        let before: ArraySlice<LogEntry> = logs.entries.during(outage.time - LogWindow.recentHistory, outage.time)
        if outage[.cleared]?.kind == .clearedMaster { outage.role = .master }
        if let server = outage.victim.server, let role = logs.servers[server].role(before: outage.time) {
            outage.role =
                outage.role == .master && logs.servers[server].lastTime < outage.time - LogWindow.recentHistory
                ? .master : role
        }
        let after: ArraySlice<LogEntry> = logs.entries.during(outage.time, outage.time + LogWindow.failureEffect)
        let isCalm: Bool = after.first(.vote, .electionScheduled, .stateFail) == nil
        guard outage.role != .master else { return outage }
        outage[.recovers] = nil
        outage[.replicaLost] = before.all(.replicaLost).last { entry in
            let replica: Identity = logs.identity(at: entry.message.value, outage.time)
            let isLikely: Bool = isCalm && replica.mayBe(outage.victim) && after.contains { $0.server == entry.server }
            return entry.role == .master && (replica.isSame(as: outage.victim) || isLikely)
                && !wasSuperseded(entry, for: outage)
        }
        let isConfirmed: Bool = outage[.cleared]?.kind == .clearedReplica && after.contains { $0.role == .master }
        if outage.has(.replicaLost) || (isCalm && isConfirmed) { outage.role = .replica }
        return outage
    }

    /// A master also loses a replica that takes over, or that connects again. That says nothing about a later failure.
    private func wasSuperseded(_ loss: LogEntry, for failure: Outage) -> Bool {
        let start: Int = loss.time - ServerLog.stateDelay
        let own: ArraySlice<LogEntry>? = failure.victim.server.map {
            logs.servers[$0].entries(from: start, to: failure.time).until(.started)
        }
        return own?.first(.electionWon, .takenOver) != nil || own?.last(.synchronised)?.time ?? .min > loss.time
            || logs.servers[loss.server].entries(from: start, to: loss.time + LogWindow.sameEvent).first(.follows)
                != nil
    }

    /// The elections that the candidate's own log does not show.
    private var votes: [Outage] {
        var known: Set<[String?]> = []
        return logs.entries[...].all(.vote).compactMap { vote in
            guard known.insert([vote.message.node, vote.message.value]).inserted else { return nil }
            let candidate: Identity = logs.identity(ofNode: vote.message.node)
            let nearby: ArraySlice<LogEntry> = logs.entries.during(
                vote.time - LogWindow.election, vote.time + LogWindow.election)
            if nearby.all(.electionWon).contains(where: { logs.identity(ofServer: $0.server).mayBe(candidate) }) {
                return nil
            }
            // The candidate's own log would show a win.
            if let own = candidate.server.map({ logs.servers[$0] }),
                own.covers(vote.time - LogWindow.messageDelay, vote.time + LogWindow.messageDelay)
            {
                return nil
            }
            var outage = Outage(Identity(), .master, .election, vote)
            outage.replicas = Set([candidate.server].compactMap(\.self))
            let hasRival: Bool = nearby.all(.vote).contains {
                $0.message.value == vote.message.value && $0.message.node != vote.message.node
            }
            outage[.promotion] = nearby.first { entry in
                if entry.kind == .follows { return entry.message.node == vote.message.node }
                return entry.kind == .stateOk && entry.time >= vote.time && !hasRival
            }
            if outage.has(.promotion) { outage.successor = candidate }
            let demotion = nearby.all(.follows).first { $0.role == .master && $0.message.node == vote.message.node }
            if let demotion { outage.victim = logs.identity(ofServer: demotion.server) }
            return outage
        }
    }

    private var moves: [Outage] {
        var addresses: [String?: String] = [:]
        return logs.entries[...].all(.moved).compactMap { entry in
            let address: String = entry.message.value ?? ""
            guard addresses.updateValue(address, forKey: entry.message.node) != address else { return nil }
            // A server that starts learns of the moves that it has missed.
            let recent = logs.servers[entry.server].entries(from: entry.time - LogWindow.sameEvent, to: entry.time)
            guard recent.first(.ready, .ownAddress, .addressUnknown) == nil else { return nil }
            // The server's own log dates its restart better than a peer that learns of it late.
            let mover: Identity = logs.identity(ofNode: entry.message.node)
            let own: ServerLog? = mover.server.map { logs.servers[$0] }
            if let start = own?.entries(from: entry.time - LogWindow.recentHistory, to: entry.time).last(
                .loadedID, .newID),
                start.time < entry.time - LogWindow.joining
            {
                return nil
            }
            return Outage(mover, nil, .moved, entry)
        }
    }
}

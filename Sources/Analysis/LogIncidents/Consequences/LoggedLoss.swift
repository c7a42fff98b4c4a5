package import LogLines

/// Keys or acknowledged writes that a shard no longer has.
package struct LoggedLoss {
    /// The worst comes first.
    package enum Kind: String, CaseIterable {
        case emptied, rolledBack
        /// A master took writes that its successor never got.
        case divergedWrites
    }

    package let kind: Kind
    /// The master of the shard.
    package let server: Identity
    package var isCertain: Bool = true
    package var evidence: [LogEntry]
    /// When the server started, or was replaced.
    let time: Int
    /// Whether it presumes that the master ran on while its peers missed it.
    var needsRunningMaster: Bool = false

    package var rank: Int { (isCertain ? 0 : Kind.allCases.count) + (Kind.allCases.firstIndex(of: kind) ?? 0) }
}

/// A shard has the keys of its master. So it loses some if a server that started with old data serves it, or passes
/// that data on, before it has copied another server's.
struct LossFinder {
    let logs: ClusterLogs
    let faults: [LoggedFault]
    let settings: ClusterSettings

    /// - Parameter unlogged: the restarts that only Kubernetes reports.
    func all(unlogged: [PodEvent]) -> [LoggedLoss] {
        guard logs.showsNotices else { return [] }
        var unseen: [LoggedLoss?] = faults.filter { !$0.outage.has(.restart, .promotion) }.map { fault in
            var master: Identity = fault.outage.victim
            master.server = master.server ?? logs.servers.firstIndex { $0.name == fault.name }
            // Kubernetes has killed a master, and it has kept its slots.
            if fault.event?.kind.endsContainer == true,
                let line = fault.outage[.cleared], line.kind == .clearedMaster
            {
                return unsavedData(of: master, line, at: line.time)
            }
            guard fault.endsProcess else { return nil }
            return fault.outage[.reconnected].flatMap { copy(of: master, restartedAt: $0.time) }
        }
        for event in unlogged where event.kind == .started {
            let server = Identity(server: logs.servers.firstIndex { $0.name == event.pod })
            let replicas: [Int] = faults.filter { $0.name == event.pod }.flatMap(\.outage.replicas)
            unseen.append(event.time.flatMap { copy(of: server, restartedAt: $0, replicas: replicas) })
        }
        return logs.servers.flatMap { restarts(in: $0) + earlyPromotions(in: $0) }
            + faults.compactMap { lostFiles(in: $0) ?? divergence(in: $0) } + unseen.compactMap(\.self)
    }

    /// Without the master's log, the only sign is that its replica could not resume. With an AOF, it never can.
    ///
    /// - Parameter replicas: the servers known to follow it. If they restarted too, they have logged no lost link.
    private func copy(of master: Identity, restartedAt time: Int, replicas: [Int] = []) -> LoggedLoss? {
        // The master loads its data, and waits for further replicas.
        let resync: LogEntry? = logs.entries.during(time, time + LogWindow.restartToResync).all(.fullResync).first {
            line in
            let earlier: ArraySlice<LogEntry> = logs.servers[line.server].entries(from: .min, to: line.time - 1)
            let since: [LogEntry] = earlier.all(.masterLost, .follows, .migrates, .started, .synchronised).suffix(2)
            let source: Identity = logs.identity(at: earlier.last(.connecting)?.message.value, line.time)
            if since.last?.kind == .started { return replicas.contains(line.server) && source.mayBe(master) }
            guard let lost = since.last, lost.kind == .masterLost, lost.time <= time + LogWindow.sameEvent else {
                return false
            }
            return lost.role == .replica && since[0].kind != .follows && source.mayBe(master)
        }
        return resync.flatMap { unsavedData(of: master, $0, at: time) }
    }

    private func unsavedData(of master: Identity, _ line: LogEntry, at time: Int) -> LoggedLoss? {
        guard !settings.hasAOF else { return nil }
        let kind: LoggedLoss.Kind = settings.hasSnapshots ? .rolledBack : .emptied
        return LoggedLoss(kind: kind, server: master, isCertain: false, evidence: [line], time: time)
    }

    private func restarts(in log: ServerLog) -> [LoggedLoss] {
        var found: [LoggedLoss] = []
        var index: Int = 0
        for (entry, state) in log.history {
            index += 1
            guard entry.kind == .ready, let identity = state.identity, identity.kind == .loadedID || state.hasLostID,
                let use = use(in: log.entries[index...].until(.started, .synchronised), hasLostID: state.hasLostID)
                    ?? (isWaitingMaster(after: entry, in: log) && !state.hasLostID ? entry : nil),
                var loss = shortfall(of: state.dataset, in: log, since: identity)
            else { continue }
            // Until a replica has copied it, that replica may take over with the keys.
            switch use.kind {
            case .ready: loss.isCertain = false
            case .stateOk where settings.replicasPerMaster > 0: loss.isCertain = false
            case .electionWon, .takenOver:
                let next: LogEntry? = log.entries(from: use.time).first(.replicaCopied, .follows, .started)
                if next?.kind != .replicaCopied { loss.isCertain = false }
            default: break
            }
            loss.evidence.append(use)
            found.append(loss)
        }
        return found
    }

    /// Whether the server has been a master since its last start, in a cluster that is still down.
    private func isWaitingMaster(after ready: LogEntry, in log: ServerLog) -> Bool {
        let later: ArraySlice<LogEntry> = log.entries(from: ready.time)
        guard later.first(.started, .stateOk) == nil, !later.contains(where: { $0.roleAfterwards == .replica }),
            logs.entries[...].last(.stateOk, .stateFail)?.kind == .stateFail
        else { return false }
        let outage: Outage? = fault(of: ready.server, before: ready.time)?.outage
        // A replica would have dialled its master within a second.
        return outage?.has(.promotion) != true
            && (outage?.role == .master || log.lastTime > ready.time + LogWindow.replicationCron)
    }

    private func fault(of server: Int, before time: Int) -> LoggedFault? {
        faults[..<faults.count(before: time + 1, by: \.outage.time)].last { $0.outage.victim.server == server }
    }

    /// A replica that is new, or has moved from another shard, has none of the keys until its first sync.
    private func earlyPromotions(in log: ServerLog) -> [LoggedLoss] {
        var found: [LoggedLoss] = []
        var sign: LogEntry?
        var hasSynced: Bool = false
        for entry in log.entries {
            switch entry.kind {
            case .migrates: sign = entry
            case .electionScheduled where entry.message.value == "0" && !hasSynced: sign = sign ?? entry
            case .synchronised, .started, .loadedAOF: (sign, hasSynced) = (nil, entry.kind != .started)
            case .electionWon, .takenOver:
                guard let line = sign.take() else { continue }
                found.append(
                    LoggedLoss(
                        kind: .emptied, server: logs.identity(ofServer: entry.server),
                        isCertain: line.kind == .migrates,
                        evidence: [line, entry], time: entry.time))
            default: break
            }
        }
        return found
    }

    /// The line that shows that the shard went on with this process's data.
    private func use(in lines: ArraySlice<LogEntry>, hasLostID: Bool) -> LogEntry? {
        if let promotion = lines.first(.electionWon, .takenOver) { return promotion }
        let asMaster: ArraySlice<LogEntry> = lines.prefix { $0.roleAfterwards != .replica }
        // A replica can only resume from a master that has all its writes.
        if let copy = asMaster.first(.replicaCopied, .replicaResumed) {
            guard copy.kind == .replicaCopied else { return nil }
            let since: Int = asMaster.first(.resumeRefused)?.time ?? copy.time
            let flushes: [LogEntry] = logs.entries.during(since, copy.time + LogWindow.immediate).all(.flushed)
            return flushes.count == 1 ? flushes[0] : copy
        }
        return asMaster.count == lines.count && !hasLostID ? asMaster.first(.stateOk) : nil
    }

    /// Nil if the data is up to date, as far as the logs show.
    private func shortfall(of dataset: ServerState.Dataset, in log: ServerLog, since identity: LogEntry) -> LoggedLoss?
    {
        func loss(_ kind: LoggedLoss.Kind, _ line: LogEntry, isCertain: Bool = true) -> LoggedLoss {
            LoggedLoss(
                kind: kind, server: logs.identity(ofServer: line.server), isCertain: isCertain, evidence: [line],
                time: identity.time)
        }
        switch dataset {
        case .unknown, .aof, .master: return nil
        case .nothing(let line): return loss(.emptied, line)
        case .snapshot(let line):
            // Processes that never got ready have changed nothing.
            let earlier: ArraySlice<LogEntry> = log.entries(from: .min, to: identity.time - 1)
            let last: LogEntry? = earlier.last(.finalSave, .shutdown, .stateOk, .synchronised, .crash)
            if last?.kind == .finalSave { return nil }
            let loading: ArraySlice<LogEntry> = log.entries(from: identity.time, to: line.time)
            let fault: LoggedFault? = self.fault(of: line.server, before: line.time)
            var isUnsaved: Bool = last?.kind == .shutdown || fault?.cause == .killed || fault?.cause == .crash
            // The snapshot may be from the moment of the stop. Its age has whole seconds.
            if let saved = loading.first(.snapshotAge)?.snapshotTime, let fault,
                saved + LogWindow.wholeSecond >= fault.start.earliest
            {
                // A hung server makes no final save, and a log that spans the stop would show one.
                let spansStop: Bool = fault.outage[.restart].flatMap(log.lastLine) != nil
                // A snapshot from after the exit is that of another process, which may have started with older data.
                let exit: LogEntry? = fault.outage.has(.linkStillOpen) ? nil : fault.outage[.linkLost]
                let isLater: Bool = saved - LogWindow.wholeSecond > exit?.time ?? .max
                guard isUnsaved || fault.cause == .hang || spansStop || isLater else { return nil }
                isUnsaved = false
            }
            guard let keys = loading.first(.loadedKeys), keys.message.value == "0" else {
                let tookWrites: Bool = earlier.last(.stateOk, .stateFail)?.kind != .stateFail
                return loss(.rolledBack, line, isCertain: isUnsaved && tookWrites)
            }
            return loss(.emptied, keys, isCertain: isUnsaved)
        }
    }

    /// A master came back without its files, and no replica is known to have kept its keys.
    private func lostFiles(in fault: LoggedFault) -> LoggedLoss? {
        let outage: Outage = fault.outage
        guard outage.role == .master, let line = outage[.newID], !outage.has(.promotion, .recovers) else { return nil }
        return LoggedLoss(kind: .emptied, server: outage.victim, isCertain: false, evidence: [line], time: line.time)
    }

    /// Logs don't show whether any client reached the old master.
    private func divergence(in fault: LoggedFault) -> LoggedLoss? {
        guard let promotion = fault.outage[.promotion] else { return nil }
        var loss = LoggedLoss(
            kind: .divergedWrites, server: fault.outage.victim, isCertain: false, evidence: [promotion],
            time: promotion.time)
        // The successor was still waiting for its master's data.
        let link = logs.servers[promotion.server].entries(from: .min, to: promotion.time).last(
            .masterReplied, .synchronised, .started)
        if [.electionWon, .takenOver].contains(promotion.kind), let link, link.kind != .synchronised {
            // After its own restart, it lacks writes only if the master may have outlived its previous process.
            let stop: Int = self.fault(of: link.server, before: link.time)?.start.earliest ?? link.time
            if link.kind == .masterReplied || fault.start.latest > stop + LogWindow.sameEvent { return loss }
        }
        guard let server = fault.outage.victim.server else { return nil }
        loss.needsRunningMaster = true
        let state: LogEntry? = logs.servers[server].entries(from: .min, to: promotion.time).last(.stateFail, .stateOk)
        let wasIsolated: Bool = state?.kind == .stateFail && state.map(logs.servers[server].isMinority) == true
        let learnedLate: Bool = fault.outage[.demotion]?.time ?? .min > promotion.time + LogWindow.messageDelay
        // A replica that has only just come back lacks the writes of its absence.
        let wasBehind: Bool = logs.entries.during(promotion.time - LogWindow.election, promotion.time).all(
            .clearedReplica
        ).contains {
            $0.message.node == fault.outage.successor?.id
        }
        let mayHaveRun: Bool = fault.leftLinkOpen || [.cut, .hangOrCut, .manualFailover].contains(fault.cause)
        return wasIsolated || wasBehind || (learnedLate && mayHaveRun) ? loss : nil
    }
}

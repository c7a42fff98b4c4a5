package import LogLines

package enum LoggedCause: String {
    case shutdown, crash, killed, hang, cut, slowDisk, manualFailover, lostQuorum, resyncLoop
    /// The process ended, by a shutdown, a crash or a kill.
    case processEnded
    /// It was silent, and the same process went on later.
    case hangOrCut
    /// A server did not reach most masters: either it was cut off, or they were down.
    case minority
    case workerLost, newAddresses, cannotStart, notJoined, failedSaves, replicationFails, tooFewReplicas
    /// A master closed the connection of a replica that did not keep up.
    case droppedReplica
    /// A script ran for longer than busy-reply-threshold.
    case slowScript
    case unknown
}

/// An outage with its cause and its times.
package struct LoggedFault {
    package let outage: Outage
    package private(set) var cause: LoggedCause = .unknown
    package private(set) var evidence: [LogEntry] = []
    /// The victim's name, address or node ID.
    package private(set) var name: String?
    /// Whether that name is a pod's or a log's.
    private(set) var isNamed: Bool = false
    package private(set) var event: PodEvent?
    package private(set) var start: Moment
    /// When its shard had a master again.
    package private(set) var end: Moment

    /// Whether the next process ended too, without an error, before it had rejoined the cluster.
    private(set) var restartedAgain: Bool = false

    /// A shutdown pauses writes until the replicas' next acknowledgement, which takes up to a second, and then saves.
    private static let usualShutdown: Int = 1200
    /// A master that has started refuses writes for this long (CLUSTER_WRITABLE_DELAY).
    private static let writableDelay: Int = 2000
    /// The kernel frees the memory of a killed process before it closes its connections.
    private static let memoryRelease: Int = 500
    static let defaultTimeout: Int = 15_000
    /// An older failure of a probe may belong to another stall.
    private static let longestProbing: Int = 60_000

    init(_ outage: Outage, in logs: ClusterLogs, timeout: ClosedRange<Int>?, events: [PodEvent]) {
        self.outage = outage
        start = Moment(outage.time, .unknown)
        end = start
        let own: ServerLog? = outage.victim.server.map { logs.servers[$0] }
        name = logs.isNamed(outage.victim) ? nil : PodEvent.pod(thatEndedWith: outage, among: events)
        isNamed = name != nil || logs.isNamed(outage.victim)
        name = name ?? logs.name(of: outage.victim)
        event = PodEvent.explaining(outage, in: own, among: events.filter { $0.pod == name })
        if let stop = outage.earliest(.shutdown, .crash), outage.isBeforeDetection(stop) {
            (cause, evidence, start) = (stop.kind == .crash ? .crash : .shutdown, [stop], Moment(stop.time))
        } else if let line = outage[.isolated] {
            (cause, evidence, start) = (.cut, [line], Moment(detectedAt: line.time, timeout: timeout))
        } else if let line = outage[.missed], let woken = outage[.serves] {
            (cause, evidence, start) = (.hang, [woken], Moment(detectedAt: line.time, timeout: timeout))
        } else if let command = outage[.command], command.time == outage.time, !(outage.isForced && outage.has(.failed))
        {
            (cause, evidence, start) = (.manualFailover, [command], Moment(command.time))
            // A master that learns late of a forced failover may have been silent before it, but not yet flagged.
            if outage.isForced, outage[.demotion]?.time ?? .min > command.time + LogWindow.messageDelay, timeout != nil
            {
                let earliest: Int = Moment(detectedAt: command.time, timeout: timeout).earliest
                start = Moment(earliest, command.time, .inferred, likely: command.time)
            }
        } else if let sign = outage.earliest(.refused, .restart, .moved, .replicaLost), outage.isBeforeDetection(sign),
            sign.kind != .replicaLost || outage.has(.restart)
        {
            explainExit(sign, own: own)
        } else {
            explainSilence(own: own, in: logs, timeout: timeout)
            start = Moment(start.earliest, min(start.latest, outage.time), start.basis)
        }
        if let kill = event?.time, event?.kind == .livenessProbe {
            explainProbe(at: kill, events.filter { $0.pod == name })
        }
        end = findEnd(in: logs)
        if let restart = outage[.restart], let next = own?.entries(after: restart).until(.stateOk) {
            restartedAgain = next.first(.started) != nil && !next.contains(where: \.kind.endsStart)
        }
    }

    /// A server that fails its liveness probe may have hung for any time before its peers noticed.
    private mutating func explainProbe(at kill: Int, _ events: [PodEvent]) {
        guard endsProcess else {
            cause = cause == .slowDisk ? cause : .hang
            return
        }
        let timeouts: [Int] = events.filter { $0.kind == .probeTimedOut }.compactMap(\.time)
        let first: Int? = timeouts.filter { (0...Self.longestProbing).contains(kill - $0) }.min()
        start = Moment(min(first ?? .max, start.latest), .unknown)
    }

    /// Nil for a replica.
    package var period: DownPeriod? {
        guard outage.role != .replica else { return nil }
        return DownPeriod(start: start, end: end, isCertain: outage.role == .master)
    }

    /// When the process ended, or else the start. The peers' detection begins then.
    package var origin: Moment {
        guard let exit = outage.earliest(.exit, .linkLost), endsProcess, !outage.has(.linkStillOpen) else {
            return start
        }
        return Moment(exit.time)
    }

    /// Whether the peers noticed only its silence, and no closed connection.
    package var wasSilent: Bool {
        !endsProcess || start.basis == .fromTimeout || (start.basis == .unknown && outage.has(.failed))
    }

    /// A hang, a cut, a dead host and a slow shutdown all look like this to a replica.
    var leftLinkOpen: Bool { cause == .unknown && outage.has(.linkStillOpen) && outage.has(.failed) }

    package var endsProcess: Bool { [.shutdown, .crash, .killed, .processEnded].contains(cause) }

    private mutating func explainExit(_ sign: LogEntry, own: ServerLog?) {
        let lost: LogEntry? = outage.has(.linkStillOpen) ? nil : outage.earliest(.linkLost, .replicaLost)
        cause = .processEnded
        evidence = [lost, sign.kind == .replicaLost ? nil : sign].compactMap(\.self)
        if let restart = outage[.restart], let last = own?.lastLine(before: restart) {
            cause = last.kind == .exit ? .shutdown : .killed
            if sign.kind != .started { evidence.append(restart) }
        }
        if event?.kind == .outOfMemory { cause = .killed }
        // A server that fails its probe may not react to SIGTERM either.
        if cause == .processEnded, event?.kind == .stopped || event?.kind == .evicted { cause = .shutdown }
        guard let lastSeen = lost ?? outage[.lastContact] else {
            start = Moment(outage.time, .unknown)
            if let time = event?.time, event?.kind == .stopped { start = Moment(time, outage.time, .inferred) }
            return
        }
        let latest: Int = lost?.time ?? sign.time
        if cause == .killed {
            start = Moment(lastSeen.time, latest, lost == nil ? .inferred : .observed)
            if event?.kind == .outOfMemory { start.earliest -= Self.memoryRelease }
            return
        }
        let signal: Int? = event?.kind.stopsPod == true ? event?.time : nil
        let isProbablyShutdown: Bool = cause == .shutdown || outage.has(.moved)
        start = Moment(
            signal ?? lastSeen.time - Self.usualShutdown, latest, .inferred,
            likely: isProbablyShutdown ? latest - LogWindow.shutdownEstimate : latest)
    }

    private mutating func explainSilence(own: ServerLog?, in logs: ClusterLogs, timeout: ClosedRange<Int>?) {
        if let failed = outage[.failed] { start = Moment(detectedAt: failed.time, timeout: timeout) }
        evidence = [outage.earliest(.failed, .election, .demotion), outage[.replicaLost]].compactMap(\.self)
        if let link = outage[.linkStillOpen], leftLinkOpen { evidence.append(link) }
        guard let own else { return }
        // A server is silent during its final save. The snapshot's age shows that it ran when its pod was stopped.
        if event?.kind == .stopped, let stop = event?.time, stop <= start.latest, let restart = outage[.restart],
            let age = own.entries(from: restart.time).until(.ready).first(.snapshotAge),
            let saved = age.snapshotTime, saved >= stop
        {
            (cause, start) = (.shutdown, Moment(stop, start.latest, start.basis))
            return evidence.append(age)
        }
        // Nobody saw the process end, but its own log shows that it did.
        if !leftLinkOpen, event == nil, let restart = outage[.restart],
            let last = own.lastLine(before: restart),
            last.time <= start.latest, last.kind != .exit, last.kind != .slowDisk
        {
            cause = .killed
            return evidence.append(restart)
        }
        let longest: Int = timeout?.upperBound ?? Self.defaultTimeout
        let since: Int = outage.time - 2 * longest - LogWindow.detectionMargin
        let back: Int = outage.comeback?.time ?? outage.time + 2 * longest
        let lines: ArraySlice<LogEntry> = own.entries(
            from: outage.has(.failed) ? since : .min, to: back - LogWindow.sameEvent)
        // A server that is cut off goes on running, and soon misses the other masters. If no other master did so
        // before the FAIL, it may recover long before that flag expires.
        let early: [LogEntry] = logs.entries.during(since, outage.time - ServerLog.stateDelay).all(.stateFail)
        let isAlone: Bool =
            outage.has(.failed) && early.contains { $0.server == outage.victim.server }
            && !early.contains { $0.server != outage.victim.server && $0.role == .master }
        let known: ArraySlice<LogEntry> = isAlone ? lines.prefix { $0.time <= outage.time } : lines
        if let state = known.last(.stateFail, .stateOk), state.kind == .stateFail, own.isMinority(state) {
            cause = .cut
            evidence = [state] + evidence.prefix(1)
            if !outage.has(.failed) { start = Moment(detectedAt: state.time, timeout: timeout) }
            return
        }
        guard outage.has(.failed) else { return }
        if let warning = lines.last(where: { $0.kind != .saved }), warning.kind == .slowDisk,
            warning.time <= start.latest
        {
            (cause, evidence, start) = (.slowDisk, [warning] + evidence.prefix(1), Moment(warning.time))
        } else if !outage.has(.restart), let woken = own.entries(from: outage.time).first, outage.comeback != nil,
            own.covers(outage.time - longest * 3 / 4, woken.time), own.ranOn(until: woken),
            woken.time > back - LogWindow.sameEvent || outage.comeback?.kind == .clearedMaster
        {
            // A master with slots keeps its FAIL flag for a while after it answers again.
            let woke: Int = woken.time > back - LogWindow.sameEvent ? back : woken.time
            // A cut leaves no line if it is short, or if the server already had cluster_state:fail.
            let wasDown: Bool = own.entries(from: .min, to: outage.time).last(.stateOk, .stateFail)?.kind == .stateFail
            // A server that wakes up is seen again at once. One that is cut off may miss the quorum just before that.
            let ranUnseen: Bool = woken.kind == .stateFail && woken.time < back - ServerLog.stateDelay
            cause = woke - outage.time > longest / 2 && !wasDown && !ranUnseen ? .hang : .hangOrCut
            evidence = evidence.prefix(1) + (woken.time < back + LogWindow.sameEvent ? [woken] : [])
        }
    }

    private func findEnd(in logs: ClusterLogs) -> Moment {
        if let end = outage.earliest(.promotion, .serves, .commandFailed) ?? outage[.recovers] {
            return Moment(end.time)
        }
        // A master is also flagged FAIL after it was replaced, but that has no effect.
        let failed: LogEntry? = outage[.failed].flatMap { line in
            let effect = logs.entries.during(line.time, line.time + ServerLog.stateDelay).first(.stateFail)
            let causedElection: Bool = outage[.election]?.time ?? .min >= line.time - ServerLog.stateDelay
            return effect != nil || causedElection || outage[.cleared]?.kind == .clearedMaster ? line : nil
        }
        let lastSign: Int = [outage[.lastRefused], failed, outage[.tooStale], outage[.expired]].reduce(start.latest) {
            max($0, $1?.time ?? .min)
        }
        if let demotion = outage.earliest(.demotion, .rejoins) {
            if cause == .manualFailover { return Moment(demotion.time) }
            return Moment(lastSign, demotion.time, .inferred)
        }
        if let reply = outage[.reconnected], endsProcess, !outage.has(.newID) {
            let started: Int = max(
                lastSign, (outage.earliest(.restart, .moved)?.time ?? lastSign) - LogWindow.sameAction)
            return Moment(
                started + Self.writableDelay - LogWindow.clusterCron,
                reply.time + Self.writableDelay + 2 * LogWindow.clusterCron, .inferred)
        }
        if let cleared = outage[.cleared] {
            let delay: Int = outage.has(.restart, .moved) ? Self.writableDelay : 0
            return Moment(lastSign, cleared.time + delay, .inferred, likely: cleared.time)
        }
        return Moment(lastSign, .unknown)
    }
}

extension ServerLog {
    /// Nil unless one file spans the end of the old process. Unknown warnings alone may be the rest of a crash report.
    func lastLine(before restart: LogEntry) -> LogEntry? {
        let earlier: ArraySlice<LogEntry> = entries(from: .min, to: restart.time - 1)
        return earlier.last { $0.kind != .unknownWarning && $0.kind != .port }?.file == restart.file
            ? earlier.last : nil
    }

    /// Whether neither a stop nor a start explains the silence before that line.
    func ranOn(until line: LogEntry) -> Bool {
        let last: LogEntry? = entries(from: .min, to: line.time - 1).last(.finalSave, .started, .ready, .stateOk)
        return ![.started, .loadedKeys, .loadedSnapshot, .loadedAOF].contains(line.kind) && last?.kind != .started
            && last?.kind != .finalSave
    }

    /// Whether this change to cluster_state:fail follows no FAIL, so that the server has lost most masters.
    func isMinority(_ state: LogEntry) -> Bool {
        let recent: ArraySlice<LogEntry> = entries(from: state.time - Self.stateDelay, to: state.time)
        return showsNotices && covers(state.time - Self.stateDelay, state.time)
            && recent.first(.failed, .failReceived, .follows, .ready, .reset) == nil
    }
}

package import LogLines

/// The condition of a server when its log ends.
package struct FinalState {
    /// The troubles that explain others come first.
    package enum Condition: String, CaseIterable {
        case cannotStart, standalone, neverFormed, oldAddresses, lostID, notJoined, failedSaves, authFails, stopped
        /// Other servers have flagged it FAIL, or Kubernetes has lost its worker.
        case unreachable
        case resyncLoop, masterUnreachable, syncFails, clusterDown
        /// A replica's master has failed, and no election has succeeded.
        case noMaster
        case tooFewReplicas
        case starting, syncing, removed, unknown, well

        package var rank: Int { Self.allCases.firstIndex(of: self) ?? 0 }
        package var isTrouble: Bool { rank < Self.starting.rank }
    }

    package let name: String
    /// The index of its log; nil if only others tell of it.
    package var server: Int?
    package var role: LogLine.Role?
    package var condition: Condition
    package var evidence: LogEntry?
    package var event: PodEvent?
    package var masterAddress: String?
    /// When a trouble whose evidence is repeated began.
    var since: Int?

    /// Whether the replica has missed its master, or waited for votes, too briefly to rule out a failover.
    package internal(set) var mayFailOver: Bool = false
}

/// Finds the final state of each server that has a log, or that the input shows to be gone.
struct FinalStates {
    private let logs: ClusterLogs
    private let settings: ClusterSettings
    private let states: [ServerState]

    /// Servers agree on a recovery within this time, and repeat a lasting error. In ms.
    private static let settlingTime: Int = 6000

    init(_ logs: ClusterLogs, _ settings: ClusterSettings) {
        self.logs = logs
        self.settings = settings
        states = logs.servers.map { log in log.entries.reduce(into: ServerState()) { $0.apply($1) } }
    }

    /// The troubles come first.
    func all(after events: [ClusterEvent]) -> [FinalState] {
        var found: [FinalState] = logs.servers.indices.map { server in
            let (condition, evidence) = condition(of: server)
            var state = FinalState(
                name: logs.servers[server].name, server: server, role: states[server].role, condition: condition,
                evidence: evidence, masterAddress: states[server].masterAddress)
            if case .failing(let first, _) = states[server].link, condition == .masterUnreachable {
                state.since = first.time
                let detection: Int = 2 * (settings.nodeTimeout ?? LoggedFault.defaultTimeout) + LogWindow.election
                state.mayFailOver = logs.servers.allSatisfy { $0.lastTime < first.time + detection }
            }
            if condition == .noMaster {
                let last: LogEntry? = logs.servers[server].entries[...].last(.electionExpired, .tooStale, .follows)
                state.mayFailOver = last == nil || last?.kind == .follows
            }
            return state
        }
        if 2 * found.count(where: { $0.condition == .oldAddresses }) <= max(2, found.count) {
            for index in found.indices where found[index].condition == .oldAddresses {
                found[index].condition = .clusterDown
            }
        }
        // A server starts with cluster_state:fail, and logs only a change.
        if found.contains(where: { $0.condition == .clusterDown }) {
            for index in found.indices where found[index].condition == .starting && hadTimeToRecover(index) {
                (found[index].condition, found[index].evidence) = (.clusterDown, nil)
            }
        }
        // Without a name, a server of a lost worker would be listed twice.
        let flagged: [FinalState] = flaggedServers.filter { state in
            logs.isNamed(logs.identity(ofNode: state.evidence?.message.node))
                || !events.contains { !$0.absentPods.isEmpty && $0.span.contains(state.evidence?.time ?? .min) }
        }
        for absent in podsOfLostWorkers(events) + flagged + closedMasters(of: found) + droppedReplicas {
            guard let index = found.firstIndex(where: { $0.name == absent.name }) else {
                found.append(absent)
                continue
            }
            if absent.condition.rank < found[index].condition.rank { found[index] = absent }
        }
        return found.sorted { $0.condition.rank < $1.condition.rank }
    }

    /// A replica logs cluster_state:ok at once, and a master 2 s after it is ready.
    private func hadTimeToRecover(_ server: Int) -> Bool {
        let ready: Int = logs.servers[server].entries[...].last(.ready)?.time ?? logs.servers[server].lastTime
        return switch (states[server].link, states[server].life) {
        case (.inSync, _): true
        case (_, .running): logs.servers.contains { $0.lastTime > ready + Self.settlingTime }
        default: false
        }
    }

    private func condition(of server: Int) -> (FinalState.Condition, LogEntry?) {
        let (log, state): (ServerLog, ServerState) = (logs.servers[server], states[server])
        if let line = log.departure { return (.removed, line) }
        if case .failedToStart(let error) = state.life { return (.cannotStart, error) }
        guard log.showsNotices else { return (.unknown, log.entries.last) }
        let (condition, evidence) = ownCondition(state, log)
        return isOutdated(condition, in: log) ? (.unknown, nil) : (condition, evidence)
    }

    private func ownCondition(_ state: ServerState, _ log: ServerLog) -> (FinalState.Condition, LogEntry?) {
        switch state.life {
        case .stopped(let line): return (.stopped, line)
        case .starting(let line) where state.failedStarts > 1:
            return (
                .cannotStart, log.entries.suffix(20).last { $0.kind.endsStart || $0.kind == .unknownWarning } ?? line
            )
        case .starting(let line): return (.starting, line)
        case .unknown, .running, .failedToStart: break
        }
        if state.hasLostID { return (.lostID, state.identity) }
        if let error = state.saveError { return (.failedSaves, error) }
        switch (state.membership, state.link) {
        case (.standalone(let line), _): return (.standalone, line)
        case (.alone(let line), _):
            let areAllAlone: Bool = states.allSatisfy { if case .alone = $0.membership { true } else { false } }
            return (areAllAlone && states.count > 2 ? .neverFormed : .notJoined, line)
        case (.clusterDown(let line), _) where !hasFoundPeers(state): return (.oldAddresses, line)
        case (_, .failing(_, let line)) where state.role == .replica:
            if line.kind == .authFailed { return (.authFails, line) }
            return (line.kind == .refused || line.kind == .unreachable ? .masterUnreachable : .syncFails, line)
        case (.clusterDown(let line), _): return (.clusterDown, line)
        case _ where state.role == .replica && state.openDial?.time ?? .max < log.lastTime - Self.settlingTime:
            return (.masterUnreachable, state.openDial)
        case _ where state.role == .replica && state.openElection != nil: return (.noMaster, state.openElection)
        case (_, .syncing) where state.role == .replica:
            return (state.resyncs >= 3 ? .resyncLoop : .syncing, log.entries[...].last(.fullResync))
        default: break
        }
        if settings.lacksReplicas(state) {
            return (.tooFewReplicas, log.entries[...].last(.replicaLost, .unnamedReplicaLost, .electionWon, .stateOk))
        }
        // A master is not ready for writes until it has logged the cluster's state.
        if state.identity != nil, case .unknown = state.membership { return (.starting, state.identity) }
        guard case .running = state.life else { return (.unknown, nil) }
        return (log.entries.last?.kind == .unknownWarning ? .unknown : .well, nil)
    }

    /// False if the server has restarted, and neither its own log nor another shows any contact since.
    private func hasFoundPeers(_ state: ServerState) -> Bool {
        guard let identity = state.identity, !state.hasContact else { return true }
        return logs.entries.during(identity.time, .max - 1).all(.moved).contains {
            $0.message.node == identity.message.node
        }
    }

    /// Whether other logs show a recovery after this one has ended, so that it was probably cut short.
    private func isOutdated(_ condition: FinalState.Condition, in log: ServerLog) -> Bool {
        let later: ArraySlice<LogEntry> = logs.entries.during(log.lastTime + 1, .max - 1)
        switch condition {
        case .stopped:
            return later.all(.cleared, .clearedMaster, .clearedReplica, .moved).contains {
                !differ($0.message.node, log.id)
            }
        case .notJoined:
            // The cluster was created later, or knows this ID.
            let isNew: Bool = logs.entries.during(log.lastTime - Self.settlingTime, .max - 1).all(.newID).count > 1
            return (isNew && later.first(.stateOk) != nil) || later.contains { $0.message.node == log.id }
        case .clusterDown, .oldAddresses: return later.last(.stateOk, .stateFail)?.kind == .stateOk
        case .noMaster: return later.first(.stateOk, .electionWon, .takenOver, .clearedMaster) != nil
        case .masterUnreachable, .syncFails, .authFails:
            return later.last?.time ?? .min > log.lastTime + Self.settlingTime
                && later.first(.stateOk, .replicaCopied, .replicaResumed) != nil
        default: return false
        }
    }

    /// The servers whose FAIL flag was never cleared, and that have not logged a return.
    private var flaggedServers: [FinalState] {
        var flags: [String?: LogEntry] = [:]
        for entry in logs.entries where entry.message.node != nil {
            switch entry.kind {
            case .failed, .failReceived: flags[entry.message.node] = flags[entry.message.node] ?? entry
            case .cleared, .clearedMaster, .clearedReplica, .moved, .vote, .forgotten: flags[entry.message.node] = nil
            default: break
            }
        }
        return flags.values.sorted { ($0.time, $0.sequence) < ($1.time, $1.sequence) }.compactMap { flag in
            let identity: Identity = logs.identity(ofNode: flag.message.node)
            let own: ArraySlice<LogEntry>? = identity.server.map { logs.servers[$0].entries(from: flag.time) }
            guard own?.first(.stateOk, .follows, .loadedID, .synchronised) == nil else { return nil }
            // On Redis, CLUSTER FORGET leaves no line.
            let mayBeForgotten: Bool = own == nil && logs.servers.contains { $0.lastTime > flag.time + LogTime.day }
            return FinalState(
                name: logs.name(of: identity) ?? "", server: identity.server,
                condition: mayBeForgotten ? .unknown : .unreachable, evidence: flag)
        }
    }

    /// Without a quorum, nobody flags a master. It is still down if its port has been closed since its last line.
    private func closedMasters(of replicas: [FinalState]) -> [FinalState] {
        replicas.compactMap { replica in
            guard replica.condition == .masterUnreachable, let line = replica.evidence, line.kind == .refused,
                let lost = logs.servers[line.server].entries[...].last(.masterLost, .started, .follows),
                let master = logs.identity(at: replica.masterAddress, lost.time).server,
                lost.kind == .masterLost, logs.servers[master].lastTime < lost.time + LogWindow.sameEvent,
                line.time > lost.time + Self.settlingTime
            else { return nil }
            return FinalState(name: logs.servers[master].name, server: master, condition: .unreachable, evidence: line)
        }
    }

    /// The replicas without a log that their master has dropped, and that have not synced with it since.
    private var droppedReplicas: [FinalState] {
        logs.servers.compactMap { log in
            guard log.showsNotices, let drop = log.entries[...].last(.bufferOverflow, .replicaTimedOut) else {
                return nil
            }
            let later: ArraySlice<LogEntry> = log.entries(from: drop.time)
            guard later.first(.replicaCopied, .replicaResumed, .follows, .started) == nil else { return nil }
            // A replica that is down times out too, and is flagged before.
            let flag: LogEntry? = logs.entries.during(drop.time - 2 * LogWindow.replTimeout, drop.time).first(
                .failed, .failReceived, .stateFail)
            guard drop.kind == .bufferOverflow || flag == nil else { return nil }
            let replica: Identity = logs.identity(at: later.first(.replicaLost)?.message.value, drop.time)
            guard replica.server == nil else { return nil }
            return FinalState(
                name: logs.name(of: replica) ?? "a replica of \(log.name)", role: .replica, condition: .syncing,
                evidence: drop)
        }
    }

    private func podsOfLostWorkers(_ events: [ClusterEvent]) -> [FinalState] {
        events.filter { $0.kind == .lostWorker }.flatMap { event in
            event.absentPods.map { pod in
                FinalState(
                    name: pod, server: logs.servers.firstIndex { $0.name == pod }, condition: .unreachable,
                    event: event.evidence)
            }
        }
    }
}

package import LogLines

/// The state of a server after one line of its log. Each case has the line with which it began.
package struct ServerState {
    enum Life {
        case unknown, running
        case starting(LogEntry)
        case failedToStart(LogEntry)
        case stopped(LogEntry)
    }

    enum Membership {
        case unknown, joined
        /// It has a new node ID, and has not yet seen all slots served.
        case alone(LogEntry)
        /// It has cluster_state:fail.
        case clusterDown(LogEntry)
        case standalone(LogEntry)
    }

    /// A replica's link to its master.
    enum Link {
        case unknown, syncing, inSync
        case failing(since: LogEntry, latest: LogEntry)
    }

    /// The source of the keys in its memory.
    enum Dataset {
        case unknown, aof, master
        case nothing(LogEntry)
        case snapshot(LogEntry)
    }

    private(set) var life: Life = .unknown
    package private(set) var role: LogLine.Role?
    private(set) var membership: Membership = .unknown
    private(set) var link: Link = .unknown
    private(set) var dataset: Dataset = .unknown
    private(set) var replicas = ReplicaCount()
    /// The first error since each file was last written.
    private var snapshotError: LogEntry?
    private var aofError: LogEntry?
    /// The line with this process's node ID.
    private(set) var identity: LogEntry?
    /// Whether the server was a member under another node ID, and has had no role since.
    private(set) var hasLostID: Bool = false
    /// Whether this process has heard from another server.
    private(set) var hasContact: Bool = false
    /// The number of processes in a row that ended before they were ready.
    private(set) var failedStarts: Int = 0
    /// The full resyncs that it has begun since it was last in sync.
    private(set) var resyncs: Int = 0
    private(set) var masterAddress: String?
    /// Its last attempt to connect to a master, while that has had no answer.
    private(set) var openDial: LogEntry?
    /// The last line of an election that a master's failure has started, while the shard has no master.
    private(set) var openElection: LogEntry?
    private var isFailingOverManually: Bool = false
    private var wasMember: Bool = false

    var saveError: LogEntry? { aofError ?? snapshotError }

    mutating func apply(_ entry: LogEntry) {
        applyToLife(entry)
        applyToMembership(entry)
        applyToLink(entry)
        applyToElection(entry)
        replicas.apply(entry)
        role = entry.roleAfterwards ?? role
        switch entry.kind {
        case .saved: snapshotError = nil
        case .writeError: snapshotError = snapshotError ?? entry
        case .aofRecovered: aofError = nil
        case .aofError: aofError = aofError ?? entry
        default: break
        }
    }

    private mutating func applyToLife(_ entry: LogEntry) {
        switch (entry.kind, life) {
        case (.newID, .starting), (.loadedID, .starting): break
        case (.started, _), (.newID, _), (.loadedID, _): restart(with: entry)
        case (.loadedSnapshot, _): dataset = .snapshot(entry)
        case (.loadedAOF, _): dataset = .aof
        case (.ready, _):
            if identity != nil, case .unknown = dataset { dataset = .nothing(entry) }
            (life, failedStarts) = (.running, 0)
        case (.stateOk, _), (.stateFail, _), (.connecting, _), (.refused, _): (life, failedStarts) = (.running, 0)
        case (.crash, .starting): life = .failedToStart(entry)
        // The first error is the most exact, except for the heading of a crash report.
        case (_, .failedToStart(let first)) where first.kind != .crash || !entry.kind.endsStart: break
        case (.exit, _), (.crash, _): life = .stopped(entry)
        // CONFIG SET can cause these too.
        case (.noAccess, .running) where entry.role != .child, (.badConfig, .running) where entry.role != .child: break
        // A replica logs the same errors about its master's snapshot.
        case (let kind, _) where kind.endsStart && entry.role != .replica: life = .failedToStart(entry)
        case (_, .unknown) where entry.roleAfterwards != nil: life = .running
        default: break
        }
    }

    private mutating func restart(with entry: LogEntry) {
        var next = ServerState()
        switch life {
        case .starting, .failedToStart: next.failedStarts = failedStarts + 1
        case .unknown, .running, .stopped: break
        }
        (next.life, next.wasMember, next.hasLostID) = (.starting(entry), wasMember, hasLostID)
        if case .alone = membership { next.membership = membership }
        self = next
    }

    private mutating func applyToMembership(_ entry: LogEntry) {
        switch (entry.kind, membership) {
        case (.newID, _): (identity, membership, hasLostID) = (entry, .alone(entry), wasMember)
        case (.standalone, _): membership = .standalone(entry)
        case (.created, .unknown): membership = .alone(entry)
        case (.loadedID, _): identity = entry
        // After a restart, the state can be ok on the strength of nodes.conf alone.
        case (.stateOk, .alone): (membership, wasMember, hasContact) = (.joined, true, true)
        case (.stateOk, _): (membership, wasMember) = (.joined, true)
        case (.stateFail, _), (.stillDown, .unknown): membership = .clusterDown(entry)
        case (.connecting, _), (.slotsImported, _), (.replicaCopied, .joined): (hasLostID, wasMember) = (false, true)
        default: break
        }
        switch entry.kind {
        case .moved, .failed, .failReceived, .cleared, .clearedMaster, .clearedReplica, .follows, .vote, .synchronised,
            .replicaCopied, .replicaResumed:
            hasContact = true
        default: break
        }
    }

    private mutating func applyToElection(_ entry: LogEntry) {
        switch entry.kind {
        case .manualAccepted, .forced: isFailingOverManually = true
        case .manualTimedOut: isFailingOverManually = false
        case .electionScheduled, .electionStarted, .electionExpired, .tooStale:
            if !isFailingOverManually { openElection = entry }
        case .electionWon, .takenOver, .follows: (openElection, isFailingOverManually) = (nil, false)
        case .stateOk, .clearedMaster, .cleared, .migrates, .synchronised: openElection = nil
        default: break
        }
    }

    private mutating func applyToLink(_ entry: LogEntry) {
        if [.masterReplied, .fullResync, .synchronised].contains(entry.kind) { openDial = nil }
        switch (entry.kind, link) {
        case (.connecting, _): (masterAddress, openDial) = (entry.message.value, entry)
        case (.synchronised, _): (link, dataset, resyncs) = (.inSync, .master, 0)
        case (.electionWon, _), (.takenOver, _): (link, resyncs) = (.unknown, 0)
        case (.fullResync, _): (link, resyncs) = (.syncing, resyncs + 1)
        case (.masterReplied, .failing(_, let latest)) where latest.kind == .authFailed: break
        case (.masterLost, _), (.follows, _), (.migrates, _), (.masterReplied, _): link = .syncing
        case (.refused, _), (.unreachable, _), (.authFailed, _), (.syncFailed, _), (.newerSnapshot, _):
            guard case .failing(let first, _) = link else { return link = .failing(since: entry, latest: entry) }
            link = .failing(since: first, latest: entry)
        default: break
        }
    }
}

/// The replicas that are connected to a master, as its own log shows them.
struct ReplicaCount {
    /// By address, as of the last line about each.
    private var isConnected: [String?: Bool] = [:]
    /// The lost connections whose line has no address.
    private var unnamedLosses: Int = 0
    /// True once the log has shown a moment without any replica.
    private var isComplete: Bool = false

    /// - Parameter usual: the number of replicas before the log begins.
    func value(usual: Int) -> Int {
        let connected: Int = isConnected.values.count { $0 }
        let unseen: Int = isComplete ? 0 : max(0, usual - isConnected.count)
        return max(0, connected + unseen - unnamedLosses)
    }

    mutating func apply(_ entry: LogEntry) {
        let address: String? = entry.message.value
        switch entry.kind {
        case .ready, .electionWon, .takenOver: (isConnected, unnamedLosses, isComplete) = ([:], 0, true)
        case .replicaLost: isConnected[address] = false
        case .unnamedReplicaLost where value(usual: .max / 2) > 0: unnamedLosses += 1
        case .replicaCopied, .replicaResumed:
            if isConnected[address] ?? !isComplete { unnamedLosses = max(0, unnamedLosses - 1) }
            isConnected[address] = true
        default: break
        }
    }
}

extension ServerLog {
    /// Each line with the state after it. The states are computed as they are read, and are not stored.
    var history: some Sequence<(entry: LogEntry, state: ServerState)> {
        sequence(state: (rest: entries[...], current: ServerState())) { cursor in
            guard let entry = cursor.rest.popFirst() else { return nil }
            cursor.current.apply(entry)
            return (entry: entry, state: cursor.current)
        }
    }
}

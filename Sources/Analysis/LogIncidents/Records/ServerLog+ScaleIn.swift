import LogLines

extension ServerLog {
    /// A server checks the cluster's state this soon after a change, in ms.
    static let stateDelay: Int = 300

    /// Drops the lines that a server logs as it leaves the cluster, which look like a failover and an outage.
    static func dropScaleIns(from servers: inout [ServerLog]) {
        let evidence = ScaleInEvidence(servers)
        for index in servers.indices { servers[index].dropScaleIn(evidence) }
    }

    private mutating func dropScaleIn(_ evidence: ScaleInEvidence) {
        var kept: [LogEntry] = []
        var isEmpty: Bool = false
        for (index, entry) in entries.enumerated() {
            if entry.kind == .stateOk { departure = nil }
            if [.emptied, .slotsImported, .connecting].contains(entry.kind) { isEmpty = entry.kind == .emptied }
            if departure == nil, leaves(at: index, isEmpty: isEmpty, evidence) {
                departure = entry
                // Redis logs a demotion when a master gives away its last slot.
                if let last = kept.lastIndex(where: { $0.role == .master }), kept[last].kind == .follows {
                    kept.remove(at: last)
                }
            }
            if departure == nil { kept.append(entry) }
        }
        entries = kept
    }

    /// - Parameter isEmpty: it has logged the loss of its last slot, which only Valkey does.
    private func leaves(at index: Int, isEmpty: Bool, _ evidence: ScaleInEvidence) -> Bool {
        let entry: LogEntry = entries[index]
        let later: ArraySlice<LogEntry> = entries[(index + 1)...]
        switch entry.kind {
        // CLUSTER RESET makes a replica a master without an election. It then knows no slots.
        case .masterLost where entry.role == .master:
            return showsNotices && entries[..<index].last?.roleAfterwards != .master
                && entries(from: entry.time, to: entry.time + Self.stateDelay).first(.stateFail)?.role == .master
        // A master can only be reset if it has no keys, but it may still have had slots.
        case .reset:
            return entry.role == .replica || isEmpty || evidence.wasForgotten(id, before: entry.time)
                || evidence.mayHaveNoSlots(at: entry)
        case .shutdown where later.first(.started) == nil:
            return isEmpty || evidence.wasForgotten(id, before: entry.time)
                || (entry.role == .master && evidence.mayHaveNoSlots(at: entry) && evidence.ranOn(after: entry))
        // Redis logs nothing else about the reset of a master. A server that was only cut off recovers.
        case .stateFail where entry.role == .master:
            let recovery: Int = later.first(.stateOk)?.time ?? .max
            return evidence.hasWitnesses && recovery > entry.time + ScaleInEvidence.longestDetection
                && evidence.mayHaveNoSlots(at: entry)
        default: return false
        }
    }
}

/// The lines of all servers that tell the removal of a server from its failure.
private struct ScaleInEvidence {
    /// Twice the default node timeout.
    static let longestDetection: Int = 30_000
    /// The longest time from CLUSTER FORGET to the end of the forgotten server.
    private static let longestRemoval: Int = 600_000

    /// Whether there are logs that would show a fault.
    let hasWitnesses: Bool
    /// The moves of slots, and the reactions to faults.
    private let signs: [LogEntry]
    private let removals: [LogEntry]
    private let lastTimes: [Int]

    init(_ servers: [ServerLog]) {
        let entries: [LogEntry] = servers.flatMap(\.entries).sorted { $0.time < $1.time }
        // If a master fails or misses its peers, they flag it, or the replicas notice it too.
        signs = entries[...].all(.slotsImported, .slotsMoved, .emptied, .failed, .failReceived, .stateFail, .refused)
            .filter { $0.kind != .stateFail || $0.role == .replica }
        removals = entries[...].all(.forgotten)
        hasWitnesses = servers.count { $0.entries.last?.role == .replica } > 1
        lastTimes = servers.map(\.lastTime)
    }

    func wasForgotten(_ id: String?, before time: Int) -> Bool {
        removals.during(time - Self.longestRemoval, time + LogWindow.sameEvent).contains { $0.message.node == id }
    }

    /// Whether slots have moved to another server than the one with this line, and nobody has missed a server since.
    func mayHaveNoSlots(at entry: LogEntry) -> Bool {
        let recent: ArraySlice<LogEntry> = signs.during(entry.time - LogTime.day, entry.time + Self.longestDetection)
        guard recent.last?.kind.movesSlots == true else { return false }
        let own: LogEntry? = recent.last { $0.server == entry.server && $0.kind.movesSlots }
        return own?.kind != .slotsImported || recent.last(.slotsImported)?.server != entry.server
    }

    /// Whether other servers' logs go on for long enough to show a failure at the time of this line.
    func ranOn(after entry: LogEntry) -> Bool {
        hasWitnesses && lastTimes.contains { $0 > entry.time + Self.longestDetection }
    }
}

extension LogMessage.Kind {
    var movesSlots: Bool { self == .slotsImported || self == .slotsMoved || self == .emptied }
}

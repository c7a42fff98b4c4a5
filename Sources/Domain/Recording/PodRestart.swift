package import RedisCluster

/// A server that stopped during a recording, and that Kubernetes had to start again. Times are µs after the recording's
/// start.
package struct PodRestart: Sendable {
    package let server: NodeName
    package let stop: ObservedInterval
    /// When it was running again; nil if the recording ended first.
    package private(set) var back: ObservedInterval?
    /// False if only the container was restarted.
    package private(set) var isReplacement: Bool
    package private(set) var changesWorker: Bool = false
    /// When kubectl first listed the new pod as Pending, and as Running.
    package private(set) var pendingAt: Int64?
    package private(set) var runningAt: Int64?
    /// When the new server was first seen to load its data.
    package private(set) var loadingAt: Int64?

    /// Nil if the server kept its process.
    fileprivate init?(of old: ObservedServer, stop: ObservedInterval, followedBy entries: ArraySlice<Recording.Entry>) {
        server = old.id
        self.stop = stop
        isReplacement = old.podPhase == "Terminating"
        var successor: ObservedServer?
        var hasAnswered: Bool = false
        for entry in entries where successor == nil {
            switch entry {
            case .server(let new) where new.id == old.id || (new.pod != nil && new.pod == old.pod):
                notePod(of: new, replacing: old)
                if new.runID != old.runID { successor = new }
            case .silence(let silence) where silence.observer == old.id:
                // It came back as the same process, so this silence is another one.
                if hasAnswered { return nil }
                if silence.kind == .loading, loadingAt == nil { loadingAt = silence.interval.before }
                hasAnswered = silence.kind == .answers
                if hasAnswered { back = silence.interval }
            default: break
            }
        }
        if let successor {
            back = back ?? ObservedInterval(after: stop.before, before: successor.at)
        } else if hasAnswered {
            return nil
        }
    }

    private mutating func notePod(of new: ObservedServer, replacing old: ObservedServer) {
        if new.podPhase == "Terminating" || new.podPhase == "Pending" { isReplacement = true }
        if new.podPhase == "Pending", pendingAt == nil { pendingAt = new.at }
        if new.podPhase == "Running", isReplacement, runningAt == nil { runningAt = new.at }
        if let before = old.worker, let after = new.worker { changesWorker = before != after }
    }

    /// Peers hear of a new address before the recorder reaches it. Returns whether the server got one.
    fileprivate mutating func dateReturn(by announcements: [ObservedInterval]) -> Bool {
        let latest: Int64 = back?.before ?? .max
        let meanwhile = announcements.filter { $0.before > stop.after && $0.after < latest }
        guard let first = meanwhile.min(by: { $0.before < $1.before }) else { return false }
        back = first
        isReplacement = true
        return true
    }

    /// The shortest and the longest time for which it may have been away, in µs. Without a return, both count to `end`.
    package func absence(until end: Int64) -> ClosedRange<Int64> {
        let day: Int64 = 86_400_000_000
        let shortest: Int64 = min(max(0, (back?.after ?? end) - stop.before), day)
        return shortest...min(max(shortest, (back?.before ?? end) - stop.after), day)
    }

    fileprivate func overlaps(_ other: PodRestart) -> Bool {
        stop.after < other.back?.before ?? .max && other.stop.after < back?.before ?? .max
    }
}

extension Recording {
    /// Identifies the recording under any file name, and also if it is cut short.
    package var fingerprint: String { String(String(header.startedAt, radix: 16).suffix(9)) }

    /// The restarts that show the speed of Kubernetes. A server counts as a pod if kubectl listed it, or if it got a
    /// new address. This leaves out servers that the lab has started, pods that may have waited for each other, and
    /// those that fell silent, as on a lost worker.
    package var podRestarts: [PodRestart] {
        guard !notes.contains(where: { $0.recordedAction == .start }) else { return [] }
        let announcements: [NodeName: [ObservedInterval]] = newAddresses
        var servers: [NodeName: ObservedServer] = [:]
        var silences: [NodeName: ObservedSilence.Kind] = [:]
        var restarts: [PodRestart] = []
        for (index, entry) in entries.enumerated() {
            if case .server(let server) = entry { servers[server.id] = server }
            guard case .silence(let silence) = entry, !silence.isRefusal, let old = servers[silence.observer] else {
                continue
            }
            let previous: ObservedSilence.Kind = silences[old.id] ?? .answers
            if previous != .refused || silence.kind == .answers { silences[old.id] = silence.kind }
            let wasSaving: Bool = previous == .timeout && old.podPhase == "Terminating"
            guard silence.kind == .refused, previous == .answers || wasSaving,
                var restart = PodRestart(of: old, stop: silence.interval, followedBy: entries[(index + 1)...])
            else { continue }
            let hasNewAddress: Bool = restart.dateReturn(by: announcements[old.id] ?? [])
            if hasNewAddress || old.pod != nil { restarts.append(restart) }
        }
        return restarts.filter { restarts.count(where: $0.overlaps) <= 1 }
    }

    /// For each server, the times at which a peer listed it at another address than before.
    private var newAddresses: [NodeName: [ObservedInterval]] {
        var listed: [[NodeName]: String] = [:]
        var times: [NodeName: [ObservedInterval]] = [:]
        for (observer, interval, line) in shownLines where observer != line.id && !line.address.ip.isEmpty {
            let previous: String? = listed.updateValue(line.address.ip, forKey: [observer, line.id])
            if let previous, previous != line.address.ip { times[line.id, default: []].append(interval) }
        }
        return times
    }
}

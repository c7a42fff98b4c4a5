import Recording
import RedisCluster

/// The state of the cluster at the start of a recording. A view is a reply to CLUSTER NODES, and its observer is the
/// server that gave it.
struct FirstViews {
    private(set) var views: [(observer: NodeName, interval: ObservedInterval, view: ClusterView)] = []
    private(set) var servers: [ObservedServer] = []
    private(set) var currentEpoch: UInt64?
    private(set) var latest: Int64 = 0
    private(set) var caveats: [String] = []
    /// Replicas whose first status shows no link to their master and no full resync in progress.
    private(set) var withoutMaster: Set<NodeName> = []
    /// Replicas that had a link. If they lose it later, the fault is the cause.
    private var linked: Set<NodeName> = []
    /// The nodes that the lab cut off: all that ran on one of its two hosts.
    private(set) var cutOff: Set<NodeName> = []

    /// First views arrive within this time of the very first one, µs. A node that answers later has joined, or was
    /// down.
    private static let firstViewWindow: Int64 = 3_000_000

    init(_ recording: Recording) {
        var seenObservers = Set<NodeName>()
        var seenServers = Set<NodeName>()
        var epochReporters = Set<NodeName>()
        var start: Int64?
        for entry in recording.entries {
            switch entry {
            case .view(let seen):
                let begun = start ?? seen.interval.before
                start = begun
                guard seen.interval.before.microsecondsLater(than: begun) <= FirstViews.firstViewWindow,
                    seenObservers.insert(seen.observer).inserted
                else { continue }
                views.append((seen.observer, seen.interval, seen.view))
                latest = max(latest, seen.interval.before)
            case .server(let server):
                if seenServers.insert(server.id).inserted { servers.append(server) }
            case .status(let status):
                let epoch = status.fields.first { $0.name == "cluster_current_epoch" }.flatMap { UInt64($0.value) }
                if let epoch, epochReporters.insert(status.observer).inserted {
                    currentEpoch = max(currentEpoch ?? 0, epoch)
                }
                recordLinkStatus(status, begun: start)
            case .note(let note):
                if cutOff.isEmpty, note.recordedAction == .cut { cutOff = Set(note.targets) }
            case .change, .silence: break
            }
        }
    }

    private mutating func recordLinkStatus(_ status: ObservedStatus, begun: Int64?) {
        func value(_ name: String) -> String? { status.fields.first { $0.name == name }?.value }
        guard let link = value("master_link_status") else { return }
        let isFirst = status.interval.before.microsecondsLater(than: begun ?? 0) <= FirstViews.firstViewWindow
        if link == "up" {
            // It was already syncing, so it counts as linked whenever it finishes.
            withoutMaster.remove(status.observer)
            linked.insert(status.observer)
        } else if isFirst, !linked.contains(status.observer), value("master_sync_in_progress") != "1" {
            withoutMaster.insert(status.observer)
        }
    }

    /// A node's line from its own view, or else from the first observer that knows it.
    func line(of name: NodeName) -> ClusterView.Node? {
        if let own = views.first(where: { $0.observer == name })?.view[name] { return own }
        return views.lazy.compactMap { $0.view[name] }.first
    }

    /// All known nodes, sorted by id.
    var everybody: [NodeName] { Set(views.flatMap { $0.view.nodes.map(\.id) }).sorted() }

    func isDown(_ name: NodeName) -> Bool {
        if views.contains(where: { $0.observer == name }) { return false }
        return views.contains { $0.view[name]?.flags.has([.failing, .noAddress]) ?? false }
    }

    mutating func add(caveat: String) { caveats.append(caveat) }

    /// When each observer last heard each node's pong, µs after the recording's start, at observer * count + subject;
    /// nil if unknown. Servers print it by their own wall clock.
    func pongTimes(_ names: [NodeName], startedAt: Int64) -> [Int64?] {
        var times = [Int64?](repeating: nil, count: names.count * names.count)
        for (row, observer) in names.enumerated() {
            guard let seen = views.first(where: { $0.observer == observer }) else { continue }
            for (column, subject) in names.enumerated() where column != row {
                guard let pong = seen.view[subject]?.pongReceived, pong.isValidTimestamp else { continue }
                times[row * names.count + column] = (pong * 1000).microsecondsLater(than: startedAt)
            }
        }
        return times
    }

    /// The last known tick of each node, µs after the recording's start. Pings are sent in ticks, and their pongs
    /// return within about a millisecond. A whole-second time came from gossip.
    func tickTimes(_ names: [NodeName], startedAt: Int64) -> [Int64?] {
        names.map { observer in
            let seen = views.first { $0.observer == observer }
            let pongs = seen?.view.nodes.map(\.pongReceived)
                .filter { $0.isValidTimestamp && $0 % 1000 != 0 }
            return pongs?.max().map { ($0 * 1000).microsecondsLater(than: startedAt) }
        }
    }
}

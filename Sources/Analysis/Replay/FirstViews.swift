import Recording
import RedisCluster

/// The state of the cluster at the start of a recording, from which a replay builds its model. A view is a reply to
/// CLUSTER NODES, and its observer is the server that gave it. `interval.before` is the time by which a reply arrived.
struct FirstViews {
    private(set) var views: [(observer: NodeName, interval: ObservedInterval, view: ClusterView)] = []
    private(set) var servers: [ObservedServer] = []
    /// The highest `cluster_current_epoch` in the servers' first reports; nil if none reported it.
    private(set) var currentEpoch: UInt64?
    /// When the last of the first views arrived, µs after the recording's start.
    private(set) var latest: Int64 = 0
    /// Sentences for the user about the parts of the state that the replay can't reproduce.
    private(set) var caveats: [String] = []
    /// Replicas whose first status shows no link to their master and no full resync in progress.
    private(set) var withoutMaster: Set<NodeName> = []
    /// Replicas that had a link. If they lose it later, the fault is the cause.
    private var linked: Set<NodeName> = []
    /// The nodes that the first noted network cut isolated. In the test lab, they are all nodes of one of its two
    /// hosts.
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
            case .view(let reply):
                let firstViewTime = start ?? reply.interval.before
                start = firstViewTime
                guard reply.interval.before.microsecondsLater(than: firstViewTime) <= FirstViews.firstViewWindow,
                    seenObservers.insert(reply.observer).inserted
                else { continue }
                views.append((reply.observer, reply.interval, reply.view))
                latest = max(latest, reply.interval.before)
            case .server(let server):
                if seenServers.insert(server.id).inserted { servers.append(server) }
            case .status(let status):
                let epoch = status.fields.first { $0.name == "cluster_current_epoch" }.flatMap { UInt64($0.value) }
                if let epoch, epochReporters.insert(status.observer).inserted {
                    currentEpoch = max(currentEpoch ?? 0, epoch)
                }
                recordLinkStatus(status, firstViewTime: start)
            case .note(let note):
                if cutOff.isEmpty, note.recordedAction == .cut { cutOff = Set(note.targets) }
            case .change, .silence: break
            }
        }
    }

    private mutating func recordLinkStatus(_ status: ObservedStatus, firstViewTime: Int64?) {
        func value(_ name: String) -> String? { status.fields.first { $0.name == name }?.value }
        guard let link = value("master_link_status") else { return }
        let isAtStart = status.interval.before.microsecondsLater(than: firstViewTime ?? 0) <= FirstViews.firstViewWindow
        if link == "up" {
            // It was already syncing, so it counts as linked whenever it finishes.
            withoutMaster.remove(status.observer)
            linked.insert(status.observer)
        } else if isAtStart, !linked.contains(status.observer), value("master_sync_in_progress") != "1" {
            withoutMaster.insert(status.observer)
        }
    }

    /// A node's line from its own view, or else from the first observer that knows it.
    func line(of name: NodeName) -> ClusterView.Node? {
        if let ownLine = views.first(where: { $0.observer == name })?.view[name] { return ownLine }
        return views.lazy.compactMap { $0.view[name] }.first
    }

    /// All known nodes, sorted by id.
    var everybody: [NodeName] { Set(views.flatMap { $0.view.nodes.map(\.id) }).sorted() }

    /// Whether the node gave no first view, and some observer flags it as failing or without an address.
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
            guard let reply = views.first(where: { $0.observer == observer }) else { continue }
            for (column, subject) in names.enumerated() where column != row {
                guard let pong = reply.view[subject]?.pongReceived, pong.isValidTimestamp else { continue }
                times[row * names.count + column] = (pong * 1000).microsecondsLater(than: startedAt)
            }
        }
        return times
    }

    /// When each node last ran clusterCron, µs after the recording's start; nil if unknown. Pings are sent from there
    /// and answered within about 1 ms, so the latest pong dates it. Whole-second pong times come from gossip, and are
    /// ignored.
    func tickTimes(_ names: [NodeName], startedAt: Int64) -> [Int64?] {
        names.map { observer in
            let reply = views.first { $0.observer == observer }
            let pongs = reply?.view.nodes.map(\.pongReceived)
                .filter { $0.isValidTimestamp && $0 % 1000 != 0 }
            return pongs?.max().map { ($0 * 1000).microsecondsLater(than: startedAt) }
        }
    }
}

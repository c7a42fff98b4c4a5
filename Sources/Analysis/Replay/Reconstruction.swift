package import ClusterModel
package import Recording
package import RedisCluster
package import SystemModel

/// Why a recording can't be replayed at all.
package struct ReplayError: Error, Sendable, Equatable, CustomStringConvertible {
    package let description: String

    package init(_ description: String) { self.description = description }
}

/// The cluster at the start of a recording, as far as the simulation can represent it.
package struct Reconstruction: Sendable {
    /// The given model's environment and storage, with the recording's topology, epochs, slots and configuration.
    package let model: SystemModel
    /// Ids by the simulation's process numbers: masters in the order of their slots, then replicas by id.
    package let names: [NodeName]
    /// When the last of the first views was read, µs after the recording's start.
    package let begins: Int64
    /// Describes what the recording shows but the simulation can't represent.
    package let caveats: [String]
    package let nodeTimeoutSource: NodeTimeoutSource
    /// Wall clock, µs since the epoch.
    private let startedAt: Int64
    private let pongTimes: [Int64?]
    private let tickTimes: [Int64?]

    /// - Parameters:
    ///   - base: the model that supplies the environment, storage and host latencies, and the configuration if the
    ///     recording has none.
    ///   - held: the directives, or `engine`, that keep the base's value regardless of the recording (`--set`).
    package init(_ recording: Recording, base: SystemModel, held: Set<String> = []) throws(ReplayError) {
        var first = FirstViews(recording)
        let roles = try InitialRoles(&first)
        var caveats = first.caveats
        names = roles.names
        begins = first.latest
        var model = base
        model.shape = ClusterShape(masters: roles.masters, attachments: roles.attachments)
        model.initialState = roles.initialState(first, &caveats)
        let unlinked = roles.names.enumerated().filter { first.withoutMaster.contains($0.element) }
        model.servers = ServerRecords()
        for (server, _) in unlinked { model.servers[server].report(.cannotTakeOver(.linkDown), from: .server) }
        model.deployment = .processes(roles.deployment(first, base: base.deployment))
        var configuration = RecordedConfiguration(base: base, held: held)
        configuration.read(first.servers, &caveats)
        configuration.estimateTimeout(recording, &caveats)
        nodeTimeoutSource = configuration.nodeTimeoutSource
        model.conf = configuration.conf
        model.engine = configuration.engine
        self.model = model
        startedAt = recording.header.startedAt
        pongTimes = first.pongTimes(names, startedAt: recording.header.startedAt)
        tickTimes = first.tickTimes(names, startedAt: recording.header.startedAt)
        self.caveats = caveats
    }

    /// The ages of pongs and ticks for a run whose first step comes `fault` µs after the recording's start. Nil if
    /// they are unknown, or if the fault comes so late that the first views say nothing about the pings by then.
    package func beginning(fault: Int64) -> ReplayStart? {
        let lead = fault.microsecondsLater(than: begins) * 1000
        let timeout = model.conf.nodeTimeout * 1_000_000
        guard lead > 0, lead <= timeout + ClusterSimulation.warmUp else { return nil }
        func age(_ time: Int64?) -> Int64? {
            guard let age = time.map({ begins.microsecondsLater(than: $0) }) else { return nil }
            return age >= 0 && age / 1000 <= model.conf.nodeTimeout ? age : nil
        }
        // `age` gives µs. The ages of pongs are needed in ms, and those of ticks in ns.
        let ages = pongTimes.map { age($0).map { $0 / 1000 } }
        guard ages.contains(where: { $0 != nil }) else { return nil }
        let wallClock = startedAt.addingReportingOverflow(begins)
        // Ignore a clock before the epoch or beyond the year 2100.
        guard !wallClock.overflow, (0...4_102_444_800_000_000).contains(wallClock.partialValue) else { return nil }
        return ReplayStart(
            lead: lead, wallClock: wallClock.partialValue, pongAges: ages,
            tickAges: tickTimes.map { age($0).map { $0 * 1000 } })
    }
}

/// The state of the cluster once every observer has answered.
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

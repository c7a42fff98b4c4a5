package import Recording
import RedisCluster

/// The terminal display of a running recording: a table of the servers, followed by the latest events. `add` takes the
/// new entries, and `lines` renders the current state.
package struct LiveTable {
    /// Each node's latest CLUSTER NODES.
    private var views: [NodeName: ClusterView] = [:]
    private var servers: [NodeName: ObservedServer] = [:]
    /// Why a node does not answer; no entry if it does.
    private var silences: [NodeName: ObservedSilence.Kind] = [:]
    private var clusterStates: [NodeName: String] = [:]
    /// The table's nodes, in the order of their discovery.
    private var nodesInOrder: [NodeName] = []
    private var events: [String] = []
    private var now: Int64 = 0

    /// The number of events that are shown.
    package static let eventCount = 12

    package init() {}

    package mutating func add(_ entries: [Recording.Entry]) {
        for entry in entries { add(entry) }
    }

    private mutating func add(_ entry: Recording.Entry) {
        now = max(now, entry.time)
        if let observer = entry.observer, !nodesInOrder.contains(observer) { nodesInOrder.append(observer) }
        switch entry {
        case .server(let server):
            servers[server.id] = server
        case .view(let seen): updateView(seen.view, by: seen.observer, at: seen.interval.before)
        case .change(let change):
            let earlier = views[change.observer] ?? ClusterView()
            updateView(earlier.applying(change), by: change.observer, at: change.interval.before)
        case .status(let status):
            for field in status.fields where field.name == "cluster_state" {
                if let old = clusterStates[status.observer], old != field.value {
                    addEvent(status.interval.before, "\(name(status.observer)) says cluster_state \(field.value)")
                }
                clusterStates[status.observer] = field.value
            }
        case .silence(let silence):
            silences[silence.observer] = silence.kind == .answers ? nil : silence.kind
            addEvent(silence.interval.before, "\(name(silence.observer)) \(LiveTable.phrase(silence.kind))")
        case .note(let note):
            addEvent(note.at, "note: \(note.text)")
        }
    }

    private mutating func updateView(_ view: ClusterView, by observer: NodeName, at time: Int64) {
        let earlier = views[observer]
        views[observer] = view
        for id in view.nodes.map(\.id) where !nodesInOrder.contains(id) && view[id]?.flags.has(.handshake) == false {
            nodesInOrder.append(id)
        }
        guard let earlier else { return }
        for transition in view.transitions(since: earlier) {
            addEvent(time, "\(name(observer)) sees \(name(transition.subject)): \(LiveTable.phrase(transition.change))")
        }
        // Drop the nodes that never answered and that no view lists any more.
        nodesInOrder.removeAll { id in servers[id] == nil && !views.values.contains { $0[id] != nil } }
    }

    private mutating func addEvent(_ time: Int64, _ text: String) {
        events.append("\(LiveTable.timestamp(time))  \(text)")
        if events.count > LiveTable.eventCount { events.removeFirst() }
    }

    // MARK: Display names

    /// The pod's name, or else the address, or else the start of the node ID.
    private func name(_ id: NodeName) -> String {
        if let pod = servers[id]?.pod { return pod }
        if let address = servers[id]?.address ?? views.values.lazy.compactMap({ $0[id]?.address }).first,
            address.port > 0
        {
            return "\(address.ip):\(address.port)"
        }
        return String(id.text.prefix(8))
    }

    private static func phrase(_ kind: ObservedSilence.Kind) -> String {
        switch kind {
        case .refused: "refuses"
        case .timeout: "is silent"
        case .loading: "is loading"
        case .answers: "answers again"
        }
    }

    private static func phrase(_ change: Transition.Change) -> String {
        switch change {
        case .appeared: "appeared"
        case .vanished: "vanished"
        case .flags(let from, let to): "\(from.text) -> \(to.text)"
        case .master(let from, let to): "replica of \(shortID(from)) -> \(shortID(to))"
        case .address(let from, let to): "\(from.text) -> \(to.text)"
        case .configEpoch(let from, let to): "epoch \(from) -> \(to)"
        case .slots(let from, let to): "\(count(from)) slots -> \(count(to))"
        case .link(_, let isUp): isUp ? "link is up" : "link is down"
        }
    }

    private static func shortID(_ node: NodeName?) -> String { node.map { String($0.text.prefix(8)) } ?? "-" }

    private static func count(_ slots: [ClosedRange<Int>]) -> Int { slots.reduce(0) { $0 + $1.count } }

    /// Formats µs since the start as `01:02:03.456`.
    private static func timestamp(_ time: Int64) -> String {
        func padded(_ number: Int64, _ width: Int) -> String {
            let digits = String(number)
            return String(repeating: "0", count: max(0, width - digits.count)) + digits
        }
        let ms = max(0, time) / 1000
        let hours = padded(ms / 3_600_000, 2)
        return "\(hours):\(padded(ms / 60_000 % 60, 2)):\(padded(ms / 1000 % 60, 2)).\(padded(ms % 1000, 3))"
    }

    // MARK: Lines

    /// The current table, with no line longer than `width` characters.
    package func lines(width: Int) -> [String] {
        var rows = [["NODE", "ID", "ROLE", "SLOTS", "EPOCH", "ANSWERS", "STATE", "OTHERS SAY", "WORKER"]]
        rows += nodesInOrder.map(row)
        let hasWorkers = rows.dropFirst().contains { $0.last != "" }
        if !hasWorkers { rows = rows.map { Array($0.dropLast()) } }
        let widths = rows[0].indices.map { column in rows.map { $0[column].count }.max() ?? 0 }
        var lines = rows.map { row in
            zip(row, widths).map { cell, columnWidth in
                cell + String(repeating: " ", count: columnWidth - cell.count)
            }.joined(separator: "  ")
        }
        lines += [""] + events
        return lines.map { String($0.prefix(max(1, width))) }
    }

    /// A node's line of CLUSTER NODES. For a silent node, an answering node's view is preferred to its own last one.
    private func currentLine(of id: NodeName) -> ClusterView.Node? {
        for observer in [id] + nodesInOrder where silences[observer] == nil {
            if let line = views[observer]?[id] { return line }
        }
        return views[id]?[id]
    }

    private func role(in line: ClusterView.Node?) -> String {
        guard let line else { return "?" }
        guard line.flags.has(.replica) else { return "master" }
        let master = line.master.map(name) ?? "-"
        return "replica of \(master)"
    }

    private func responsiveness(of id: NodeName) -> String {
        if let silence = silences[id] { return LiveTable.phrase(silence) }
        return views[id] == nil ? "not yet" : "yes"
    }

    private func row(_ id: NodeName) -> [String] {
        let line = currentLine(of: id)
        let slotCount = LiveTable.count(line?.slots ?? [])
        let epoch = line?.configEpoch ?? 0
        return [
            name(id), LiveTable.shortID(id), role(in: line), "\(slotCount)", "\(epoch)", responsiveness(of: id),
            clusterStates[id] ?? "?", failureReports(of: id), location(of: id),
        ]
    }

    /// How many answering nodes flag this node FAIL or PFAIL (`fail?`), or don't know it.
    private func failureReports(of id: NodeName) -> String {
        let observers = nodesInOrder.filter { $0 != id && silences[$0] == nil && views[$0] != nil }
        let lines = observers.compactMap { views[$0]?[id] }
        let failed = lines.count { $0.flags.has(.fail) }
        let suspected = lines.count { $0.flags.has(.pfail) }
        var words: [String] = []
        if failed > 0 { words.append("fail by \(failed)") }
        if suspected > 0 { words.append("fail? by \(suspected)") }
        if lines.count < observers.count { words.append("unknown to \(observers.count - lines.count)") }
        return words.isEmpty ? "ok" : words.joined(separator: ", ")
    }

    private func location(of id: NodeName) -> String {
        guard let server = servers[id] else { return "" }
        let worker = server.worker ?? ""
        guard let phase = server.podPhase, phase != "Running" else { return worker }
        return "\(worker) (\(phase))"
    }
}

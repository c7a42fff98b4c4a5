package import RedisCluster

/// A change in one observer's view, and the two replies between which it happened.
///
/// An observer is a server that the recorder polls, and its view is its reply to CLUSTER NODES.
package struct ObservedTransition: Sendable, Equatable {
    package var interval: ObservedInterval
    package var transition: Transition

    package init(interval: ObservedInterval, transition: Transition) {
        self.interval = interval
        self.transition = transition
    }
}

extension Recording {
    /// The changes in each observer's view, in the order in which they became known. Each observer's changes keep their
    /// order.
    ///
    /// An observer's first view is its initial state, not a change. After an outage, its new view is compared with the
    /// previous one.
    package var transitions: [ObservedTransition] {
        var views: [NodeName: ClusterView] = [:]
        var observed: [ObservedTransition] = []
        for entry in entries {
            guard let observer = entry.observer, let interval = entry.viewInterval else { continue }
            let earlier = views[observer]
            let later = entry.applied(to: earlier)
            views[observer] = later
            guard let earlier else { continue }
            for var transition in later.transitions(since: earlier) {
                transition.observer = observer
                observed.append(ObservedTransition(interval: interval, transition: transition))
            }
        }
        return observed
    }

    /// The last view of `observer` up to `time` (µs after the start); nil if it had none.
    package func view(of observer: NodeName, at time: Int64) -> ClusterView? {
        var view: ClusterView?
        for entry in entries where entry.observer == observer && entry.time <= time && entry.viewInterval != nil {
            view = entry.applied(to: view)
        }
        return view
    }

    /// All polled nodes, in the order of their first entry.
    package var observers: [NodeName] {
        var seenObservers: Set<NodeName> = []
        return entries.compactMap(\.observer).filter { seenObservers.insert($0).inserted }
    }

    package var notes: [Note] {
        entries.compactMap { if case .note(let note) = $0 { note } else { nil } }
    }

    /// The time of the last entry, µs after the start; 0 without entries.
    package var end: Int64 { entries.map(\.time).max() ?? 0 }
}

extension Recording.Entry {
    /// The interval of an entry that concerns a view.
    fileprivate var viewInterval: ObservedInterval? {
        switch self {
        case .view(let view): view.interval
        case .change(let change): change.interval
        case .server, .status, .silence, .note: nil
        }
    }

    /// The observer's view after this entry, given its previous view, if any.
    fileprivate func applied(to view: ClusterView?) -> ClusterView {
        switch self {
        case .view(let fullView): fullView.view
        case .change(let change): (view ?? ClusterView()).applying(change)
        case .server, .status, .silence, .note: view ?? ClusterView()
        }
    }
}

extension ClusterView {
    /// The view after a change: lines replaced in place, new ones at the end.
    package func applying(_ change: ObservedChange) -> ClusterView {
        var view = self
        view.nodes.removeAll { change.gone.contains($0.id) }
        for line in change.lines {
            if let index = view.nodes.firstIndex(where: { $0.id == line.id }) {
                view.nodes[index] = line
            } else {
                view.nodes.append(line)
            }
        }
        return view
    }

    /// The lines that differ from `earlier` in more than pings and pongs, and the removed nodes; nil if there are none.
    package func change(since earlier: ClusterView) -> (lines: [Node], gone: [NodeName])? {
        let earlierByID = Dictionary(earlier.nodes.map { ($0.id, $0) }) { first, _ in first }
        let lines = nodes.filter { $0.withoutPings != earlierByID[$0.id]?.withoutPings }
        let currentIDs = Set(nodes.map(\.id))
        let gone = earlier.nodes.map(\.id).filter { !currentIDs.contains($0) }
        return lines.isEmpty && gone.isEmpty ? nil : (lines, gone)
    }
}

extension ClusterView.Node {
    fileprivate var withoutPings: ClusterView.Node {
        var line = self
        line.pingSent = 0
        line.pongReceived = 0
        return line
    }
}

extension Recording {
    /// Every line that any observer showed, in the order in which it became known.
    package var shownLines: [(observer: NodeName, interval: ObservedInterval, line: ClusterView.Node)] {
        entries.flatMap { entry -> [(observer: NodeName, interval: ObservedInterval, line: ClusterView.Node)] in
            switch entry {
            case .view(let seen): seen.view.nodes.map { (seen.observer, seen.interval, $0) }
            case .change(let change): change.lines.map { (change.observer, change.interval, $0) }
            case .server, .status, .silence, .note: []
            }
        }
    }
}

extension ObservedStatus {
    /// The field that is 1 while a master pauses writes after SIGTERM, until its replicas have caught up.
    package static let shuttingDown: String = "shutting_down"
}

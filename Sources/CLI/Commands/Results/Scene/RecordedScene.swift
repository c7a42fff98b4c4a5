import Foundation
import Recording
import RedisCluster
import Replay
import SystemModel

/// A recording as a story with its picture, in the fields of `rehearse.timeline/v1`: what servers said of themselves
/// and each other, which of them answered, and from that which slots took writes.
struct RecordedScene {
    private struct Event {
        /// ns after the fault.
        let time: Int64
        let entries: [ResultEnvelope.Entry]
    }

    private let names: [NodeName]
    private let model: SystemModel
    private let cast: [RecordedServer]
    private let fault: Int64
    private let horizon: Int64
    private let actions: [(time: Int64, text: String)]

    private var views: SceneViews
    private var lines: [[NodeName: ClusterView.Node]]
    private var life: RecordedService
    private var beginning: [ResultEnvelope.Entry] = []
    private var story: [Event] = []
    private var changes: [Event] = []

    init(_ recording: Recording, _ replay: RecordingReplay) {
        names = replay.reconstruction.names
        model = replay.reconstruction.model
        let origin = replay.scenario.steps.first?.middle ?? replay.reconstruction.begins
        fault = origin
        horizon = replay.horizon
        let cast = RecordedServer.all(of: recording, names)
        self.cast = cast
        actions = replay.scenario.steps.map { step in
            let whom = step.targets.map { cast[$0].name }.joined(separator: ", ")
            return (step.middle.microsecondsLater(than: origin) * 1000, "\(whom) \(step.action.spoken)")
        }
        lines = Array(repeating: [:], count: names.count)
        let early = recording.entries.prefix { $0.time < origin }
        views = SceneViews(model.shape, views: [])
        life = RecordedService(model)
        for entry in early { _ = take(entry) }
        views = SceneViews(model.shape, views: lines.map { ClusterView(nodes: Array($0.values)) })
        beginning = before
        for action in actions { tell(action.time, nil, "FAULT: \(action.text)", []) }
        for entry in recording.entries.dropFirst(early.count) { show(entry) }
    }

    private func number(of name: NodeName) -> Int? { names.firstIndex(of: name) }

    // MARK: Reading

    /// The lines that an observer shows from now on, each with the one before.
    private mutating func take(
        _ entry: Recording.Entry
    ) -> (observer: Int, shown: [(old: ClusterView.Node?, new: ClusterView.Node)])? {
        guard let observer = entry.observer.flatMap(number) else { return nil }
        let new: [ClusterView.Node]
        switch entry {
        case .view(let seen): new = seen.view.nodes
        case .change(let change): new = change.lines
        case .silence(let silence):
            life.states[observer] = silence.kind
            return nil
        case .status(let status):
            guard let state = status.fields.first(where: { $0.name == "cluster_state" }) else { return nil }
            life.isOk[observer] = state.value == "ok"
            return nil
        case .server, .note: return nil
        }
        let shown = new.map { (old: lines[observer][$0.id], new: $0) }
        for line in new { lines[observer][line.id] = line }
        return (observer, shown)
    }

    private mutating func show(_ entry: Recording.Entry) {
        guard let observer = entry.observer.flatMap(number) else { return }
        let time = entry.time.microsecondsLater(than: fault) * 1000
        guard time <= horizon else { return }
        let (state, wasOk) = (life.states[observer], life.isOk[observer])
        if let (_, shown) = take(entry) {
            for line in shown { show(line.new, after: line.old, by: observer, at: time) }
        }
        if life.states[observer] != state {
            let state = life.states[observer]
            changes.append(
                Event(time: time, entries: [server(observer), ("state", .text(RecordedService.name(state)))]))
            tell(time, nil, "\(cast[observer].name) \(RecordedService.words(state))", [])
        }
        if life.isOk[observer] != wasOk {
            let state = life.isOk[observer] ? "ok" : "fail"
            changes.append(Event(time: time, entries: [server(observer), ("clusterState", .text(state))]))
            tell(time, observer, "turns to cluster_state:\(state)", [])
        }
        for reply in life.replies(views, at: time) { changes.append(Event(time: time, entries: answer(reply))) }
    }

    private mutating func show(
        _ line: ClusterView.Node, after old: ClusterView.Node?, by observer: Int, at time: Int64
    ) {
        guard let change = views.learn(line, by: observer) else { return }
        changes.append(Event(time: time, entries: StoryScene.told(change) { cast[$0].name }))
        let words: String
        switch change {
        case .role(let server, let isMaster, let shard):
            if isMaster { life.owners[shard] = server }
            words = isMaster ? "is a master" : "is a replica"
        case .opinion(let subject, _, let opinion):
            words =
                switch opinion {
                case .well: "no longer suspects \(cast[subject].name)"
                case .suspected: "suspects \(cast[subject].name) (fail?)"
                case .failed: "counts \(cast[subject].name) as failed (fail)"
                }
        }
        tell(time, observer, words, [(old?.text ?? "", line.text)])
    }

    private mutating func tell(_ time: Int64, _ who: Int?, _ text: String, _ nodes: [(old: String, new: String)]) {
        story.append(
            Event(
                time: time,
                entries: [
                    ("who", who.map { .text(cast[$0].name) } ?? .null), ("text", .text(text)),
                    (
                        "clusterNodes",
                        .list(nodes.map { .object([("before", .text($0.old)), ("after", .text($0.new))]) })
                    ),
                ]))
    }

    // MARK: Writing

    private func server(_ number: Int) -> ResultEnvelope.Entry { ("server", .text(cast[number].name)) }

    private func answer(_ reply: RecordedService.Reply) -> [ResultEnvelope.Entry] {
        [
            ("slots", .text(reply.slots)), ("master", reply.master.map { .text(cast[$0].name) } ?? .null),
            ("clients", .text(reply.text)),
        ]
    }

    private var before: [ResultEnvelope.Entry] {
        mutating get {
            let machines = Set(cast.map(\.machine)).sorted { $0.compare($1, options: .numeric) == .orderedAscending }
            let servers = cast.indices.map { server in
                Document.object([
                    ("name", .text(cast[server].name)), ("shard", .integer(views.shards[server])),
                    ("role", .text(views.isMaster[server] ? "master" : "replica")),
                    ("machine", .text(cast[server].machine)),
                    ("state", .text(RecordedService.name(life.states[server]))),
                    ("clusterState", .text(life.isOk[server] ? "ok" : "fail")),
                    ("suspectedBy", .texts(views.observers(of: server, thinking: .suspected).map { cast[$0].name })),
                    ("failedFor", .texts(views.observers(of: server, thinking: .failed).map { cast[$0].name })),
                ])
            }
            let slots = life.replies(views, at: -1).map { reply in
                Document.object([("shard", .integer(reply.shard))] + answer(reply))
            }
            let own = cast.indices.map { server in
                Document.object([
                    ("who", .text(cast[server].name)),
                    ("line", lines[server][names[server]].map { .text($0.text) } ?? .null),
                ])
            }
            return [
                ("before", .list(own)),
                ("machines", .list(machines.map { .object([("name", .text($0)), ("zone", .null), ("kind", .null)]) })),
                ("servers", .list(servers)), ("slots", .list(slots)),
            ]
        }
    }

    private static func list(_ events: [Event]) -> Document {
        let sorted = events.enumerated().sorted { ($0.element.time, $0.offset) < ($1.element.time, $1.offset) }
        return .list(sorted.map { .object([("time", .milliseconds($0.element.time))] + $0.element.entries) })
    }

    var document: Document {
        let (unserved, isServed) = life.unserved(until: horizon)
        return .object(
            [
                ("horizon", .milliseconds(horizon)), ("recovered", .boolean(isServed)),
                ("anySlotUnserved", .milliseconds(unserved)), ("promotions", .integer(life.owners.count)),
            ] + beginning + [("story", Self.list(story)), ("changes", Self.list(changes))])
    }
}

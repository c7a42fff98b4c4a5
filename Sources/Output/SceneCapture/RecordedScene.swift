package import Recording
import RedisCluster
package import Replay
package import Results
import SystemModel
import Wording

/// A recording as a story with its picture, in the fields of `rehearse.timeline/v1`: the servers' views of themselves
/// and each other, which servers responded, and hence which slots accepted writes.
package struct RecordedScene {

    private let names: [NodeName]
    private let model: SystemModel
    private let cast: [RecordedServer]
    private let fault: Int64
    private let horizon: Int64
    private let actions: [(time: Int64, text: String)]

    private var views: SceneViews
    private var lines: [[NodeName: ClusterView.Node]]
    private var life: RecordedService
    private var initialLines: [InitialNodeLine] = []
    private var initialServers: [Scene.Server] = []
    private var initialSlots: [ReplayResult.SlotRange] = []
    private var story: [StoryEvent] = []
    private var changes: [SceneChange] = []

    package init(_ recording: Recording, _ replay: RecordingReplay) {
        names = replay.reconstruction.names
        model = replay.reconstruction.model
        let origin = replay.scenario.steps.first?.middle ?? replay.reconstruction.begins
        fault = origin
        horizon = replay.horizon
        let cast = RecordedServer.all(of: recording, names)
        self.cast = cast
        actions = replay.scenario.steps.map { step in
            let whom = step.targets.map { cast[$0].name }.joined(separator: ", ")
            return (step.middle.microsecondsLater(than: origin) * 1000, "\(whom) \(step.action.displayName)")
        }
        lines = Array(repeating: [:], count: names.count)
        let early = recording.entries.prefix { $0.time < origin }
        views = SceneViews(model.shape, views: [])
        life = RecordedService(model)
        for entry in early { _ = take(entry) }
        views = SceneViews(model.shape, views: lines.map { ClusterView(nodes: Array($0.values)) })
        noteBeginning()
        for action in actions { addLine(action.time, nil, "FAULT: \(action.text)", []) }
        for entry in recording.entries.dropFirst(early.count) { show(entry) }
    }

    private func number(of name: NodeName) -> Int? { names.firstIndex(of: name) }

    // MARK: Reading

    /// Takes an observer's new lines, each with its previous version.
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
        let state = life.states[observer]
        let wasOk = life.isOk[observer]
        if let (_, shown) = take(entry) {
            for line in shown { show(line.new, after: line.old, by: observer, at: time) }
        }
        if life.states[observer] != state {
            let state = life.states[observer]
            note(.state(server: name(observer), RecordedService.sceneState(state)), at: time)
            addLine(time, nil, "\(cast[observer].name) \(RecordedService.phrase(state))", [])
        }
        if life.isOk[observer] != wasOk {
            let state: Scene.ClusterState = life.isOk[observer] ? .ok : .fail
            note(.clusterState(server: name(observer), state), at: time)
            addLine(time, observer, "changes to cluster_state:\(state.rawValue)", [])
        }
        for reply in life.replies(views, at: time) {
            note(.slots(reply.slots, master: reply.master.map(name), reply: reply.text), at: time)
        }
    }

    private mutating func show(
        _ line: ClusterView.Node, after old: ClusterView.Node?, by observer: Int, at time: Int64
    ) {
        guard let change = views.learn(line, by: observer) else { return }
        note(change.event(naming: name), at: time)
        let phrase: String
        switch change {
        case .role(let server, let isMaster, let shard):
            if isMaster { life.owners[shard] = server }
            phrase = isMaster ? "is a master" : "is a replica"
        case .opinion(let subject, _, let opinion):
            phrase =
                switch opinion {
                case .well: "no longer suspects \(cast[subject].name)"
                case .suspected: "suspects \(cast[subject].name) (fail?)"
                case .failed: "counts \(cast[subject].name) as failed (fail)"
                }
        }
        addLine(time, observer, phrase, [(old?.text ?? "", line.text)])
    }

    private mutating func addLine(_ time: Int64, _ who: Int?, _ text: String, _ nodes: [(old: String, new: String)]) {
        story.append(
            StoryEvent(
                time: time.inMilliseconds, who: who.map(name), text: text,
                clusterNodes: nodes.map { .init(before: $0.old, after: $0.new) }))
    }

    // MARK: Writing

    private func name(_ server: Int) -> String { cast[server].name }

    private mutating func note(_ event: SceneChange.Event, at time: Int64) {
        changes.append(SceneChange(time: time.inMilliseconds, event: event))
    }

    private mutating func noteBeginning() {
        initialLines = cast.indices.map { InitialNodeLine(who: name($0), line: lines[$0][names[$0]]?.text) }
        initialServers = cast.indices.map { server in
            views.server(
                server, on: cast[server].worker, RecordedService.sceneState(life.states[server]),
                isOk: life.isOk[server],
                naming: name)
        }
        initialSlots = life.replies(views, at: -1).map { reply in
            ReplayResult.SlotRange(
                shard: reply.shard, slots: reply.slots, master: reply.master.map(name), clients: reply.text)
        }
    }

    package var timeline: ReplayResult.Timeline {
        let (unserved, isServed) = life.unserved(until: horizon)
        let workers = Set(cast.map(\.worker)).sorted { $0.precedesNumerically($1) }
        // Sorting is stable, so events of one moment keep their order.
        return ReplayResult.Timeline(
            horizon: horizon.inMilliseconds, recovered: isServed, anySlotUnserved: unserved.inMilliseconds,
            promotions: life.owners.count, before: initialLines,
            machines: workers.map { Scene.Machine(name: $0, zone: nil, kind: nil) }, servers: initialServers,
            slots: initialSlots, story: story.sorted { $0.time < $1.time },
            changes: changes.sorted { $0.time < $1.time })
    }
}

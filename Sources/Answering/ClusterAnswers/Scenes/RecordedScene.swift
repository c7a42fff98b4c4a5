package import Documents
package import Recording
import RedisCluster
package import Replay
import SystemModel
import Wording

/// Converts a recording of a real cluster to a timeline in the format `rehearse.timeline/v1`: a list of events in words
/// (the story), and the data to animate them (the scene).
///
/// It follows the servers' CLUSTER NODES, which servers responded, and hence which slots accepted writes. Servers are
/// identified by their index in `names`. Times are in ns after the fault, unless stated otherwise.
package struct RecordedScene {
    private let names: [NodeName]
    private let model: SystemModel
    private let servers: [RecordedServer]
    /// On the recording's clock, in µs.
    private let faultTime: Int64
    private let horizon: Int64
    private let downtime: RecordedDowntime
    /// The injected faults, in words.
    private let actions: [(time: Int64, text: String)]

    private var views: SceneViews
    /// Each server's latest CLUSTER NODES lines, by node ID.
    private var lines: [[NodeName: ClusterView.Node]]
    private var service: RecordedService
    private var initialLines: [InitialNodeLine] = []
    private var initialServers: [Scene.Server] = []
    private var initialSlots: [RecordedSlots] = []
    private var story: [StoryEvent] = []
    private var changes: [SceneChange] = []

    package init(_ recording: Recording, _ replay: RecordingReplay) {
        names = replay.reconstruction.names
        model = replay.reconstruction.model
        let origin = replay.scenario.steps.first?.middle ?? replay.reconstruction.begins
        faultTime = origin
        horizon = replay.horizon
        downtime = replay.downtime
        let servers = RecordedServer.all(of: recording, names)
        self.servers = servers
        actions = replay.scenario.steps.map { step in
            let targetNames = step.targets.map { servers[$0].name }.joined(separator: ", ")
            return (step.middle.microsecondsLater(than: origin) * 1000, "\(targetNames) \(step.action.displayName)")
        }
        lines = Array(repeating: [:], count: names.count)
        let beforeFault = recording.entries.prefix { $0.time < origin }
        // Replay the entries before the fault to find the initial state. Until then, the views are a placeholder.
        views = SceneViews(model.shape, views: [])
        service = RecordedService(model)
        for entry in beforeFault { _ = apply(entry) }
        views = SceneViews(model.shape, views: lines.map { ClusterView(nodes: $0.values.sorted { $0.id < $1.id }) })
        recordInitialState()
        for action in actions { addStoryEvent(action.time, nil, "FAULT: \(action.text)", []) }
        for entry in recording.entries.dropFirst(beforeFault.count) { record(entry) }
    }

    private func serverIndex(of name: NodeName) -> Int? { names.firstIndex(of: name) }

    // MARK: Reading

    /// Updates the state of the server that made an entry. For CLUSTER NODES, it returns each new line with its
    /// previous version.
    private mutating func apply(
        _ entry: Recording.Entry
    ) -> (observer: Int, updatedLines: [(old: ClusterView.Node?, new: ClusterView.Node)])? {
        guard let observer = entry.observer.flatMap(serverIndex) else { return nil }
        let new: [ClusterView.Node]
        switch entry {
        case .view(let snapshot): new = snapshot.view.nodes
        case .change(let change): new = change.lines
        case .silence(let silence):
            // A server that the recorder can't ask may still serve its clients.
            if !silence.isRefusal { service.states[observer] = silence.kind }
            return nil
        case .status(let status):
            guard let state = status.fields.first(where: { $0.name == "cluster_state" }) else { return nil }
            service.isOk[observer] = state.value == "ok"
            return nil
        case .server, .note: return nil
        }
        let updatedLines = new.map { (old: lines[observer][$0.id], new: $0) }
        for line in new { lines[observer][line.id] = line }
        return (observer, updatedLines)
    }

    /// Applies an entry after the fault, and adds its effects to the story and the scene.
    private mutating func record(_ entry: Recording.Entry) {
        guard let observer = entry.observer.flatMap(serverIndex) else { return }
        let time = entry.time.microsecondsLater(than: faultTime) * 1000
        guard time <= horizon else { return }
        let previousState = service.states[observer]
        let wasOk = service.isOk[observer]
        if let (_, updatedLines) = apply(entry) {
            for line in updatedLines { record(line.new, after: line.old, by: observer, at: time) }
        }
        if service.states[observer] != previousState {
            let state = service.states[observer]
            addChange(.state(server: name(observer), RecordedService.sceneState(state)), at: time)
            addStoryEvent(time, nil, "\(servers[observer].name) \(RecordedService.phrase(state))", [])
        }
        if service.isOk[observer] != wasOk {
            let state: Scene.ClusterState = service.isOk[observer] ? .ok : .fail
            addChange(.clusterState(server: name(observer), state), at: time)
            addStoryEvent(time, observer, "changes to cluster_state:\(state.rawValue)", [])
        }
        for reply in service.replies(views) {
            addChange(.slots(reply.slots, master: reply.master.map(name), reply: reply.text), at: time)
        }
    }

    private mutating func record(
        _ line: ClusterView.Node, after old: ClusterView.Node?, by observer: Int, at time: Int64
    ) {
        guard let change = views.learn(line, by: observer) else { return }
        addChange(change.event(naming: name), at: time)
        let phrase: String
        switch change {
        case .role(let server, let isMaster, let shard):
            if isMaster { service.owners[shard] = server }
            phrase = isMaster ? "is a master" : "is a replica"
        case .opinion(let subject, _, let opinion):
            phrase =
                switch opinion {
                case .well: "no longer suspects \(servers[subject].name)"
                case .suspected: "suspects \(servers[subject].name) (fail?)"
                case .failed: "counts \(servers[subject].name) as failed (fail)"
                }
        }
        addStoryEvent(time, observer, phrase, [(old?.text ?? "", line.text)])
    }

    /// `who` is the server that reports the event, if any. `nodes` holds the CLUSTER NODES lines that changed.
    private mutating func addStoryEvent(
        _ time: Int64, _ who: Int?, _ text: String, _ nodes: [(old: String, new: String)]
    ) {
        story.append(
            StoryEvent(
                time: time.inMilliseconds, who: who.map(name), text: text,
                clusterNodes: nodes.map { .init(before: $0.old, after: $0.new) }))
    }

    // MARK: Writing

    private func name(_ server: Int) -> String { servers[server].name }

    private mutating func addChange(_ event: SceneChange.Event, at time: Int64) {
        changes.append(SceneChange(time: time.inMilliseconds, event: event))
    }

    private mutating func recordInitialState() {
        initialLines = servers.indices.map { InitialNodeLine(who: name($0), line: lines[$0][names[$0]]?.text) }
        initialServers = servers.indices.map { server in
            views.server(
                server, on: servers[server].worker, RecordedService.sceneState(service.states[server]),
                isOk: service.isOk[server],
                naming: name)
        }
        initialSlots = service.replies(views).map { reply in
            RecordedSlots(
                shard: reply.shard, slots: reply.slots, master: reply.master.map(name), clients: reply.text)
        }
    }

    package var timeline: RecordedTimeline {
        let workers = Set(servers.map(\.worker)).sorted { $0.precedesNumerically($1) }
        // Sorting is stable, so events of one moment keep their order.
        return RecordedTimeline(
            horizon: horizon.inMilliseconds, recovered: downtime.isOver, anySlotUnserved: downtime.total.inMilliseconds,
            promotions: service.owners.count, before: initialLines,
            machines: workers.map { Scene.Machine(name: $0, zone: nil, kind: nil) }, servers: initialServers,
            slots: initialSlots, story: story.sorted { $0.time < $1.time },
            changes: changes.sorted { $0.time < $1.time })
    }
}

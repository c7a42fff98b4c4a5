package import ClusterModel
package import Documents
import RedisCluster
import SystemModel

/// One simulated run as a list of events in words (its story), with the data to animate it (its scene): the initial
/// placement, and each change with its time.
///
/// The run is simulated three times with the same random numbers, to observe the servers' views, which servers are
/// alive, and the replies that clients get at the moments found by the first pass. Observing does not change the run.
package struct StoryScene {
    package let story: Story
    private let model: SystemModel
    private let names: [String]
    private let workers: SceneWorkers
    /// Each server's initial CLUSTER NODES, and the times at which it stops or resumes responding.
    private let watch: Watch
    private let states: [SceneObserver.StateChange]
    private let observer: SceneObserver
    private let clientReplies: [(time: Int64, part: Int, reply: SceneObserver.Reply)]
    private let outages: [SceneWorkers.Outage]
    /// The slot ranges at the end of the run. Each has one owner at a time. A `part` is an index into this array.
    private let pieces: [SlotPiece]
    /// Workers that are single points of failure at the end of the run.
    package let fatalWorkers: [String]

    /// - Parameter names: the servers' names, if they differ from those in the model.
    package init(of runNumber: Int, in simulation: ClusterSimulation, names: [String]? = nil) {
        model = simulation.model
        self.names = names ?? (0..<simulation.model.shape.nodes).map(simulation.model.name(ofProcess:))
        workers = SceneWorkers(model.deployment)
        // First pass: the story, the owners of the slots, and each server's cluster_state.
        simulation.recorder.keepsServing = true
        story = simulation.trace(run: runNumber)
        simulation.recorder.keepsServing = false
        pieces = simulation.slotPieces
        let serving = StoryScene.inOrder(simulation.recorder.servingChanges, \.time)
        states = StoryScene.inOrder(
            simulation.recorder.observations.compactMap { time, process, observation in
                switch observation.kind {
                case .stateOk: SceneObserver.StateChange(time: time, process: process, isOk: true)
                case .stateFail: SceneObserver.StateChange(time: time, process: process, isOk: false)
                default: nil
                }
            }, \.time)
        // Second pass: which servers respond.
        _ = simulation.watch(runNumber)
        watch = simulation.watch
        // Third pass: the placement and the clients' replies, at every time when something happened.
        let moments = story.lines.map(\.time) + serving.map(\.time) + watch.answers.map(\.time)
        var observer = SceneObserver(at: moments, states: states, serving: serving, pieces: pieces)
        _ = simulation.replicate(runNumber, observedBy: &observer, from: SceneObserver.beforeFault)
        self.observer = observer
        fatalWorkers = simulation.fatalWorkers.compactMap(workers.name)
        clientReplies = observer.clientReplies
        let moves = observer.moves
        outages =
            simulation.scenario.map { scenario in
                SceneWorkers.outages(in: scenario, targets: simulation.watch.targets) { server, time in
                    StoryScene.worker(of: server, before: time, moves)
                }
            } ?? []
    }

    /// Sorts stably by time. Records can be out of order, because a server that saves a file runs ahead of the others.
    private static func inOrder<Element>(_ elements: [Element], _ time: (Element) -> Int64) -> [Element] {
        elements.enumerated().sorted { (time($0.element), $0.offset) < (time($1.element), $1.offset) }.map(\.element)
    }

    /// -1 if the server has no worker at that time.
    private static func worker(of server: Int, before time: Int64, _ moves: [SceneObserver.Move]) -> Int {
        moves.last { $0.process == server && $0.time < max(time, 0) }?.worker ?? -1
    }

    private func name(_ server: Int) -> String { names[server] }
}

/// Builds the `Scene`, whose format is described in docs/schemas.
extension StoryScene {
    private struct Change {
        /// ns after the fault.
        let time: Int64
        let event: SceneChange.Event
    }

    /// The initial state and all changes, in chronological order.
    package var complete: Scene {
        var views = SceneViews(model.shape, views: watch.beginning)
        let servers = servers(views)
        let slots = slots(views)
        let viewChanges = story.lines.flatMap { line in
            views.learn(line).map { Change(time: line.time, event: $0.event(naming: name)) }
        }
        let allChanges = viewChanges + livenessChanges + stateChanges + moves + outageChanges + replyChanges
        return Scene(
            machines: usedWorkers, servers: servers, slots: slots,
            changes: StoryScene.inOrder(allChanges, \.time).map {
                SceneChange(time: $0.time.inMilliseconds, event: $0.event)
            })
    }

    /// The scene without the servers' changing views, which is enough for pictures of the start and the end.
    package var picture: Scene {
        var scene = complete
        scene.changes.removeAll { change in
            switch change.event {
            case .opinion, .clusterState: true
            case .state, .role, .move, .machine, .slots: false
            }
        }
        return scene
    }

    // MARK: Before the fault

    private var usedWorkers: [Scene.Machine] {
        let used = Set(observer.moves.map(\.worker))
        return workers.names.indices.filter(used.contains).map { worker in
            let zone = workers.zone(worker)
            return Scene.Machine(name: workers.names[worker], zone: zone?.name, kind: zone?.kind)
        }
    }

    private func servers(_ views: SceneViews) -> [Scene.Server] {
        (0..<model.shape.nodes).map { server in
            views.server(
                server, on: workers.name(StoryScene.worker(of: server, before: 0, observer.moves)),
                watch.beginning[server].nodes.isEmpty ? .down : .running, isOk: observer.wasOk[server], naming: name)
        }
    }

    private func slots(_ views: SceneViews) -> [Scene.SlotRange] {
        pieces.indices.sorted { pieces[$0].slots.lowerBound < pieces[$1].slots.lowerBound }.map { piece in
            // The first observation has a reply for each piece.
            let reply = clientReplies.first { $0.part == piece }?.reply ?? SceneObserver.Reply()
            return Scene.SlotRange(
                slots: slotText(piece), shard: views.shards[pieces[piece].master], master: master(of: reply),
                clients: reply.text)
        }
    }

    private func slotText(_ piece: Int) -> String {
        model.initialState.slotText(of: pieces[piece].slots)
    }

    private func master(of reply: SceneObserver.Reply) -> String? { reply.master < 0 ? nil : name(reply.master) }

    // MARK: After the fault

    private var livenessChanges: [Change] {
        watch.answers.filter { $0.time >= 0 }.map { answer in
            let state: Scene.ServerState =
                switch answer.kind {
                case .answers: .running
                case .refuses: .down
                case .loading: .loading
                case .saving: .saving
                case .silent: isWorkerOff(answer.process, at: answer.time) ? .down : .frozen
                }
            return Change(time: answer.time, event: .state(server: name(answer.process), state))
        }
    }

    private func isWorkerOff(_ server: Int, at time: Int64) -> Bool {
        let worker = StoryScene.worker(of: server, before: time, observer.moves)
        return outages.contains { outage in
            guard outage.worker == worker, outage.state == .off else { return false }
            return outage.from <= time && time < (outage.until ?? .max)
        }
    }

    private var stateChanges: [Change] {
        states.map { change in
            Change(time: change.time, event: .clusterState(server: name(change.process), change.isOk ? .ok : .fail))
        }
    }

    private var moves: [Change] {
        observer.moves.filter { $0.time >= 0 }.map { move in
            Change(time: move.time, event: .move(server: name(move.process), machine: workers.name(move.worker)))
        }
    }

    private var outageChanges: [Change] {
        outages.flatMap { outage -> [Change] in
            let worker = workers.name(outage.worker)
            let begin = Change(time: outage.from, event: .machine(worker, outage.state))
            guard let end = outage.until else { return [begin] }
            return [begin, Change(time: end, event: .machine(worker, .up))]
        }
    }

    private var replyChanges: [Change] {
        clientReplies.filter { $0.time >= 0 }.map { answer in
            Change(
                time: answer.time,
                event: .slots(slotText(answer.part), master: master(of: answer.reply), reply: answer.reply.text))
        }
    }
}

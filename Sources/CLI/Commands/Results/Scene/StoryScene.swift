import ClusterModel
import RedisCluster
import SystemModel

/// What a picture of a story needs beside its words: who is where as it begins, and what changes at which moment.
///
/// The replication runs three times with the same random numbers, each time with other questions: what its servers say,
/// which servers are alive, and what replies clients get at the moments found by the first run. Observing does not
/// change the run.
struct StoryScene {
    let story: Story
    private let model: SystemModel
    private let names: [String]
    private let machines: SceneMachines
    private let watch: Watch
    private let states: [SceneWitness.StateChange]
    private let witness: SceneWitness
    private let heard: [(time: Int64, part: Int, reply: SceneWitness.Reply)]
    private let outages: [SceneMachines.Outage]
    private let pieces: [SlotPiece]
    /// Those whose loss alone would take slots for good as it ends.
    let fatalMachines: [String]

    /// - Parameter names: of the servers, where they are not called as the model says.
    init(of replication: Int, in simulation: ClusterSimulation, names: [String]? = nil) {
        model = simulation.model
        self.names = names ?? (0..<simulation.model.shape.nodes).map(simulation.model.name(ofProcess:))
        machines = SceneMachines(model.deployment)
        simulation.recorder.keepsServing = true
        story = simulation.tell(replication)
        simulation.recorder.keepsServing = false
        pieces = simulation.slotPieces
        let serving = StoryScene.inOrder(simulation.recorder.servingChanges, \.time)
        states = StoryScene.inOrder(
            simulation.recorder.observations.compactMap { time, process, observation in
                switch observation.kind {
                case .stateOk: SceneWitness.StateChange(time: time, process: process, isOk: true)
                case .stateFail: SceneWitness.StateChange(time: time, process: process, isOk: false)
                default: nil
                }
            }, \.time)
        _ = simulation.watch(replication)
        watch = simulation.watch
        let moments = story.lines.map(\.time) + serving.map(\.time) + watch.answers.map(\.time)
        var witness = SceneWitness(at: moments, states: states, serving: serving, pieces: pieces)
        _ = simulation.replicate(replication, observedBy: &witness, from: SceneWitness.beforeFault)
        self.witness = witness
        fatalMachines = simulation.fatalMachines.compactMap(machines.name)
        heard = witness.heard
        let moves = witness.moves
        outages =
            simulation.scenario.map { scenario in
                SceneMachines.outages(in: scenario, targets: simulation.watch.targets) { server, time in
                    StoryScene.machine(of: server, before: time, moves)
                }
            } ?? []
    }

    /// Servers run ahead of each other by the length of a save.
    private static func inOrder<Element>(_ elements: [Element], _ time: (Element) -> Int64) -> [Element] {
        elements.enumerated().sorted { (time($0.element), $0.offset) < (time($1.element), $1.offset) }.map(\.element)
    }

    private static func machine(of server: Int, before time: Int64, _ moves: [SceneWitness.Move]) -> Int {
        moves.last { $0.process == server && $0.time < max(time, 0) }?.machine ?? -1
    }

    private func name(_ server: Int) -> String { names[server] }
}

/// Described in docs/results.md.
extension StoryScene {
    typealias Entry = (key: String, value: Document)

    private struct Change {
        let time: Int64
        let entries: [Entry]
    }

    var entries: [Entry] { entries { _ in true } }

    /// Enough for pictures of the beginning and of the end: without what servers thought on the way.
    var picture: Document {
        .object(entries { change in !change.entries.contains { $0.key == "seen" || $0.key == "clusterState" } })
    }

    private func entries(_ isKept: (Change) -> Bool) -> [Entry] {
        var views = SceneViews(model.shape, views: watch.beginning)
        let servers = servers(views)
        let slots = slots(views)
        let changes = story.lines.flatMap { line in
            views.learn(line).map { Change(time: line.time, entries: StoryScene.told($0, name)) }
        }
        let all = changes + lives + stateChanges + moves + outageChanges + answers
        return [
            ("machines", .list(usedMachines)), ("servers", .list(servers)), ("slots", .list(slots)),
            (
                "changes",
                .list(
                    StoryScene.inOrder(all.filter(isKept), \.time).map { change in
                        .object([("time", .milliseconds(change.time))] + change.entries)
                    })
            ),
        ]
    }

    // MARK: Before the fault

    private var usedMachines: [Document] {
        let used = Set(witness.moves.map(\.machine))
        return machines.names.indices.filter(used.contains).map { machine in
            let zone = machines.zone(machine)
            return .object([
                ("name", .text(machines.names[machine])), ("zone", text(zone?.name)), ("kind", text(zone?.kind)),
            ])
        }
    }

    private func servers(_ views: SceneViews) -> [Document] {
        (0..<model.shape.nodes).map { server in
            .object([
                ("name", .text(name(server))), ("shard", .integer(views.shards[server])),
                ("role", .text(views.isMaster[server] ? "master" : "replica")),
                ("machine", text(machines.name(StoryScene.machine(of: server, before: 0, witness.moves)))),
                ("state", .text(watch.beginning[server].nodes.isEmpty ? "down" : "running")),
                ("clusterState", .text(witness.wasOk[server] ? "ok" : "fail")),
                ("suspectedBy", .texts(views.observers(of: server, thinking: .suspected).map(name))),
                ("failedFor", .texts(views.observers(of: server, thinking: .failed).map(name))),
            ])
        }
    }

    private func slots(_ views: SceneViews) -> [Document] {
        pieces.indices.sorted { pieces[$0].slots.lowerBound < pieces[$1].slots.lowerBound }.map { piece in
            // The first look found one for each.
            let reply = heard.first { $0.part == piece }?.reply ?? SceneWitness.Reply()
            return .object([
                ("slots", .text(range(piece))), ("shard", .integer(views.shards[pieces[piece].master])),
                ("master", master(of: reply)), ("clients", .text(reply.text)),
            ])
        }
    }

    private func range(_ piece: Int) -> String {
        let slots = pieces[piece].slots
        return slots.count == 1 ? "\(slots.lowerBound)" : "\(slots.lowerBound)-\(slots.upperBound)"
    }

    private func master(of reply: SceneWitness.Reply) -> Document {
        reply.master < 0 ? .null : .text(name(reply.master))
    }

    private func text(_ text: String?) -> Document { text.map { .text($0) } ?? .null }

    // MARK: From the fault on

    static func told(_ change: SceneViews.Change, _ name: (Int) -> String) -> [Entry] {
        switch change {
        case .role(let server, let isMaster, let shard):
            [
                ("server", .text(name(server))), ("role", .text(isMaster ? "master" : "replica")),
                ("shard", .integer(shard)),
            ]
        case .opinion(let server, let observer, let opinion):
            [("server", .text(name(server))), ("seen", .text(opinion.rawValue)), ("by", .text(name(observer)))]
        }
    }

    private var lives: [Change] {
        watch.answers.filter { $0.time >= 0 }.map { answer in
            let state =
                switch answer.kind {
                case .answers: "running"
                case .refuses: "down"
                case .loading: "loading"
                case .silent: isOff(answer.process, at: answer.time) ? "down" : "frozen"
                }
            return Change(
                time: answer.time, entries: [("server", .text(name(answer.process))), ("state", .text(state))])
        }
    }

    private func isOff(_ server: Int, at time: Int64) -> Bool {
        let machine = StoryScene.machine(of: server, before: time, witness.moves)
        return outages.contains { outage in
            outage.machine == machine && outage.state == "off" && outage.from <= time && time < outage.until ?? .max
        }
    }

    private var stateChanges: [Change] {
        states.map { change in
            Change(
                time: change.time,
                entries: [
                    ("server", .text(name(change.process))), ("clusterState", .text(change.isOk ? "ok" : "fail")),
                ])
        }
    }

    private var moves: [Change] {
        witness.moves.filter { $0.time >= 0 }.map { move in
            Change(
                time: move.time,
                entries: [("server", .text(name(move.process))), ("machine", text(machines.name(move.machine)))])
        }
    }

    private var outageChanges: [Change] {
        outages.flatMap { outage -> [Change] in
            let machine: Entry = ("machine", text(machines.name(outage.machine)))
            let begin = Change(time: outage.from, entries: [machine, ("state", .text(outage.state))])
            let end = outage.until.map { Change(time: $0, entries: [machine, ("state", .text("up"))]) }
            return [begin] + [end].compactMap(\.self)
        }
    }

    private var answers: [Change] {
        heard.filter { $0.time >= 0 }.map { answer in
            Change(
                time: answer.time,
                entries: [
                    ("slots", .text(range(answer.part))), ("master", master(of: answer.reply)),
                    ("clients", .text(answer.reply.text)),
                ])
        }
    }
}

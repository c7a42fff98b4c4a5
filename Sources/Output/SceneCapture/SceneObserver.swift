import ClusterModel
import RedisCluster

/// Observes a run at each moment of its story: where the servers are, and the reply to a write to each slot range.
struct SceneObserver: WorldObserver {
    /// A change of a server's own cluster_state.
    struct StateChange {
        let time: Int64
        let process: Int
        let isOk: Bool
    }

    struct Move {
        let time: Int64
        let process: Int
        let worker: Int
    }

    struct Reply: Equatable {
        /// The server that accepts the range's writes; -1 for none.
        var master = Int.min
        var text = ""
    }

    /// In ascending order. The first is before the fault.
    private let times: [Int64]
    private let states: [StateChange]
    private let serving: [ServingChange]
    /// The pieces at the end of the run. Until a piece is split off another, it has the same state as that one.
    private let pieces: [SlotPiece]
    private var polls = 0
    private var statesSeen = 0
    private var servingSeen = 0
    /// The current state of each server in the story.
    private var isOk: [Bool] = []
    /// The master of each piece of the slots.
    private var masters: [Int] = []
    /// The address to which a client sends each piece's writes: the server that last accepted them.
    private var clientAddresses: [Address] = []
    private var workers: [Int] = []
    private var replies: [Reply] = []
    /// The state of each server before the fault.
    private(set) var wasOk: [Bool] = []
    /// The changes since the previous observation. The first observation lists everything.
    private(set) var moves: [Move] = []
    private var answers: [(time: Int64, part: Int, reply: Reply)] = []

    /// - Parameters:
    ///   - times: moments of the story in ns after the fault, in any order.
    ///   - states: in chronological order, like `serving`.
    init(at times: [Int64], states: [StateChange], serving: [ServingChange], pieces: [SlotPiece]) {
        self.times = [SceneObserver.beforeFault] + Set(times.filter { $0 >= 0 }).sorted()
        self.states = states
        self.serving = serving
        self.pieces = pieces
    }

    static let beforeFault: Int64 = -1

    mutating func observe(at time: Int64, _ world: ClusterSimulation) -> Int64? {
        if polls == 0 { begin(world) }
        catchUp(with: time)
        for process in workers.indices {
            let worker = world.isPending(process) ? -1 : world.worker(of: process)
            guard workers[process] != worker else { continue }
            workers[process] = worker
            moves.append(Move(time: time, process: process, worker: worker))
        }
        for part in masters.indices {
            if masters[part] >= 0 { clientAddresses[part] = world.address(of: masters[part]) }
            let reply = Reply(master: masters[part], text: text(part, at: time, world))
            guard replies[part] != reply else { continue }
            replies[part] = reply
            answers.append((time, part, reply))
        }
        polls += 1
        return polls < times.count ? times[polls] : nil
    }

    /// The story runs ahead of the simulation by the duration of a save.
    private mutating func catchUp(with time: Int64) {
        while statesSeen < states.count, states[statesSeen].time <= time {
            isOk[states[statesSeen].process] = states[statesSeen].isOk
            statesSeen += 1
        }
        while servingSeen < serving.count, serving[servingSeen].time <= time {
            let change = serving[servingSeen]
            for piece in masters.indices where ancestor(of: piece, at: change.time) == change.part {
                masters[piece] = change.process
            }
            servingSeen += 1
        }
    }

    /// The piece itself or, if it has not been split off yet, the piece that contains it.
    private func ancestor(of piece: Int, at time: Int64) -> Int {
        var ancestor = piece
        while let origin = pieces[ancestor].origin, origin.time > time { ancestor = origin.piece }
        return ancestor
    }

    private mutating func begin(_ world: ClusterSimulation) {
        wasOk = (0..<world.processCount).map { process in
            world.write(toPart: 0, at: process, time: SceneObserver.beforeFault) != .refused
        }
        isOk = wasOk
        // No worker or host has this number.
        workers = Array(repeating: .min, count: world.processCount)
        masters = Array(repeating: -1, count: pieces.count)
        clientAddresses = Array(repeating: noAddress, count: pieces.count)
        replies = Array(repeating: Reply(), count: pieces.count)
    }

    /// The reply to a write to the part, as a client's log shows it.
    private func text(_ part: Int, at time: Int64, _ world: ClusterSimulation) -> String {
        if masters[part] >= 0 { return "OK" }
        guard clientAddresses[part] != noAddress else { return "CLUSTERDOWN" }
        switch world.connect(to: clientAddresses[part], at: time) {
        case .refused: return "connection refused"
        case .unreachable: return "no route to host"
        case .silence: return SceneObserver.silence
        case .accepted(let process): return text(part, of: process, at: time, world)
        }
    }

    private func text(_ part: Int, of process: Int, at time: Int64, _ world: ClusterSimulation) -> String {
        var known = part
        while known >= world.slotPieceCount, let origin = pieces[known].origin { known = origin.piece }
        switch world.write(toPart: known, at: process, time: time) {
        // The server will reply once it has saved its promotion.
        case .done, .silence: return SceneObserver.silence
        case .moved: return "MOVED"
        case .refused:
            if !world.answersClusterSlots(process, at: time) { return "LOADING" }
            return isOk[process] ? "NOREPLICAS" : "CLUSTERDOWN"
        }
    }

    private static let silence = "no answer"

    // MARK: Client-visible state

    /// A reply within this time (1 s, in ns) counts as late rather than missing.
    private static let replyTimeout: Int64 = 1_000_000_000

    /// The replies, with each silence that is too short for a client to notice replaced by the next or the previous
    /// reply.
    var heard: [(time: Int64, part: Int, reply: Reply)] {
        var heard = answers
        for positions in Dictionary(grouping: answers.indices, by: { answers[$0].part }).values {
            for (before, (now, next)) in zip(
                [nil] + positions.map(Optional.some), zip(positions, positions.dropFirst()))
            where answers[now].reply.text == SceneObserver.silence {
                guard answers[next].time - answers[now].time < SceneObserver.replyTimeout else { continue }
                if answers[next].reply.master < 0 {
                    heard[now].reply.text = answers[next].reply.text
                } else if let before, heard[before].reply.master < 0 {
                    heard[now].reply = heard[before].reply
                }
            }
        }
        var last: [Int: Reply] = [:]
        return heard.filter { last.updateValue($0.reply, forKey: $0.part) != $0.reply }
    }
}

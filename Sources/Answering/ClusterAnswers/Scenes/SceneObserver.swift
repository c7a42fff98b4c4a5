import ClusterModel
import RedisCluster

/// Observes a simulated run at given times: where the servers are, and the reply to a write to each slot range.
///
/// A "piece" or "part" is a slot range that always has a single owner. A resharding splits new pieces off old ones.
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
        /// -1 while the pod is Pending.
        let worker: Int
    }

    struct Reply: Equatable {
        /// The server that accepts the range's writes; -1 for none, and `Int.min` before the first observation.
        var master = Int.min
        var text = ""
    }

    /// In ascending order. The first is before the fault.
    private let times: [Int64]
    private let states: [StateChange]
    private let serving: [ServingChange]
    /// The pieces at the end of the run. Until a piece is split off another, it has the same state as that one.
    private let pieces: [SlotPiece]
    /// The next unread indices of `times`, `states` and `serving`.
    private var timeIndex = 0
    private var stateIndex = 0
    private var servingIndex = 0
    /// Whether each server currently has cluster_state:ok.
    private var isOk: [Bool] = []
    /// The master that serves each piece; -1 for none.
    private var masters: [Int] = []
    /// The address to which a client sends each piece's writes: the server that last accepted them.
    private var clientAddresses: [Address] = []
    /// Each server's worker and each piece's reply at the previous observation.
    private var workers: [Int] = []
    private var replies: [Reply] = []
    /// Whether each server had cluster_state:ok before the fault.
    private(set) var wasOk: [Bool] = []
    /// The changes since the previous observation. The first observation lists everything.
    private(set) var moves: [Move] = []
    private var replyChanges: [(time: Int64, part: Int, reply: Reply)] = []

    /// - Parameters:
    ///   - times: moments of the story in ns after the fault, in any order.
    ///   - states: in chronological order, like `serving`.
    init(at times: [Int64], states: [StateChange], serving: [ServingChange], pieces: [SlotPiece]) {
        self.times = [SceneObserver.beforeFault] + Set(times.filter { $0 >= 0 }).sorted()
        self.states = states
        self.serving = serving
        self.pieces = pieces
    }

    /// The time of the first observation: 1 ns before the fault.
    static let beforeFault: Int64 = -1

    /// Records the changes since the last call. Returns the time of the next observation, or nil after the last.
    mutating func observe(at time: Int64, _ world: ClusterSimulation) -> Int64? {
        if timeIndex == 0 { begin(world) }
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
            replyChanges.append((time, part, reply))
        }
        timeIndex += 1
        return timeIndex < times.count ? times[timeIndex] : nil
    }

    /// Applies the recorded changes up to a time. The simulation's current state can't be used instead, because the
    /// recorded times can differ from its clock by the time that a server takes to save nodes.conf.
    private mutating func catchUp(with time: Int64) {
        while stateIndex < states.count, states[stateIndex].time <= time {
            isOk[states[stateIndex].process] = states[stateIndex].isOk
            stateIndex += 1
        }
        while servingIndex < serving.count, serving[servingIndex].time <= time {
            let change = serving[servingIndex]
            for piece in masters.indices where ancestor(of: piece, at: change.time) == change.part {
                masters[piece] = change.process
            }
            servingIndex += 1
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
        // No worker has this number, so the first observation records a move for every server.
        workers = Array(repeating: .min, count: world.processCount)
        masters = Array(repeating: -1, count: pieces.count)
        clientAddresses = Array(repeating: noAddress, count: pieces.count)
        replies = Array(repeating: Reply(), count: pieces.count)
    }

    /// The reply to a write to the part, as a client's log shows it.
    private func text(_ part: Int, at time: Int64, _ world: ClusterSimulation) -> String {
        if masters[part] >= 0 { return "OK" }
        // Clients find a new master, or a new address, even if the server refuses their writes.
        let owner: Int = part < world.slotPieceCount ? world.latestMaster(ofPart: part) : -1
        if owner >= 0, isOk[owner], world.lacksGoodReplicas(owner), world.answersClusterSlots(owner, at: time) {
            return text(part, of: owner, at: time, world)
        }
        guard clientAddresses[part] != noAddress else { return "CLUSTERDOWN" }
        switch world.connect(to: clientAddresses[part], at: time) {
        case .refused: return "connection refused"
        case .unreachable: return "no route to host"
        case .silence: return SceneObserver.silence
        case .accepted(let process): return text(part, of: process, at: time, world)
        }
    }

    private func text(_ part: Int, of process: Int, at time: Int64, _ world: ClusterSimulation) -> String {
        // A piece that has not been split off yet gets the reply of the piece that contains it.
        var existingPart = part
        while existingPart >= world.slotPieceCount, let origin = pieces[existingPart].origin {
            existingPart = origin.piece
        }
        switch world.write(toPart: existingPart, at: process, time: time) {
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
    var clientReplies: [(time: Int64, part: Int, reply: Reply)] {
        var smoothed = replyChanges
        let indicesByPart = Dictionary(grouping: replyChanges.indices) { replyChanges[$0].part }
        for indices in indicesByPart.values {
            for position in indices.indices.dropLast() {
                let current = indices[position]
                let next = replyChanges[indices[position + 1]]
                let isBrief = next.time - replyChanges[current].time < SceneObserver.replyTimeout
                guard isBrief, replyChanges[current].reply.text == SceneObserver.silence else { continue }
                // Only an error may replace a silence, so that the downtime stays the same.
                if next.reply.master < 0 {
                    smoothed[current].reply.text = next.reply.text
                } else if position > 0 {
                    let previous = smoothed[indices[position - 1]].reply
                    if previous.master < 0 { smoothed[current].reply = previous }
                }
            }
        }
        // Drop the replies that now repeat the previous one of their part.
        var latest: [Int: Reply] = [:]
        return smoothed.filter { change in
            let previousReply = latest.updateValue(change.reply, forKey: change.part)
            return previousReply != change.reply
        }
    }
}

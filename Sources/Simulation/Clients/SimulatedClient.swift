import ClusterModel
import Randomness
import RedisCluster

/// One client of a cluster. For each slot range, an application writes a key in a loop. The applications share
/// connections and the topology.
///
/// The client only reads the simulation's state. Times are ns after the fault.
struct SimulatedClient {
    /// The time from the end of one command to the start of the next. A command that takes longer counts as late.
    static let cadence: Int64 = 100_000_000
    /// The polling interval while waiting for a reply; it grows to a 256th of the wait.
    static let pollInterval: Int64 = 10_000_000
    /// The duration of a refusal or a round trip.
    private static let moment: Int64 = 1_000_000

    private let behaviour: ClientBehaviour
    /// How long a manual failover pauses the writes of the former master, in versions that don't lift the pause when
    /// the failover ends.
    private let pause: Int64?
    private var lanes: [Lane]
    private var topology: ClientTopology
    private var links: ClientLinks
    private var rng: RandomStream
    private var hasBegun = false

    private struct Lane {
        var state = State.idle
        /// When something happens next.
        var at: Int64
        var startedAt: Int64 = 0
        /// The attempts of the current command, the connects of the current attempt, and consecutive failed attempts.
        var attempt = 0
        var connects = 0
        var failures = 0
        var target: Address = noAddress
        var redirect: Address?
        var askedAt: Int64 = 0
        var heldUntil = Int64.min
        /// When the client closes the connection that it waits on.
        var cutAt = Int64.max
        /// The end of the last command that failed or was late; -1 if there was none.
        var lastErrorAt: Int64 = -1
        /// The end of the first command after that which succeeded, or of the late command itself.
        var healthySince: Int64 = -1
    }

    private enum State { case idle, attempting, listening, queued }

    init(
        _ behaviour: ClientBehaviour, _ access: ClientAccess, parts: Int, start: Int64, pause: Int64?,
        rng: (UInt64) -> RandomStream
    ) {
        self.behaviour = behaviour
        self.pause = pause
        self.rng = rng(0)
        links = ClientLinks(behaviour, rng: rng(1))
        topology = ClientTopology(behaviour.refresh, access, parts: parts, start: start, rng: rng(2))
        lanes = (0..<parts).map { part in
            Lane(at: start + Int64(Double(SimulatedClient.cadence) * (Double(part) + 0.5) / Double(max(parts, 1))))
        }
    }

    /// When the last trouble ended, over all parts: 0 if there was none, nil if some part has not recovered by `end`.
    func recoveryTime(by end: Int64) -> Int64? {
        var last: Int64 = 0
        for lane in lanes {
            if lane.state != .idle, end - lane.startedAt > SimulatedClient.cadence { return nil }
            guard lane.lastErrorAt >= 0 else { continue }
            guard lane.healthySince >= lane.lastErrorAt else { return nil }
            last = max(last, lane.healthySince)
        }
        return last
    }

    /// Runs all work that is due, and returns the time of the next work.
    mutating func proceed(at time: Int64, _ world: ClusterSimulation) -> Int64 {
        if !hasBegun {
            hasBegun = true
            for server in topology.begin(world) { links.open(world.address(of: server), server, world) }
        }
        if lanes.count < world.slotPieceCount { follow(world.slotPieces) }
        for address in links.reconnect(world, at: time) { wake(at: time) { $0.target == address } }
        learn(world, at: time, byCommand: false)
        for part in lanes.indices where lanes[part].at <= time { step(part, world, at: time) }
        if links.takeAlarm() { topology.want(at: time) }
        return max(time + 1, lanes.reduce(min(topology.next, links.next)) { min($0, $1.at) })
    }

    /// Slots split off by a resharding start with their origin's state and are tracked separately from now on.
    private mutating func follow(_ pieces: [SlotPiece]) {
        for case let (origin, _)? in pieces.dropFirst(lanes.count).map(\.origin) {
            lanes.append(lanes[origin])
            topology.owners.append(topology.owners[origin])
        }
    }

    private mutating func wake(at time: Int64, _ isMeant: (Lane) -> Bool) {
        for part in lanes.indices where lanes[part].state == .queued && isMeant(lanes[part]) { lanes[part].at = time }
    }

    private mutating func learn(_ world: ClusterSimulation, at time: Int64, byCommand: Bool) {
        let hasNewTopology = topology.proceed(world, at: time, byCommand: byCommand) {
            [lanes, lost = links.losses] address in
            lost.contains { $0.address == address } || lanes.contains { $0.failures > 0 && $0.target == address }
        }
        guard hasNewTopology, let delay = behaviour.refresh.endsWaitsAfter else { return }
        for part in lanes.indices where !topology.owners.contains(lanes[part].target) {
            guard lanes[part].state == .queued || lanes[part].state == .listening else { continue }
            lanes[part].cutAt = min(lanes[part].cutAt, time + delay)
            lanes[part].at = min(lanes[part].at, lanes[part].cutAt)
        }
    }

    // MARK: One part's commands

    private mutating func step(_ part: Int, _ world: ClusterSimulation, at time: Int64) {
        if lanes[part].state == .idle {
            lanes[part].startedAt = time
            lanes[part].attempt = 1
            lanes[part].connects = 0
            lanes[part].redirect = nil
            lanes[part].state = .attempting
        }
        if let limit = behaviour.commandTimeout, time - lanes[part].startedAt >= limit { return fail(part, at: time) }
        if lanes[part].cutAt <= time { return cutOff(part, at: time) }
        switch lanes[part].state {
        case .listening: awaitReply(part, world, at: time)
        case .idle, .attempting, .queued: attempt(part, world, at: time)
        }
    }

    private mutating func attempt(_ part: Int, _ world: ClusterSimulation, at time: Int64) {
        if behaviour.refresh.isInline {
            learn(world, at: time, byCommand: true)
            if let end = topology.busyUntil { return wait(part, .attempting, until: end) }
        }
        let triesAnyServer = behaviour.retriesAnywhere && lanes[part].failures > 0
        let owner = triesAnyServer ? topology.owners[rng.below(topology.owners.count)] : topology.owners[part]
        let target = lanes[part].redirect ?? owner
        lanes[part].target = target
        if let link = links.currentLink(to: target, world, at: time) { return ask(part, link, world, at: time) }
        switch behaviour.lostConnection {
        case .reopened: connect(part, world, at: time)
        case .awaited: if links.isLost(target) { queue(part, at: time) } else { connect(part, world, at: time) }
        case .avoided, .avoidedOnce:
            if lanes[part].redirect == nil, let other = links.any(but: target, world, at: time) {
                lanes[part].target = other.address
                ask(part, other, world, at: time)
            } else if behaviour.lostConnection == .avoided || !links.isLost(target) {
                connect(part, world, at: time)
            } else {
                queue(part, at: time)
            }
        }
    }

    /// Waits until the connection is re-established or the command times out.
    private mutating func queue(_ part: Int, at time: Int64) {
        wait(part, .queued, until: behaviour.commandTimeout.map { lanes[part].startedAt + $0 } ?? .max)
    }

    private mutating func wait(_ part: Int, _ state: State, until time: Int64) {
        lanes[part].state = state
        if state == .attempting { lanes[part].cutAt = .max }
        let limit = behaviour.commandTimeout.map { lanes[part].startedAt + $0 } ?? .max
        lanes[part].at = min(time, limit, lanes[part].cutAt)
    }

    private mutating func connect(_ part: Int, _ world: ClusterSimulation, at time: Int64) {
        let target = lanes[part].target
        let length: Int64
        switch world.connect(to: target, at: time) {
        case .accepted(let process):
            links.open(target, process, world)
            return wait(part, .attempting, until: time + SimulatedClient.moment)
        case .refused: length = SimulatedClient.moment
        case .unreachable(let after): length = min(behaviour.connectTimeout, after)
        case .silence: length = behaviour.connectTimeout
        }
        lanes[part].connects += 1
        if lanes[part].connects < behaviour.connects {
            wait(part, .attempting, until: time + length + behaviour.connectPause)
        } else {
            retry(part, at: time + length)
        }
    }

    private mutating func ask(_ part: Int, _ link: ClientLinks.Link, _ world: ClusterSimulation, at time: Int64) {
        lanes[part].state = .listening
        lanes[part].askedAt = time
        lanes[part].heldUntil = .min
        awaitReply(part, on: link, world, at: time)
    }

    private mutating func awaitReply(_ part: Int, _ world: ClusterSimulation, at time: Int64) {
        if let link = links.currentLink(to: lanes[part].target, world, at: time) {
            awaitReply(part, on: link, world, at: time)
        } else {
            cutOff(part, at: time)
        }
    }

    /// The connection closes while the client waits for a reply.
    private mutating func cutOff(_ part: Int, at time: Int64) {
        if behaviour.retriesLost { retry(part, at: time) } else { fail(part, at: time) }
    }

    private mutating func awaitReply(
        _ part: Int, on link: ClientLinks.Link, _ world: ClusterSimulation, at time: Int64
    ) {
        guard time >= max(lanes[part].heldUntil, link.heldUntil) else { return listen(part, at: time) }
        let answer = world.write(toPart: part, at: link.process, time: time)
        links.noteAnswer(link.address, isSilence: answer == .silence, at: time)
        switch answer {
        case .done: succeed(part, at: time)
        case .moved(let address):
            if behaviour.learnsFromMoved { topology.owners[part] = address }
            if behaviour.refresh.onMoved { topology.want(at: time) }
            lanes[part].failures = 0
            lanes[part].attempt += 1
            lanes[part].redirect = address
            if lanes[part].attempt > behaviour.attempts { return fail(part, at: time) }
            wait(part, .attempting, until: time + SimulatedClient.moment)
        case .refused:
            guard behaviour.retriesRefused else { return fail(part, at: time) }
            if behaviour.refresh.onRefusal { topology.want(at: time + behaviour.refusalPause, isUrgent: true) }
            retry(part, at: time + behaviour.refusalPause)
        case .silence:
            hold(part, on: link, world, at: time)
            listen(part, at: time)
        }
    }

    /// A server that answers other commands but not this write has paused writes. Commands that arrived meanwhile wait
    /// until the pause ends, even if a new master was elected long before (6.2 before 6.2.8).
    private mutating func hold(_ part: Int, on link: ClientLinks.Link, _ world: ClusterSimulation, at time: Int64) {
        guard let pause, world.slots(accordingTo: link.process, at: time) != nil,
            let began = world.recorder.servingChanges.last(where: { $0.part == part })?.time
        else { return }
        lanes[part].heldUntil = began + pause
        if behaviour.isShared { links.hold(link.address, until: began + pause) }
    }

    private mutating func listen(_ part: Int, at time: Int64) {
        let waited = time - lanes[part].askedAt
        guard let limit = behaviour.answerTimeout, waited >= limit else {
            let pollInterval = max(SimulatedClient.pollInterval, waited / 256)
            let end = behaviour.answerTimeout.map { lanes[part].askedAt + $0 } ?? .max
            return wait(part, .listening, until: min(time + pollInterval, end))
        }
        // Close the connection too, since the command's reply might still arrive.
        links.close(lanes[part].target)
        retry(part, at: time)
    }

    /// An attempt has failed.
    private mutating func retry(_ part: Int, at time: Int64) {
        lanes[part].failures += 1
        lanes[part].attempt += 1
        lanes[part].connects = 0
        lanes[part].redirect = nil
        let left = behaviour.attempts + 1 - lanes[part].attempt
        let rest = behaviour.commandTimeout.map { lanes[part].startedAt + $0 - time } ?? 0
        let pause = behaviour.backOff.pause(after: lanes[part].failures, left: left, rest: rest, &rng)
        if let least = behaviour.refresh.afterFailures, lanes[part].failures >= least {
            topology.want(at: time + pause)
            if least > 1 { lanes[part].failures = 0 }
        }
        guard left > 0 else { return fail(part, at: time) }
        wait(part, .attempting, until: time + max(SimulatedClient.moment, pause))
    }

    private mutating func succeed(_ part: Int, at time: Int64) {
        if time > 0, time - lanes[part].startedAt > SimulatedClient.cadence {
            lanes[part].lastErrorAt = time
            lanes[part].healthySince = time
        } else if lanes[part].healthySince < lanes[part].lastErrorAt {
            lanes[part].healthySince = time
        }
        lanes[part].failures = 0
        finish(part, at: time)
    }

    /// The application gets an error, and goes on with the next command.
    private mutating func fail(_ part: Int, at time: Int64) {
        if time > 0 {
            lanes[part].lastErrorAt = time
            lanes[part].healthySince = -1
        }
        finish(part, at: time)
    }

    private mutating func finish(_ part: Int, at time: Int64) {
        lanes[part].state = .idle
        lanes[part].cutAt = .max
        lanes[part].at = time + SimulatedClient.cadence
    }
}

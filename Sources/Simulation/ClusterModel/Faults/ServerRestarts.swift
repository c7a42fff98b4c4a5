import DiscreteEvent
import RedisCluster
import SystemModel

/// The progress of a rolling restart without Kubernetes.
struct ServerRestarts {
    /// The stage of one server's restart.
    enum Turn: UInt8 {
        case waiting
        /// CLUSTER FAILOVER was sent to one of its replicas.
        case handingOver
        /// SIGTERM was sent. The server may be running again, but does not serve yet.
        case restarting
        case done
    }

    /// The index of the timeline step; nil before the step and once all servers are back.
    fileprivate var step: Int?
    /// When the first rolling restart ended, ns after the fault; nil if none has.
    fileprivate(set) var ended: Int64?
    /// Timeline steps that wait for the current rolling restart to end.
    fileprivate var queuedSteps: [Int] = []
    /// By process, like the following arrays: the progress of its restart.
    fileprivate var turns: [Turn]
    /// When the turn began, ns.
    fileprivate var turnStarts: [Int64]
    /// When the server was last seen alive, ns.
    fileprivate var lastSeenAlive: [Int64]
    /// The generation of the process being stopped.
    fileprivate var stoppedGenerations: [UInt32]
    /// Whether the server was a master without slots when it was stopped. It will have none afterwards either.
    fileprivate var wereEmpty: [Bool]

    init(processes: Int) {
        turns = Array(repeating: .waiting, count: processes)
        turnStarts = Array(repeating: 0, count: processes)
        lastSeenAlive = turnStarts
        wereEmpty = Array(repeating: false, count: processes)
        stoppedGenerations = Array(repeating: 0, count: processes)
    }

    mutating func reset() {
        step = nil
        ended = nil
        queuedSteps = []
        resetTurns()
    }

    fileprivate mutating func resetTurns() {
        for p in turns.indices { turns[p] = .waiting }
    }

    /// Whether the server's restart has begun or is complete.
    func hasHit(_ p: Int) -> Bool { turns[p] != .waiting }

    fileprivate func isUnderWay(_ p: Int) -> Bool { turns[p] == .handingOver || turns[p] == .restarting }

    /// The polling interval, ns.
    static let pollInterval: Int64 = .seconds(1)
    /// Twice the time after which a manual failover is given up (CLUSTER_MF_TIMEOUT), ns.
    fileprivate static let handoverTimeout: Int64 = .seconds(10)
}

/// Follows a careful operator's script, which polls all servers once a second, or ten times a second during a
/// hand-over. Replicas go first, then masters, a fixed number at a time and never two of a shard; the next ones follow
/// once the previous ones are in sync again.
extension ClusterSimulation {
    /// When all servers had first been restarted, ns after the fault; nil if they have not.
    package var restartsEnded: Int64? { faults.restarts.ended }

    func beginRestarts(_ step: Int) {
        guard faults.restarts.step == nil else {
            faults.restarts.queuedSteps.append(step)
            return
        }
        faults.restarts.resetTurns()
        faults.restarts.step = step
        continueRestarts()
    }

    /// One poll: advances the restarts in progress, begins new ones, and schedules the next poll.
    func continueRestarts() {
        guard let step = faults.restarts.step,
            case .restartServers(let atOnce, let downtime, let handsOver) = scenario?.timeline[step].action
        else { return }
        for p in 0..<count where faults.restarts.isUnderWay(p) { advanceRestart(p, downtime) }
        // Fail over one master at a time. Replicas that request votes together use the same epoch, in which each master
        // has one vote (clusterSendFailoverAuthIfNeeded), so most of them would fail.
        let mayStartMore = !faults.restarts.turns.contains(.handingOver)
        let underWay = (0..<count).count { faults.restarts.isUnderWay($0) }
        let maxNewRestarts = mayStartMore ? atOnce - underWay : 0
        for p in serversToRestart(atMost: maxNewRestarts) {
            faults.expectMasters()
            faults.setVictim(p, wasMaster: nodes[p].isMaster)
            faults.restarts.turnStarts[p] = events.now
            if handsOver, nodes[p].isMaster {
                if askForTakeover(of: p, .plain) {
                    faults.restarts.turns[p] = .handingOver
                    break
                }
                note(p, "has no replica in sync to hand over to")
            }
            stop(p, downtime)
        }
        // Servers that are not running are not restarted.
        let isOver = (0..<count).allSatisfy {
            !faults.restarts.isUnderWay($0) && (faults.restarts.turns[$0] == .done || !processes[$0].isAlive)
        }
        if isOver { return endRestarts() }
        let isHandingOver = faults.restarts.turns.contains(.handingOver)
        send([.checkRestarts], after: isHandingOver ? PodWorld.handoverPoll : ServerRestarts.pollInterval)
    }

    private func advanceRestart(_ p: Int, _ downtime: Int64) {
        let longestExpectedAbsence = downtime + 2 * ServerRestarts.pollInterval
        if processes[p].isAlive {
            faults.restarts.lastSeenAlive[p] = events.now
        } else if faults.restarts.turns[p] == .handingOver
            || events.now - faults.restarts.lastSeenAlive[p] > longestExpectedAbsence
        {
            // Something else has stopped the server permanently.
            faults.restarts.turns[p] = .done
        }
        switch faults.restarts.turns[p] {
        case .handingOver:
            let isLate = events.now - faults.restarts.turnStarts[p] >= ServerRestarts.handoverTimeout
            if isLate, nodes[p].isMaster { note(p, "no replica has taken over: it is stopped anyway") }
            if isLate || nodes[p].isReplica { stop(p, downtime) }
        case .restarting:
            let isEmptyAndRunning = faults.restarts.wereEmpty[p] && processes[p].state == .running
            let serves = servesAgain(p) || isEmptyAndRunning
            let isNewProcess = processes[p].generation != faults.restarts.stoppedGenerations[p]
            guard isNewProcess, serves else { return }
            faults.restarts.turns[p] = .done
            faults.setVictim(p, false)
        case .waiting, .done: break
        }
    }

    private func stop(_ p: Int, _ downtime: Int64) {
        faults.restarts.turns[p] = .restarting
        faults.restarts.stoppedGenerations[p] = processes[p].generation
        faults.restarts.lastSeenAlive[p] = events.now
        faults.restarts.wereEmpty[p] = nodes[p].isMaster && !ownEntry(of: p).ownsSlots
        terminate(p)
        scheduleReturn(p, after: downtime, newAddress: false)
    }

    /// The next servers to restart; masters only once no replica is waiting.
    private func serversToRestart(atMost maxNewRestarts: Int) -> [Int] {
        let waiting = (0..<count).filter { faults.restarts.turns[$0] == .waiting && processes[$0].state == .running }
        let replicas = waiting.filter { nodes[$0].isReplica }
        var busyShards = (0..<count).filter { faults.restarts.isUnderWay($0) }.map(shardMaster(of:))
        var chosen: [Int] = []
        let candidates = replicas.isEmpty ? waiting : replicas
        for p in candidates where chosen.count < maxNewRestarts && !busyShards.contains(shardMaster(of: p)) {
            busyShards.append(shardMaster(of: p))
            chosen.append(p)
        }
        return chosen
    }

    /// The master of a server's shard, as the server sees it.
    private func shardMaster(of p: Int) -> Int {
        guard nodes[p].isReplica, nodes[p].master != noPeer else { return p }
        return recorder.process(of: nodes[p].table.peers[Int(nodes[p].master)].id, count: count)
    }

    // MARK: Completion

    /// Leaves time for the cluster to settle, and shortens the horizon if no later steps are scheduled.
    private func endRestarts() {
        let step = faults.restarts.step ?? 0
        faults.restarts.step = nil
        if faults.restarts.ended == nil { faults.restarts.ended = events.now - faultTime }
        note(noProcess, "all servers have been restarted")
        if let next = faults.restarts.queuedSteps.first {
            faults.restarts.queuedSteps.removeFirst()
            return beginRestarts(next)
        }
        let timeline = scenario?.timeline ?? []
        guard timeline.indices.allSatisfy({ timeline[$0].at <= timeline[step].at }) else { return }
        let lastFaultEnd = timeline.map { $0.at + ($0.action.duration ?? 0) }.max() ?? 0
        let settling = Int64.seconds(5) + Int64.milliseconds(2 * longestNodeTimeout)
        horizon = min(horizon, max(events.now, faultTime + lastFaultEnd) + settling)
    }
}

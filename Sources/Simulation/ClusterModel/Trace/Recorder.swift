import DiscreteEvent
import Quantities
package import RedisCluster
import SystemModel

/// Records a run: milestones always, the trace only on request.
package struct Recorder {
    /// Set to keep every line.
    package var keepsStory = false
    package private(set) var story: [StoryLine] = []
    /// Observations with their observers and instants (ns after the fault), if the trace is kept.
    package private(set) var observations: [(time: Int64, process: Int, observation: Observation)] = []
    /// Set to record which process served which slot range, and when.
    package var keepsServing = false
    /// In order, from before the fault on.
    package private(set) var servingChanges: [ServingChange] = []
    /// Each process's CLUSTER NODES when the trace last showed it; empty if no trace is kept.
    var views: [ClusterView] = []
    /// Observations that are reported once even if hundreds of servers make them.
    private var shared: [SharedObservation: SharedLine] = [:]
    /// Process behind each node id; -1 for ids of no process (handshakes).
    private var processOf: [Int] = []

    mutating func reset() {
        story.removeAll(keepingCapacity: true)
        observations.removeAll(keepingCapacity: true)
        processOf.removeAll(keepingCapacity: true)
        views.removeAll(keepingCapacity: true)
        shared.removeAll(keepingCapacity: true)
        servingChanges.removeAll(keepingCapacity: true)
    }

    mutating func rename(_ node: NodeID, to process: Int) {
        while processOf.count <= Int(node) { processOf.append(-1) }
        processOf[Int(node)] = process
    }

    /// The process that has, or had, this id.
    func process(of node: NodeID, count: Int) -> Int {
        if Int(node) < processOf.count, processOf[Int(node)] >= 0 { return processOf[Int(node)] }
        return Int(node) < count ? Int(node) : -1
    }

    mutating func note(_ time: Int64, _ process: Int, _ text: @autoclosure () -> String) {
        guard keepsStory else { return }
        story.append(StoryLine(time: time, process: process, text: text(), changedLines: []))
    }

    mutating func keepServing(part: Int, by process: Int, at time: Int64) {
        servingChanges.append(ServingChange(time: time, part: part, process: process))
    }

    mutating func keep(_ line: StoryLine) { story.append(line) }

    /// True if another process recently reported the same and this one has not since; it is then counted on that line
    /// instead of getting its own. Repeated failure reports to one server are merged too.
    mutating func isCounted(_ deduplicationKey: SharedObservation, _ time: Int64, _ process: Int) -> Bool {
        if var known = shared[deduplicationKey], time - known.latest < Recorder.episode,
            !known.observers.contains(process) || deduplicationKey.kind.isReport
        {
            let isFirst = known.observers.insert(process).inserted
            known.latest = max(known.latest, time)
            shared[deduplicationKey] = known
            guard isFirst else { return true }
            story[known.index].others += 1
            story[known.index].until = known.latest
            return true
        }
        shared[deduplicationKey] = SharedLine(index: story.count, latest: time, observers: [process])
        return false
    }

    /// A repeat after this time counts as a new episode, ns: servers flag a node PFAIL within half a node timeout of
    /// each other.
    private static let episode: Int64 = 10_000_000_000

    mutating func keep(_ observation: Observation, _ time: Int64, _ process: Int) {
        guard keepsStory else { return }
        observations.append((time, process, observation))
    }
}

/// An observation that several servers may report identically.
struct SharedObservation: Hashable {
    let kind: Observation.Kind
    let subject: NodeID
    let value: Int64

    /// Nil for a server's own actions.
    init?(_ observation: Observation) {
        guard observation.kind.isSeen else { return nil }
        kind = observation.kind
        subject = observation.subject
        // The size of the counted majority is ignored.
        value = kind == .failed ? 0 : observation.value
    }
}

private struct SharedLine {
    /// The line's index in the trace.
    let index: Int
    /// When it was last reported, ns after the fault.
    var latest: Int64
    var observers: Set<Int>
}

/// From `time` on, ns after the fault, `process` accepts the writes of a part of the slots; -1 for none.
package struct ServingChange: Sendable, Equatable {
    package let time: Int64
    package let part: Int
    package let process: Int

    package init(time: Int64, part: Int, process: Int) {
        self.time = time
        self.part = part
        self.process = process
    }
}

extension Observation.Kind {
    var isReport: Bool { self == .reported || self == .reportWithdrawn }

    /// Whether it concerns another server or the cluster state, so that many servers may report it.
    fileprivate var isSeen: Bool {
        switch self {
        case .suspected, .unsuspected, .reported, .reportWithdrawn, .failed, .failLearned, .failCleared, .voteGranted,
            .voteRefused, .stateOk, .stateFail, .addressChanged, .addressLost, .nodeAdded, .slotsMoved, .becameMaster,
            .becameReplica, .forgotten:
            true
        default: false
        }
    }

    /// After it a master may accept writes that it refused before.
    var mayBeginService: Bool {
        switch self {
        case .stateOk, .electionWon, .takenOver, .becameMaster: true
        default: false
        }
    }
}

extension ClusterSimulation {
    /// Records an action of process `p`, or of the environment if `p` is -1, now or at `time`.
    func note(_ p: Int, at time: Int64? = nil, _ text: @autoclosure () -> String) {
        recorder.note((time ?? events.now) - faultTime, p, text())
    }

    /// A log line of process `p` at `time`, which may lie ahead of the event list by the length of a save.
    func observe(_ observation: Observation, by p: Int, at time: Int64) {
        switch observation.kind {
        case .stateFail, .demoted, .reconfigured, .slotsMoved, .becameReplica: servingChanged(at: time)
        default: break
        }
        // Events of a process that is blocked beyond the horizon are not part of this run.
        guard time >= faultTime, faultTime > 0, time <= horizon, faults.haveBegun else { return }
        let after = time - faultTime
        recorder.keep(observation, after, p)
        trace(observation, by: p, at: after)
        tally(observation, p)
        if observation.kind == .demoted, faults.isReturning(p) { reach(.demoted, after) }
        if !faults.isVictim(p) { mark(observation, after) }
    }

    /// Counts events on any server, victims included: a host that is cut off may hold the majority and promote a
    /// replica.
    private func tally(_ observation: Observation, _ p: Int) {
        switch observation.kind {
        case .electionStarted: outcome[.elections] += 1
        case .electionWon, .takenOver:
            outcome[.promotions] += 1
            noteMaster(p)
            supersede(recorder.process(of: observation.subject, count: count), for: p)
        case .demoted: countLoss(of: p)
        default: break
        }
    }

    private func mark(_ observation: Observation, _ after: Int64) {
        switch observation.kind {
        case .suspected:
            let subject = recorder.process(of: observation.subject, count: count)
            guard subject >= 0, faults.isTrackedVictim(subject) else { return }
            reach(.firstSuspected, after)
            outcome[.lastSuspected] = max(outcome[.lastSuspected], after)
        case .failed:
            let subject = recorder.process(of: observation.subject, count: count)
            let isFalse = subject >= 0 && !faults.isVictim(subject)
            if isFalse { outcome[.falseFailovers] += 1 }
            if isFalse || subject < 0 || faults.isTrackedVictim(subject) { reach(.failed, after) }
        case .failLearned:
            // The server that counted the majority may be a victim itself, as in a rolling restart.
            let subject = recorder.process(of: observation.subject, count: count)
            if subject >= 0, faults.isTrackedVictim(subject) { reach(.failed, after) }
        case .stateFail: reach(.stateDown, after)
        case .electionScheduled: reach(.electionScheduled, after)
        case .electionStarted: reach(.electionStarted, after)
        case .electionWon, .takenOver: reach(.promoted, after)
        case .stateOk: outcome[.healed] = max(outcome[.healed], after)
        default: break
        }
    }

    private func reach(_ milestone: Milestone, _ after: Int64) {
        let known = outcome[milestone]
        outcome[milestone] = known < 0 ? after : min(known, after)
    }

    /// Completes the outcome at the horizon.
    func finish(at horizon: Int64) {
        unparkServers()
        for p in 0..<count {
            if processes[p].isAlive { updateOffset(p, at: horizon) }
            countLoss(of: p)
            countUnwrittenAtHorizon(p)
        }
        tallyService(at: horizon)
        tallyTraffic()
        outcome.victims = (0..<count).filter {
            faults.isVictim($0) || faults.restarts.hasHit($0) || pods?.wasRolled($0) == true
        }
        let everyState = (0..<count).allSatisfy { p in
            processes[p].state != .running || processes[p].isNonMember
                || nodes[p].stateIsOk && !processes[p].isRenamed
        }
        // A brief recovery does not count.
        if (0..<count).contains(where: {
            processes[$0].state == .running && !faults.isVictim($0) && !nodes[$0].stateIsOk
        }) {
            outcome[.healed] = -1
        }
        let emptied = emptiedShards.count
        outcome[.shardsEmptied] = Double(emptied)
        if emptied > 0 { outcome.missing.insert(.keys) }
        outcome[.serversAway] = Double(serversAway)
        outcome[.fatalMachines] = Double(fatalWorkers.count)
        // A master that every resync kills may be up just now, but its downtime never ends.
        if resyncFailure(repeated: 2) == .masterMemory { outcome.unservedAtHorizon = true }
        let failure = resyncFailure(repeated: 1)
        outcome.recovered = !outcome.unservedAtHorizon && everyState && failure == nil
        if !mastersWithoutReplica.isEmpty { outcome.missing.insert(.replica) }
        if (0..<count).contains(where: { intermediateSource(of: $0) != nil }) { outcome.missing.insert(.successor) }
        if pods?.hasStuckPods == true { outcome.missing.insert(.pod) }
        if pods?.isDraining == true { outcome.missing.insert(.drain) }
        traceStrandedReplicas(at: horizon)
        if !outcome.recovered {
            outcome.obstacle = failure.map(Outcome.Obstacle.init) ?? obstacle()
            traceObstacle(at: horizon)
        }
    }
}

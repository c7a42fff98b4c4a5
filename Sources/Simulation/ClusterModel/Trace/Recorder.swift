import DiscreteEvent
import Quantities
package import RedisCluster
import SystemModel

/// Records a run: milestones always, the trace only on request.
///
/// A milestone is a stage of a failover, such as the first PFAIL. The trace, or story, has a line for each thing that
/// happens. An observation is something that a server would log.
package struct Recorder {
    /// Set this to record the trace.
    package var keepsStory = false
    package private(set) var story: [StoryLine] = []
    /// Observations with their observers and instants (ns after the fault), if the trace is kept.
    package private(set) var observations: [(time: Int64, process: Int, observation: Observation)] = []
    /// Set to record which process served which slot range, and when.
    package var keepsServing = false
    /// The changes of the server that accepts each slot range's writes, including those before the fault.
    package private(set) var servingChanges: [ServingChange] = []
    /// Each process's CLUSTER NODES when the trace last showed it; empty if no trace is kept.
    var views: [ClusterView] = []
    /// Observations that are reported once even if hundreds of servers make them.
    private var sharedLines: [SharedObservation: SharedLine] = [:]
    /// Process behind each node id; -1 for ids of no process (handshakes).
    private var processByNodeID: [Int] = []

    mutating func reset() {
        story.removeAll(keepingCapacity: true)
        observations.removeAll(keepingCapacity: true)
        processByNodeID.removeAll(keepingCapacity: true)
        views.removeAll(keepingCapacity: true)
        sharedLines.removeAll(keepingCapacity: true)
        servingChanges.removeAll(keepingCapacity: true)
    }

    /// Records that a process has restarted with a new node ID.
    mutating func rename(_ node: NodeID, to process: Int) {
        while processByNodeID.count <= Int(node) { processByNodeID.append(-1) }
        processByNodeID[Int(node)] = process
    }

    /// The process that has, or had, this ID; `noProcess` if there is none. A process's first ID equals its index.
    func process(of node: NodeID, count: Int) -> Int {
        if Int(node) < processByNodeID.count, processByNodeID[Int(node)] >= 0 { return processByNodeID[Int(node)] }
        return Int(node) < count ? Int(node) : noProcess
    }

    mutating func note(_ time: Int64, _ process: Int, _ text: @autoclosure () -> String) {
        guard keepsStory else { return }
        story.append(StoryLine(time: time, process: process, text: text(), changedLines: []))
    }

    mutating func keepServing(part: Int, by process: Int, at time: Int64) {
        servingChanges.append(ServingChange(time: time, part: part, process: process))
    }

    mutating func keep(_ line: StoryLine) { story.append(line) }

    /// Merges an observation into a recent trace line about the same thing, and returns true if it did. If it returns
    /// false, the caller must append a line for the observation next.
    ///
    /// A process that repeats its own observation starts a new line, except for failure reports.
    mutating func isCounted(_ deduplicationKey: SharedObservation, _ time: Int64, _ process: Int) -> Bool {
        if var line = sharedLines[deduplicationKey], time - line.latest < Recorder.episodeGap,
            !line.observers.contains(process) || deduplicationKey.kind.isReport
        {
            let isNewObserver = line.observers.insert(process).inserted
            line.latest = max(line.latest, time)
            sharedLines[deduplicationKey] = line
            guard isNewObserver else { return true }
            story[line.index].others += 1
            story[line.index].until = line.latest
            return true
        }
        sharedLines[deduplicationKey] = SharedLine(index: story.count, latest: time, observers: [process])
        return false
    }

    /// A repeat after this time counts as a new episode, ns: servers flag a node PFAIL within half a node timeout of
    /// each other.
    private static let episodeGap: Int64 = .seconds(10)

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
        guard observation.kind.isSharedByObservers else { return nil }
        kind = observation.kind
        subject = observation.subject
        // For FAIL, the value is the number of agreeing masters, which may differ between observers.
        value = kind == .failed ? 0 : observation.value
    }
}

/// A trace line into which the same observation by several servers is merged.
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
    /// Whether a failure report in gossip has arrived or was withdrawn.
    var isReport: Bool { self == .reported || self == .reportWithdrawn }

    /// Whether it concerns another server or the cluster state, so that many servers may report it.
    fileprivate var isSharedByObservers: Bool {
        switch self {
        case .suspected, .unsuspected, .reported, .reportWithdrawn, .failed, .failLearned, .failCleared, .voteGranted,
            .voteRefused, .stateOk, .stateFail, .addressChanged, .addressLost, .nodeAdded, .slotsMoved, .becameMaster,
            .becameReplica, .forgotten:
            true
        default: false
        }
    }

    fileprivate var isStageOfElection: Bool {
        self == .electionScheduled || self == .cannotFailover || self == .electionWon || self == .takenOver
    }

    /// Whether a master may start accepting writes after this observation.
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

    /// Updates the availability, trace, counters and milestones for an observation of process `p`. `time` may be ahead
    /// of the simulation's clock by the duration of a save.
    func observe(_ observation: Observation, by p: Int, at time: Int64) {
        switch observation.kind {
        case .stateFail, .demoted, .reconfigured, .slotsMoved, .becameReplica: servingChanged(at: time)
        default: break
        }
        // Events of a process that is blocked beyond the horizon are not part of this run.
        guard time >= faultTime, faultTime > 0, time <= horizon, faults.haveBegun else { return }
        let sinceFault = time - faultTime
        recorder.keep(observation, sinceFault, p)
        trace(observation, by: p, at: sinceFault)
        tally(observation, p)
        if observation.kind.isStageOfElection { updateDelay(at: time) }
        if observation.kind == .demoted, faults.isReturning(p) { reach(.demoted, sinceFault) }
        if !faults.isVictim(p) { recordMilestones(observation, sinceFault) }
    }

    /// Counts elections, promotions and lost writes. That includes those of victims (servers that a fault hit), because
    /// a host that is cut off may hold the majority and promote a replica.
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

    private func recordMilestones(_ observation: Observation, _ sinceFault: Int64) {
        switch observation.kind {
        case .suspected:
            let subject = recorder.process(of: observation.subject, count: count)
            guard subject >= 0, faults.isTrackedVictim(subject) else { return }
            reach(.firstSuspected, sinceFault)
            outcome[.lastSuspected] = max(outcome[.lastSuspected], sinceFault)
        case .failed:
            let subject = recorder.process(of: observation.subject, count: count)
            let isFalsePositive = subject >= 0 && !faults.isVictim(subject)
            if isFalsePositive { outcome[.falseFailovers] += 1 }
            if isFalsePositive || subject < 0 || faults.isTrackedVictim(subject) { reach(.failed, sinceFault) }
        case .failLearned:
            // The server that counted the majority may be a victim itself, as in a rolling restart.
            let subject = recorder.process(of: observation.subject, count: count)
            if subject >= 0, faults.isTrackedVictim(subject) { reach(.failed, sinceFault) }
        case .stateFail: reach(.stateDown, sinceFault)
        case .electionScheduled: reach(.electionScheduled, sinceFault)
        case .electionStarted: reach(.electionStarted, sinceFault)
        case .electionWon, .takenOver: reach(.promoted, sinceFault)
        case .stateOk: outcome[.healed] = max(outcome[.healed], sinceFault)
        default: break
        }
    }

    /// Keeps the earliest time of a milestone. A negative time means that it has not been reached.
    private func reach(_ milestone: Milestone, _ sinceFault: Int64) {
        let earliestSoFar = outcome[milestone]
        outcome[milestone] = earliestSoFar < 0 ? sinceFault : min(earliestSoFar, sinceFault)
    }

    /// Completes the outcome at the horizon.
    func finish(at horizon: Int64) {
        unparkServers()
        for p in 0..<count {
            if processes[p].isAlive { updateOffset(p, at: horizon) }
            countUnwrittenAtHorizon(p)
            countLoss(of: p)
        }
        tallyService(at: horizon)
        tallyDelays(at: horizon)
        tallyTraffic()
        outcome.victims = (0..<count).filter {
            faults.isVictim($0) || faults.restarts.hasHit($0) || pods?.wasRolled($0) == true
        }
        let areAllMembersOK = (0..<count).allSatisfy { p in
            guard processes[p].state == .running, !processes[p].isNonMember else { return true }
            return (nodes[p].stateIsOk || isCutOffPermanently(p)) && !processes[p].isRenamed
        }
        // If a server that was not hit is in cluster_state:fail again, the milestone `healed` counts as not reached.
        let isFailingAgain = (0..<count).contains { p in
            processes[p].state == .running && !faults.isVictim(p) && !nodes[p].stateIsOk
        }
        if isFailingAgain { outcome[.healed] = -1 }
        outcome.emptiedShards = emptiedShards
        outcome[.shardsEmptied] = Double(outcome.emptiedShards.count)
        if !outcome.emptiedShards.isEmpty { outcome.missing.insert(.keys) }
        tallyAbsences()
        outcome[.serversAway] = Double(serversAway)
        outcome.awayServersCanResync = awayServersCanResync
        outcome[.fatalMachines] = Double(fatalWorkers.count)
        // A master that every resync kills may be up just now, but its downtime never ends.
        if resyncFailure(repeated: 2) == .masterMemory { outcome.unservedAtHorizon = true }
        let failure = resyncFailure(repeated: 1)
        outcome.servesAgain = !outcome.unservedAtHorizon && areAllMembersOK && failure == nil
        outcome.recovered = outcome.servesAgain && outcome.absences(.stuck).isEmpty
        if !mastersWithoutReplica.isEmpty { outcome.missing.insert(.replica) }
        if (0..<count).contains(where: { intermediateSource(of: $0) != nil }) { outcome.missing.insert(.successor) }
        if pods?.hasStuckPods == true { outcome.missing.insert(.pod) }
        if pods?.isDraining == true { outcome.missing.insert(.drain) }
        traceStrandedReplicas(at: horizon)
        if !outcome.recovered {
            outcome.obstacle = failure.map(Outcome.Obstacle.init) ?? obstacle()
            outcome.brokenSlot = brokenSlots.first
            traceObstacle(at: horizon)
        }
        outcome.checkInvariants()
    }
}

package import Quantities
package import RedisCluster

/// The milestones of one trial, from the servers' logs, in µs after the fault.
///
/// PFAIL, FAIL, cluster states and elections are taken from nodes that the fault did not hit. An old master's demotion
/// and resync are taken from nodes that it did hit.
package struct Milestones: Sendable, Equatable {
    private var times: [Milestone: Int64] = [:]
    /// The number of elections won and takeovers, on any node.
    package var promotions = 0
    /// The number of elections started, on any node.
    package var elections = 0
    /// The number of times that any node has flagged another as PFAIL.
    package var pfails = 0

    package init() {}

    /// Nil if it did not happen.
    package subscript(milestone: Milestone) -> Int64? {
        get { times[milestone] }
        set { times[milestone] = newValue }
    }
}

/// Follows a trial through the servers' logs, and decides whether more events are expected.
///
/// `Trial` reports its own actions with `hit` and `comeBack`, and passes each log event to `read`. A `process` is a
/// server's index in the lab's cluster.
package struct TrialProgress: Sendable {
    package private(set) var milestones = Milestones()
    /// The servers hit by the fault, in order.
    package private(set) var victims: [Int] = []
    private var victimNames: Set<NodeName> = []
    /// The victims whose PFAIL and FAIL count as milestones: the masters, or the replicas if no master was hit.
    private var trackedNodes: Set<NodeName> = []
    private var victimMasters: Set<Int> = []
    private var returnedVictims: Set<Int> = []
    private var resyncedVictims: Set<Int> = []
    /// The servers, other than victims, that last logged cluster_state fail.
    private var survivorsInFailState: Set<Int> = []
    /// The time of the latest log event, in µs after the fault.
    private var lastEvent: Int64 = 0
    /// When an election was last scheduled or started, in µs after the fault.
    private var lastElection: Int64?
    /// The time of the fault, in Unix µs.
    private var fault: Int64
    /// In µs.
    private let nodeTimeout: Int64

    /// - Parameters:
    ///   - fault: Unix µs of the first step.
    ///   - nodeTimeout: ms.
    package init(fault: Int64, nodeTimeout: Int64) {
        self.fault = fault
        self.nodeTimeout = nodeTimeout * 1000
    }

    /// Sets the exact time of the fault, in Unix µs, once it is known.
    package mutating func setFault(_ time: Int64) { fault = time }

    /// Adds a server to the victims.
    package mutating func hit(_ process: Int, _ name: NodeName?, isMaster: Bool) {
        guard !victims.contains(process) else { return }
        victims.append(process)
        // The first master that is hit replaces any replicas that were tracked so far.
        if isMaster, victimMasters.isEmpty { trackedNodes = [] }
        if isMaster { victimMasters.insert(process) }
        guard let name else { return }
        victimNames.insert(name)
        if isMaster || victimMasters.isEmpty { trackedNodes.insert(name) }
    }

    /// A victim has restarted or resumed.
    package mutating func comeBack(_ process: Int) { returnedVictims.insert(process) }

    package mutating func read(_ event: LogEvent, of process: Int) {
        let sinceFault = event.time - fault
        // Logs have a resolution of 1 ms, so an effect of the fault may be dated up to 1 ms before it.
        guard sinceFault > -1000 else { return }
        let time = max(0, sinceFault)
        lastEvent = max(lastEvent, time)
        count(event.kind, time)
        if victims.contains(process) {
            readVictim(event.kind, process, time)
        } else {
            readSurvivor(event.kind, process, time)
        }
    }

    private mutating func count(_ kind: LogEvent.Kind, _ time: Int64) {
        switch kind {
        case .suspected: milestones.pfails += 1
        case .electionWon, .takenOver: milestones.promotions += 1
        case .electionStarted:
            milestones.elections += 1
            lastElection = time
        case .electionScheduled: lastElection = time
        default: break
        }
    }

    private mutating func readVictim(_ kind: LogEvent.Kind, _ process: Int, _ time: Int64) {
        switch kind {
        case .follows where victimMasters.contains(process): recordEarliest(.demoted, time)
        case .synchronised where returnedVictims.contains(process):
            resyncedVictims.insert(process)
            milestones[.resynchronised] = time
        default: break
        }
    }

    private mutating func readSurvivor(_ kind: LogEvent.Kind, _ process: Int, _ time: Int64) {
        switch kind {
        case .suspected(let name) where trackedNodes.contains(name):
            recordEarliest(.firstSuspected, time)
            recordLatest(.lastSuspected, time)
        // Any FAIL counts, except that of a victim that is not tracked.
        case .failed(let name) where trackedNodes.contains(name) || !victimNames.contains(name):
            recordEarliest(.failed, time)
        case .stateFail:
            recordEarliest(.stateDown, time)
            survivorsInFailState.insert(process)
            // A brief recovery does not count.
            milestones[.healed] = nil
        case .stateOk:
            survivorsInFailState.remove(process)
            if survivorsInFailState.isEmpty { recordLatest(.healed, time) }
        case .electionScheduled: recordEarliest(.electionScheduled, time)
        case .electionStarted: recordEarliest(.electionStarted, time)
        case .electionWon, .takenOver: recordEarliest(.promoted, time)
        default: break
        }
    }

    private mutating func recordEarliest(_ milestone: Milestone, _ time: Int64) {
        milestones[milestone] = min(time, milestones[milestone] ?? .max)
    }

    private mutating func recordLatest(_ milestone: Milestone, _ time: Int64) {
        milestones[milestone] = max(time, milestones[milestone] ?? 0)
    }

    // MARK: The end

    /// The required quiet time, µs: by then gossip has reached every node.
    private static let minimumQuietTime: Int64 = 2_000_000
    /// The wait beyond two node timeouts before concluding that nothing more will happen, µs.
    private static let settlingMargin: Int64 = 10_000_000

    /// True if no more events are expected at `now`, given the time of the last step. Both are in µs after the fault.
    ///
    /// Either the slots of every master that was hit have a new owner, every state is ok and returned servers are in
    /// sync; or two node timeouts and 10 s have passed, in which every PFAIL becomes FAIL or is cleared. An election
    /// that was started but not won may be repeated after four node timeouts.
    package func isSettled(at now: Int64, lastStep: Int64) -> Bool {
        guard now - max(lastEvent, lastStep) >= TrialProgress.minimumQuietTime else { return false }
        let isReplaced = milestones.promotions > 0 && milestones.promotions >= victimMasters.count
        if isReplaced, survivorsInFailState.isEmpty, returnedVictims.isSubset(of: resyncedVictims) { return true }
        // An election was started but not won, or none of the scheduled ones has started yet.
        let isElectionPending = milestones.elections > milestones.promotions || milestones.elections == 0
        if let lastElection, isElectionPending {
            if now - lastElection < 4 * nodeTimeout + TrialProgress.settlingMargin / 2 { return false }
        }
        return now - lastStep >= 2 * nodeTimeout + TrialProgress.settlingMargin
    }
}

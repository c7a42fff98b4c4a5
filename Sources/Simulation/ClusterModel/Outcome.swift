package import Quantities
package import SystemModel

/// The result of one run. Times are ns after the fault; -1 if it never happened.
///
/// A finished run has these invariants, on which verdicts and statistics rely:
/// - `0 <= worstSlotUnserved <= anySlotUnserved`: no slot is down longer than the cluster as a whole.
/// - `recovered` implies `servesAgain`, which excludes `unservedAtHorizon`.
/// - A run with a stuck server has not `recovered`.
/// - `writesLost` is not negative, and is at least the writes of `largestLoss`.
package struct Outcome: Sendable, Equatable {
    package var runNumber: Int
    /// The time of each `Milestone`, indexed by its raw value.
    package var milestones = [Int64](repeating: -1, count: Milestone.allCases.count)
    /// The value of each `Figure`, indexed by its raw value. Durations are in ns.
    package var figures = [Double](repeating: 0, count: Figure.allCases.count)
    /// At the horizon every slot is writable, every running member has cluster_state:ok and a node ID that the others
    /// expect, and no server's last full resync has exceeded a buffer or memory limit.
    package var servesAgain: Bool = false
    /// It `servesAgain`, and no server is stuck. Keys may still have been lost: see `missing`.
    package var recovered = false
    /// The servers that are out of service at the horizon.
    package var absences: [Absence] = []
    /// The present or last worker of each server at the horizon; empty if there are no `absences`.
    package var workers: [String?] = []
    /// The workers of Kubernetes that are cordoned or lost at the horizon; empty if there are no `absences`.
    package var drainedWorkers: [String] = []
    package var lostWorkers: [String] = []
    /// The shards that have lost all their keys, by their first masters.
    package var emptiedShards: [Int] = []
    /// The parts of `anySlotUnserved`.
    package var delays: [Delay] = []
    package var saveIncidents: [SaveIncident] = []
    /// The reason why writes still wait at the horizon.
    package var lastDelay: Delay?
    /// Some slot still has no master that accepts writes at the horizon, or resyncs keep getting a master OOM-killed.
    package var unservedAtHorizon = false
    /// The placement is known, and the servers that are away at the end all belong to shards whose resyncs finish.
    package var awayServersCanResync: Bool = false
    /// The total time in which at least one slot had no master that accepts writes, in ns.
    package var anySlotUnserved: Int64 = 0
    /// The total downtime of the slot range that was down longest, in ns.
    package var worstSlotUnserved: Int64 = 0
    /// Why the cluster did not recover, if it did not.
    package var obstacle = Obstacle.none
    /// A slot that a failover has left half open.
    package var brokenSlot: BrokenSlot?
    /// The largest part of `writesLost`; nil if no write is lost.
    package var largestLoss: WriteLoss?
    /// The longest time for which a network fault kept a master's stream from a replica whose link was up, in ns.
    package var longestReplicationLag: Int64 = 0
    /// The indices of the processes that a fault hit.
    package var victims: [Int] = []
    /// The problems other than downtime that remain at the horizon, which is the end of the simulated time.
    package var missing: Missing = []

    package init(runNumber: Int) { self.runNumber = runNumber }

    package subscript(_ milestone: Milestone) -> Int64 {
        get { milestones[milestone.rawValue] }
        set { milestones[milestone.rawValue] = newValue }
    }

    package subscript(_ figure: Figure) -> Double {
        get { figures[figure.rawValue] }
        set { figures[figure.rawValue] = newValue }
    }

    package func absences(_ outlook: Absence.Outlook) -> [Absence] { absences.filter { $0.outlook == outlook } }

    package var promoted: Bool { self[.promotions] > 0 }

    // Shortcuts for frequently used figures.
    package var writesLost: Double { self[.writesLost] }
    package var elections: Int { Int(self[.elections]) }
    package var promotions: Int { Int(self[.promotions]) }
    package var falseFailovers: Int { Int(self[.falseFailovers]) }

    /// Problems that a cluster can have even though all slots accept writes.
    package struct Missing: OptionSet, Sendable, BitwiseCopyable {
        package let rawValue: UInt8
        package init(rawValue: UInt8) { self.rawValue = rawValue }

        /// Some master that was created with replicas has none in sync.
        package static let replica = Missing(rawValue: 1)
        /// Some pod is unschedulable, or waits for its lost node to answer.
        package static let pod = Missing(rawValue: 2)
        /// A drain is still running, because a PDB blocks the eviction of some pod.
        package static let drain = Missing(rawValue: 4)
        /// No server has the keys of some shard any more, or the shard has gone back to an old snapshot.
        package static let keys = Missing(rawValue: 8)
        /// Some replica follows another replica, and can't be promoted.
        package static let successor = Missing(rawValue: 16)
    }

    /// The reasons why the cluster has not recovered at the horizon. If several apply, `ClusterSimulation.obstacle()`
    /// has its own order of precedence. The order here breaks ties in a `Forecast`.
    package enum Obstacle: String, Sendable, CaseIterable {
        case none
        case neverFormed = "the servers never form a cluster"
        case replicasRefused = "no replica was ever in sync: its master refuses it"
        case majorityTogether = "no quorum: most masters were on the worker that was lost"
        case noQuorum = "no quorum: too few masters can vote"
        case replicaBesideMaster = "no replica left for the slots: it was on the same worker as its master"
        case shardInOneZone = "no replica left for the slots: it was in the same zone as its master"
        case shardLost = "no replica left for the slots: all workers of their shard were lost"
        case filesLost =
            "a server came back without its nodes.conf: no other server knows it, so its shard lacks a server"
        case noReplicaLeft = "no replica left for the slots"
        case dataTooOld = "the replica's data is too old for an election"
        case tooFewReplicas = "writes are refused: a master has fewer replicas than min-replicas-to-write requires"
        case diskFull = "writes are refused: a master's volume is full"
        case refusesWrites = "writes are refused: a master is over its maxmemory, can't save, or lacks slot coverage"
        case stuckImport = "a slot is half open: a master was replaced while the slot's keys were moving"
        case podStuck = "a pod is stuck"
        case storageAway = "storage is unavailable"
        case busy = "a server's event loop can't keep up: process.tickCost or packetCost is too high"
        case addressesLost = "the servers got new addresses at the same time, so some can't find the others"
        case cutOff = "a part of the cluster is cut off from the rest"
        case outOfMemory = "a server is OOM-killed each time it has loaded its data"
        case awaitsNames = "a start script waits for the DNS name of a pod that is not up"
        case stoppedByProbe = "a probe stops a server again and again before it is up"
        case notYet = "not yet: still under way at the horizon"
        case resyncLoop = "a full resync never finishes: the writes meanwhile exceed client-output-buffer-limit"
        case resyncKillsMaster = "a full resync never finishes: the master is OOM-killed while it serves it"
        case resyncKillsReplica = "a full resync never finishes: the replica is OOM-killed while it catches up"
        case serverMissing = "a server does not get back in sync"
        case resyncRestarted = "a full resync never finishes: the operator restarts it every 15 s (CLUSTER REPLICATE)"

        package init(_ failure: ResyncFailure) {
            switch failure {
            case .outputBuffer: self = .resyncLoop
            case .masterMemory: self = .resyncKillsMaster
            case .replicaMemory: self = .resyncKillsReplica
            case .operatorRepair: self = .resyncRestarted
            }
        }

        package var resyncFailure: ResyncFailure? {
            ResyncFailure.allCases.first { Self($0) == self }
        }
    }
}

/// One line of a run's trace: which process observed what, and when.
package struct StoryLine: Sendable, Equatable {
    /// Simulated ns after the fault.
    package var time: Int64
    /// The observing process, or -1 for events of the environment.
    package var process: Int
    package var text: String
    /// CLUSTER NODES lines that changed for this observer, before and after.
    package var changedLines: [(before: String, after: String)]
    /// A key shared by all servers that report the same observation. Nil for a server's own actions.
    package var deduplicationKey: String?
    /// In a large cluster: how many others report the same, and when the last one did, ns after the fault.
    package var others = 0
    package var until: Int64 = 0

    package static func == (a: StoryLine, b: StoryLine) -> Bool {
        a.time == b.time && a.process == b.process && a.text == b.text
            && a.changedLines.map(\.before) == b.changedLines.map(\.before)
            && a.changedLines.map(\.after) == b.changedLines.map(\.after)
    }
}

extension Outcome {
    func checkInvariants() {
        precondition((0...anySlotUnserved).contains(worstSlotUnserved), "a slot is down longer than the cluster")
        precondition(!recovered || servesAgain, "a cluster has recovered without serving")
        precondition(!servesAgain || !unservedAtHorizon, "a cluster serves with an unserved slot")
        precondition(!recovered || absences(.stuck).isEmpty, "a cluster has recovered with a stuck server")
        precondition(writesLost >= largestLoss?.writes ?? 0, "one loss of writes is larger than all")
    }
}

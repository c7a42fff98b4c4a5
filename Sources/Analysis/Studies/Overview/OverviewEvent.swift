package import Assessment
import Statistics
package import Survival

/// One line of the overview: faults of one kind that have a similar result.
///
/// `problem(within:)` picks the most serious finding in the results, and `status` turns it into the line's label.
/// `OverviewStudy` fills in `rescue` and `fix` after the simulation.
package struct OverviewEvent: Sendable {
    /// The word that leads the line.
    package enum Status: String, Sendable, CaseIterable {
        /// In some runs, writes don't resume by themselves or keys are lost.
        case down
        /// Writes resume late or damage remains, and the user can do something about it.
        case warn
        /// The simulation found nothing wrong, but the input does not show all that the result depends on.
        case unknown
        /// The downtime is within 10 % of its limit.
        case close
        case ok
    }

    /// The event's description, such as "worker node2 dies".
    package let phrase: String
    /// The worst result among its faults.
    package let result: FaultResult
    /// The results of its other faults.
    package let otherResults: [FaultResult]
    /// The worst verdict among its faults.
    package let verdict: Verdict
    /// The workers, zones or masters that this event covers, worst first; empty if it has no subject.
    package let subjects: [String]
    /// The number of subjects that were skipped because they are equivalent to simulated ones.
    package let notSimulated: Int
    /// The number of subjects that this kind of fault can hit, including those of other events.
    package let total: Int
    /// The acceptable downtime in ns: the default, or the lower limit of a gate (see `missesGate`).
    package internal(set) var limit: Double
    /// Its downtime fails a gate, one of the user's pass-or-fail requirements. `OverviewStudy` sets it with `limit`.
    var missesGate: Bool = false
    /// The worker or zone whose loss becomes fatal after the event.
    package let drift: Drift?
    /// The steps that repair the cluster, if writes don't resume by themselves.
    var repair: RepairPlan?
    /// The operator's action that ends the downtime, if it does not end by itself.
    package internal(set) var rescue: Intervention?
    /// Writes don't resume even if the failed component returns. It is set together with `rescue`.
    var outlastsFault: Bool = false
    package internal(set) var fix: Fix?

    /// The result with all advised changes applied.
    package struct Fix: Sendable {
        /// The number of the plan's step that brings the improvement, counted from 1.
        package let step: Int
        package let result: FaultResult
        package let status: Status
        package let problem: Problem?
        package let isSlowByNature: Bool

        /// - Parameter after: the same event after the plan.
        package init(step: Int, after: OverviewEvent) {
            self.step = step
            result = after.result
            status = after.status
            problem = after.problem()
            isSlowByNature = after.isSlowByNature
        }
    }

    package var kind: FaultKind { result.kind }

    /// The failed component stays away, and writes may resume when it returns.
    package var isLasting: Bool { result.faults[0].isLasting }

    /// No command ends the downtime, but the return of the failed component does.
    package var endsWithFault: Bool { isLasting && rescue == nil && !outlastsFault }

    /// The reason why an event is DOWN or WARN, the worst first.
    package enum Problem: Sendable, Equatable {
        case stopsWrites, losesKeys, neverResyncs, neverRecovers, doesNotFit
        /// A drain or rolling restart never finishes.
        case hangs
        /// The 99th percentile of the downtime, ns, is over the limit.
        case slow(Double)
        /// A replica or a pod stays missing, although its worker is there.
        case leavesServerMissing
        /// The loss of a worker or zone is fatal afterwards.
        case drifts(FaultKind)

        // Only the planner creates the next two, for events whose verdict is undecided.

        /// The size of the dataset is unknown, and the event has this problem with as much data as fits.
        indirect case ifFull(Problem)
        /// The workload is beyond a hard limit that the runs did not reach.
        case mayNotFit

        package var isDown: Bool {
            [.stopsWrites, .losesKeys, .neverResyncs, .neverRecovers, .doesNotFit].contains(self)
        }

        /// Whether the problem is the cluster's size, which affects every event alike.
        package var isOfCapacity: Bool { self == .doesNotFit || self == .mayNotFit }

        /// - Parameter downtime: ns.
        package init(_ harm: Harm, downtime: Double) {
            switch harm {
            case .downAlready, .noQuorum, .shardLost, .writesRefused, .storageLost: self = .stopsWrites
            case .keysLost: self = .losesKeys
            case .resyncFails: self = .neverResyncs
            case .noRecovery: self = .neverRecovers
            case .doesNotFit: self = .doesNotFit
            case .hangs: self = .hangs
            case .tooSlow: self = .slow(downtime)
            }
        }

        package init(ifFull run: FaultRun) { self = .ifFull(Problem(run.harm ?? .tooSlow, downtime: run.downtime)) }
    }

    /// The most serious problem; nil if there is none.
    ///
    /// - Parameter explicitLimit: a downtime limit in ns that replaces `limit`, and applies even if `isSlowByNature`.
    package func problem(within explicitLimit: Double? = nil) -> Problem? {
        let harms = [verdict.harm, result.runs.harm].compactMap(\.self)
        if result.endless > 0 || harms.contains(where: \.stopsWrites) { return .stopsWrites }
        let p99Downtime = result.downtime.p99.value
        let worstFirst: [Harm] = [.keysLost, .resyncFails, .noRecovery, .doesNotFit, .hangs]
        if let harm = worstFirst.first(where: { harms.contains($0) }) { return Problem(harm, downtime: p99Downtime) }
        if let explicitLimit {
            if p99Downtime > explicitLimit { return .slow(p99Downtime) }
        } else if p99Downtime > limit, !isSlowByNature {
            return .slow(p99Downtime)
        }
        if leavesServerMissing { return .leavesServerMissing }
        if let drift, drift.isLasting { return .drifts(drift.kind) }
        return nil
    }

    /// The downtime is over the default limit for a reason that no change removes.
    package var isSlowByNature: Bool {
        !missesGate && result.downtime.p99.value > limit && result.runs.allSatisfy { $0.avoidableDowntime <= limit }
    }

    /// Whether most runs end with a missing replica or pod that the fault itself does not explain.
    private var leavesServerMissing: Bool {
        let lacksReplica = result.aftermath.withoutReplica.value > 0.5
        let lacksPod = result.aftermath.withoutPod.value > 0.5
        let kinds = result.faults[0].kinds
        if kinds.contains(where: \.takesServers) { return false }
        // A pod may wait for its drained worker.
        return kinds.contains(.drain) ? lacksReplica && !lacksPod : lacksReplica || lacksPod
    }

    package var status: Status {
        if let problem = problem() { return problem.isDown ? .down : .warn }
        guard verdict.isSurvival else { return .unknown }
        let isNearLimit: Bool = result.downtime.p99.value > 0.9 * limit
        return isNearLimit && !isSlowByNature ? .close : .ok
    }

    /// The rank for sorting; higher is worse.
    fileprivate var severity: Int {
        // Writes that never resume in most runs are worse than the other reasons for DOWN, which may be rare.
        if result.isDown { return 3 }
        if status == .down { return 2 }
        return result.hangs || verdict.harm != nil ? 1 : 0
    }
}

extension [OverviewEvent] {
    /// The events by descending severity, then by descending median downtime. The sort is stable.
    package var worstFirst: [OverviewEvent] {
        enumerated().sorted { one, other in
            let first = (one.element.severity, one.element.result.downtime.p50.value)
            let second = (other.element.severity, other.element.result.downtime.p50.value)
            return first == second ? one.offset < other.offset : first > second
        }.map(\.element)
    }
}

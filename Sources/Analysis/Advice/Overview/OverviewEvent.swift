package import Assessment
import Statistics
package import Survival
import SystemModel

/// One line of the overview: faults of one kind that have a similar result.
package struct OverviewEvent: Sendable {
    /// The word that leads the line.
    package enum Status: String, Sendable, CaseIterable {
        /// Writes don't resume by themselves.
        case down
        /// Writes resume late or not always, or something stays missing.
        case warn
        /// The simulation found nothing wrong, but the input does not show all that the result depends on.
        case unknown
        /// The downtime is within 10 % of its limit.
        case close
        case ok
    }

    /// "worker node2 dies"
    package let words: String
    /// The worst result among its faults.
    package let result: FaultResult
    /// The worst verdict among its faults.
    package let verdict: Verdict
    /// The workers, zones or masters that this event covers, worst first; empty if it has no subject.
    package let subjects: [String]
    /// The subjects that no run simulated, because they are like others that were.
    package let notSimulated: Int
    /// The number of subjects of this kind in all.
    package let total: Int
    /// The usual downtime limit, ns.
    package let limit: Double
    /// The worker or zone whose loss becomes fatal after the event.
    package let drift: Drift?
    /// The operator's action that ends the downtime, if it does not end by itself.
    package internal(set) var rescue: Intervention?
    package internal(set) var fix: Fix?

    /// The result with all advised changes applied.
    package struct Fix: Sendable {
        /// The step that brings the improvement, from 1.
        package let step: Int
        package let result: FaultResult
    }

    package var kind: FaultKind { result.kind }

    package var status: Status {
        if result.isDown { return .down }
        if let harm = verdict.harm { return harm.stopsWrites && result.endless == 0 ? .down : .warn }
        let (tail, aftermath) = (result.downtime.p99.value, result.aftermath)
        // A frozen server is expected to stay missing, so that alone is no reason to warn.
        let isMissing = kind != .freeze && (aftermath.withoutReplica.value > 0.5 || aftermath.withoutPod.value > 0.5)
        if result.trials.contains(where: { $0.harm != nil }) || tail > 1.1 * limit || isMissing { return .warn }
        // Failures can't be avoided, but maintenance should leave the cluster as safe as it was.
        if kind.isPlanned, drift?.isLasting == true { return .warn }
        guard verdict.isSurvival else { return .unknown }
        return tail > 0.9 * limit ? .close : .ok
    }

    fileprivate var severity: Int {
        if status == .down { return 3 }
        if result.hangs { return 2 }
        return result.endless > 0 || verdict.harm != nil ? 1 : 0
    }
}

extension [OverviewEvent] {
    /// First by whether writes resume at all, then by downtime. The order of equals is kept.
    var worstFirst: [OverviewEvent] {
        enumerated().sorted { one, other in
            (one.element.severity, one.element.result.downtime.p50.value, other.offset)
                > (other.element.severity, other.element.result.downtime.p50.value, one.offset)
        }.map(\.element)
    }
}

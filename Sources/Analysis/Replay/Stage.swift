/// The stages of a failover, detected the same way in a recording and in a run. Unless noted otherwise, the observers
/// are the nodes that were not hit, and the subjects are those that were.
package enum Stage: Int, CaseIterable, Sendable {
    /// The first and the last observer that shows PFAIL (`fail?`).
    case firstSuspected, lastSuspected
    /// The first observer that shows `fail`, and the last one.
    case failed, failedEverywhere
    /// The first cluster_state:fail.
    case stateDown
    /// The first and the last observer, hit or not, that shows a replica as a master.
    case promoted, promotedEverywhere
    /// The last cluster_state:ok.
    case healed
    /// The first observer, hit or not, that shows a master as a replica.
    case demoted
    /// The first observer that clears its failure flag.
    case cleared

    package var name: String { String(describing: self) }

    package var phrase: String {
        switch self {
        case .firstSuspected: "first suspected"
        case .lastSuspected: "last suspected"
        case .failed: "failed"
        case .failedEverywhere: "failed in all views"
        case .stateDown: "cluster_state:fail"
        case .promoted: "promoted"
        case .promotedEverywhere: "promoted in all views"
        case .healed: "cluster_state:ok on all"
        case .demoted: "demoted"
        case .cleared: "no longer suspected"
        }
    }

    private var kind: ViewChange.Kind {
        switch self {
        case .firstSuspected, .lastSuspected: .suspected
        case .failed, .failedEverywhere: .failed
        case .stateDown: .stateDown
        case .promoted, .promotedEverywhere: .promoted
        case .healed: .stateUp
        case .demoted: .demoted
        case .cleared: .cleared
        }
    }

    /// Whether the last of several observers determines the time.
    var isLast: Bool {
        switch self {
        case .lastSuspected, .failedEverywhere, .promotedEverywhere, .healed: true
        case .firstSuspected, .failed, .stateDown, .promoted, .demoted, .cleared: false
        }
    }

    private func counts(_ viewChange: ViewChange, victims: Set<Int>) -> Bool {
        guard viewChange.kind == kind else { return false }
        switch self {
        case .firstSuspected, .lastSuspected, .failed, .failedEverywhere, .cleared:
            return victims.contains(viewChange.subject) && !victims.contains(viewChange.observer)
        case .stateDown, .healed: return !victims.contains(viewChange.observer)
        case .promoted, .promotedEverywhere, .demoted: return true
        }
    }

    /// When an ideal recorder shows the stage, ns after the fault: in the first or last of several answers. Nil if it
    /// was not reached.
    ///
    /// The first answer of several observers that are polled at different times tends to be earlier than that of any
    /// single one. So the runs are polled too, and answer times are compared rather than inferred event times.
    func time(in seen: [Seen], victims: Set<Int>) -> ViewChangeTime? {
        let changes = seen.filter { counts($0.viewChange, victims: victims) }
        func decisive(_ times: [Int64]) -> Int64? { isLast ? times.max() : times.min() }
        guard let after = decisive(changes.map(\.shownAfter)), let before = decisive(changes.map(\.shownBefore)) else {
            return nil
        }
        return (after, before)
    }
}

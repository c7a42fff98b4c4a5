/// Pod disruption budgets and the eviction API (v1.17 pkg/controller/disruption and pkg/registry/core/pod/storage).
///
/// Budgets bind `kubectl drain` and the eviction API. They bind neither crashes nor taint eviction, nor plain deletion,
/// nor rolling updates.
extension PodDisruptionBudget {
    package func covers(_ pod: Pod) -> Bool {
        guard let selector, pod.namespace == namespace else { return false }
        return selector.matches(pod.labels)
    }

    /// How many more pods may go now: healthy minus desired, never below 0.
    ///
    /// - Parameters:
    ///   - healthy: covered pods that are Ready and not terminating.
    ///   - expected: what the owning controllers ask for: a StatefulSet's replicas. A plain number as minimum looks at
    ///     the pods that exist instead, which makes no difference to the result.
    package func allowedDisruptions(healthy: Int, expected: Int) -> Int {
        max(0, healthy - desired(expected: expected))
    }

    /// How many must stay healthy. Percentages are rounded up.
    package func desired(expected: Int) -> Int {
        switch rule {
        case .minAvailable(let amount): max(0, amount.value(of: expected))
        case .maxUnavailable(let amount): max(0, expected - amount.value(of: expected))
        }
    }
}

extension PodDisruptionBudget.Amount {
    fileprivate func value(of total: Int) -> Int {
        switch self {
        case .count(let count): return count
        case .percent(let percent):
            let (product, overflow) = total.multipliedReportingOverflow(by: percent)
            return overflow ? .max : product / 100 + (product % 100 > 0 ? 1 : 0)
        }
    }
}

/// The response of the eviction API.
package enum EvictionVerdict: Sendable, Equatable {
    /// The pod is deleted gracefully; where a budget covers it, that budget shrinks by one.
    case granted
    /// HTTP 429: the budget allows none. Drain tries again every 5 s.
    case tooManyRequests(budget: String)
    /// HTTP 500: more than one budget covers the pod.
    case ambiguous

    /// - Parameters:
    ///   - healthy: how many of the pods that a budget covers are Ready and not terminating, and how many are expected.
    package init(
        evicting pod: Pod, budgets: [PodDisruptionBudget], version: KubernetesVersion,
        count: (PodDisruptionBudget) -> (healthy: Int, expected: Int)
    ) {
        // A finished pod causes no disruption; in current releases neither does one that is pending or already
        // terminating (eviction.go, canIgnorePDB).
        let isCurrent = version == .current
        if pod.isFinished || isCurrent && (pod.phase == .pending || pod.isTerminating) {
            self = .granted
            return
        }
        let covering = budgets.filter { $0.covers(pod) }
        guard let budget = covering.first else {
            self = .granted
            return
        }
        guard covering.count == 1 else {
            self = .ambiguous
            return
        }
        let (healthy, expected) = count(budget)
        let desired = budget.desired(expected: expected)
        // A pod that is not Ready may be evicted if enough others are healthy, or if the budget allows it.
        let isFree = isCurrent && !pod.ready && (budget.letsUnhealthyGo || healthy >= desired && desired > 0)
        let isGranted = isFree || budget.allowedDisruptions(healthy: healthy, expected: expected) > 0
        self = isGranted ? .granted : .tooManyRequests(budget: budget.name)
    }
}

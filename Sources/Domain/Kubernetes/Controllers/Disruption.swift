/// Pod disruption budgets and the eviction API (v1.17 pkg/controller/disruption and pkg/registry/core/pod/storage).
///
/// PDBs restrict `kubectl drain` and the eviction API. They don't restrict crashes, taint-based eviction, plain
/// deletion or rolling updates.
extension PodDisruptionBudget {
    package func covers(_ pod: Pod) -> Bool {
        guard let selector, pod.namespace == namespace else { return false }
        return selector.matches(pod.labels)
    }

    /// The number of disruptions allowed now: healthy minus desired pods, at least 0.
    ///
    /// - Parameters:
    ///   - healthy: covered pods that are Ready and not terminating.
    ///   - expected: the replica count of the owning controllers, such as a StatefulSet. An integer minimum counts
    ///     the existing pods instead, which makes no difference to the result.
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
            if overflow { return .max }
            return product / 100 + (product % 100 > 0 ? 1 : 0)
        }
    }
}

/// The response of the eviction API.
package enum EvictionVerdict: Sendable, Equatable {
    /// The pod is deleted gracefully. If a PDB covers it, that PDB allows one disruption fewer.
    case granted
    /// HTTP 429: the PDB allows no disruption. Drain retries every 5 s.
    case tooManyRequests(budget: String)
    /// HTTP 500: more than one PDB covers the pod.
    case ambiguous

    /// - Parameter count: how many of the pods that a PDB covers are Ready and not terminating, and how many are
    ///   expected.
    package init(
        evicting pod: Pod, budgets: [PodDisruptionBudget], version: KubernetesVersion,
        count: (PodDisruptionBudget) -> (healthy: Int, expected: Int)
    ) {
        // A finished pod causes no disruption; in current releases neither does one that is pending or already
        // terminating (eviction.go, canIgnorePDB).
        let isCurrent = version == .current
        if pod.isFinished || (isCurrent && (pod.phase == .pending || pod.isTerminating)) {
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
        // A pod that is not Ready may be evicted if enough others are healthy, or if the PDB allows it.
        let hasEnoughHealthy = healthy >= desired && desired > 0
        let isExempt = isCurrent && !pod.ready && (budget.alwaysAllowsUnhealthyEviction || hasEnoughHealthy)
        let isGranted = isExempt || budget.allowedDisruptions(healthy: healthy, expected: expected) > 0
        self = isGranted ? .granted : .tooManyRequests(budget: budget.name)
    }
}

import InputFields
import Kubernetes

extension PossiblePlacements {
    /// The first unschedulable pod.
    var pendingPod: [Finding] {
        for pod in roster.seats.indices {
            let isPending = distribution.probability { assignment in
                if case .pending = assignment[pod] { true } else { false }
            }
            guard isPending > 0 else { continue }
            let reason = distribution.outcomes.lazy.compactMap { outcome -> String? in
                if case .pending(let reason) = outcome.assignment[pod] { reason } else { nil }
            }.first
            let set = roster.set(of: pod)
            let next = roster.seats[pod].ordinal + 1
            let isOrdered = set.podManagementPolicy == .orderedReady && next < set.replicas
            let rest =
                isOrdered
                ? ", and under OrderedReady \(set.podName(ordinal: next)) and all later pods are never created" : ""
            return [
                Finding(
                    .pendingPod, .problem, "pod/\(roster.name(of: pod))",
                    "\(isPending > 0.999 ? "it stays Pending" : "it may stay Pending")\(rest): "
                        + "\(reason ?? "no node accepts it")",
                    advice: "give it a node and a volume that fit, or lower its requests")
            ]
        }
        return []
    }
}

import InputFields
import Kubernetes

extension PossiblePlacements {
    /// The first unschedulable pod.
    var pendingPod: [Finding] {
        for pod in roster.seats.indices {
            let probability = distribution.probability { assignment in
                if case .pending = assignment[pod] { true } else { false }
            }
            guard probability > 0 else { continue }
            let reason = distribution.outcomes.lazy.compactMap { outcome -> String? in
                if case .pending(let reason) = outcome.assignment[pod] { reason } else { nil }
            }.first
            let set = roster.set(of: pod)
            let next = roster.seats[pod].ordinal + 1
            let isOrdered = set.podManagementPolicy == .orderedReady && next < set.replicas
            let laterPods =
                isOrdered
                ? ", and under OrderedReady \(set.podName(ordinal: next)) and all later pods are never created" : ""
            let state = probability > 0.999 ? "it stays Pending" : "it may stay Pending"
            return [
                Finding(
                    .pendingPod, .problem, "pod/\(roster.name(of: pod))",
                    "\(state)\(laterPods): \(reason ?? "no node accepts it")",
                    advice: "give it a node and a volume that fit, or lower its requests")
            ]
        }
        return []
    }
}

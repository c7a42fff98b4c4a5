import Assessment
import Kubernetes
import Runbook
import Survival
import SystemModel

/// Rules for the scheduler.
extension Proposals {
    private var antiAffinity: PodAffinityTerm? {
        faults.model.kubernetes.map {
            PodAffinityTerm(labelSelector: $0.serverSelector, topologyKey: "kubernetes.io/hostname")
        }
    }

    /// If the input has no workers, they are assumed to be as many as the rules need.
    var hasWorkerForEachPod: Bool { state.usableWorkers.count >= model.shape.nodes || state.assumesWorkers }

    var requiredAntiAffinity: Proposal? {
        guard var term = antiAffinity, let deployment = faults.model.kubernetes else { return nil }
        let existing = deployment.roster.sets.flatMap(\.template.spec.affinity.podAnti.required)
        if let own = existing.first {
            // The user's rule stays, except that it no longer applies to Jobs.
            term.labelSelector = own.labelSelector
            guard !deployment.hookJobs.isEmpty, existing.allSatisfy({ $0 == term }) else { return nil }
            term.labelSelector = own.labelSelector?.excludingJobs
        }
        return Proposal(
            kind: .requiredAntiAffinity,
            title: existing.isEmpty
                ? "Add required anti-affinity, so that no two pods share a worker"
                : "Keep the chart's Job out of the required anti-affinity",
            layout: model.changingSets { $0.template.spec.affinity.podAnti.required = [term] }.rolledOut,
            files: FileChange([.pod([.init("affinity", Self.required(term))])]),
            condition: state.assumesWorkers ? "This needs at least \(model.shape.nodes) workers." : nil)
    }

    static func required(_ term: PodAffinityTerm) -> Fragment {
        let selector = (term.labelSelector ?? LabelSelector()).fragment
        let rule: Fragment = ["topologyKey": .string(term.topologyKey), "labelSelector": selector]
        return ["podAntiAffinity": ["requiredDuringSchedulingIgnoredDuringExecution": [rule]]]
    }
}

extension ClusterState {
    /// The input has neither workers nor pods.
    var assumesWorkers: Bool { !situations.isKnown && !model.evidence.workers.isKnown }
}

extension SystemModel {
    /// The model after the rollout that a template change causes. The scheduler places each set's pods again, from the
    /// last to the first. Unchanged if the placement is unknown.
    var rolledOut: SystemModel {
        guard case .kubernetes(var kubernetes) = deployment, let placement = kubernetes.placement else { return self }
        let (study, roster) = (kubernetes.placementStudy, kubernetes.roster)
        var places = placement.map { node in node.map { Placement.node($0) } ?? .notCreated }
        let last = roster.seats.indices.sorted { roster.seats[$0].ordinal > roster.seats[$1].ordinal }
        for pod in last {
            let decision = study.recreate(pod: pod, given: places)
            // Any of the tied nodes would do; take the first.
            places[pod] = decision.tied.first.map { .node($0) } ?? .pending(reason: decision.unschedulableReason ?? "")
        }
        kubernetes.placement = places.map(\.node)
        return configured { $0.deployment = .kubernetes(kubernetes) }
    }
}

import Manifests
import Rollouts
import SystemModel
import Wording

/// The number of pods that each workload of a plan has after Helm has gone from one manifest to another.
///
/// Helm writes `replicas` whatever the workload's present size is. A post-renderer can't supply a missing value,
/// because the next upgrade without it would remove the field, and so leave one pod.
struct ReleaseSizes {
    let plan: RolloutPlan
    let old: [Fragment]
    let new: [Fragment]
    /// The workloads that are deleted first, so that Helm creates them from the new manifest alone.
    var recreated: [String] = []

    /// Nil if Helm leaves the size alone.
    private func size(of workload: String) -> Int? {
        let before = old.first { $0.objectName.resource == workload }
        guard let after = new.first(where: { $0.objectName.resource == workload }) else {
            return before == nil ? nil : 0
        }
        if let stated = after.replicas { return stated }
        let keepsLiveValue = before != nil && before?.replicas == nil && !recreated.contains(workload)
        // The API server's default.
        return keepsLiveValue ? nil : 1
    }

    /// Throws unless the upgrade gives the planned sizes, and its rollback today's.
    func requirePlannedSizes() throws(CallFailure) {
        let rollback = ReleaseSizes(plan: plan, old: new, new: old)
        for workload in plan.workloads {
            let today = plan.servers.count { $0.workload == workload && !$0.isNew }
            let planned = plan.finalSize(of: workload)
            if let size = size(of: workload), size != planned {
                throw Self.refusal("helm upgrade would give \(workload)", size, insteadOf: planned, today: today)
            }
            if plan.irreversible == nil, let size = rollback.size(of: workload), size != today {
                throw Self.refusal(
                    "the helm rollback of --undo would give \(workload)", size, insteadOf: today, today: today)
            }
        }
    }

    private static func refusal(_ subject: String, _ size: Int, insteadOf planned: Int, today: Int) -> CallFailure {
        CallFailure(
            "\(subject) \(Phrase.count(size, "replica")) instead of \(planned), because the chart omits replicas or "
                + "the release's values have another number. Have the chart state replicas: \(today), deploy that "
                + "with helm upgrade, which restarts no pod, and make the plan again", isFinal: true)
    }

    /// Throws if Helm would remove a pod. A plan removes pods itself, once they have no slots.
    func requireAllPods(_ client: KubernetesClient) throws(CallFailure) {
        for workload in plan.workloads {
            guard let size = size(of: workload),
                let running = try client.get(ObjectName(resource: workload))?.replicas, size < running
            else { continue }
            throw CallFailure(
                "Helm would scale \(workload) from \(running) replicas to \(size), which the plan does not intend; "
                    + "have the release state the number of replicas that run", isFinal: true)
        }
    }
}

extension Fragment {
    /// A workload's `spec.replicas`, if it states them.
    var replicas: Int? { text("spec", "replicas").flatMap { Int($0) } }
}

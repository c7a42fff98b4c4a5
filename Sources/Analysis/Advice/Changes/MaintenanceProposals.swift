import Assessment
import DiscreteEvent
import Kubernetes
import Runbook
import SystemModel

/// Changes that reduce the downtime of a rolling restart, a drain or a pod deletion.
extension Proposals {
    /// Nil if the pods do so already.
    var handOver: Proposal? {
        guard let deployment = faults.deployment, !deployment.handsOver, model.shape.isReplicated else { return nil }
        let files = HandOverHook.change(for: model)
        return Proposal(
            kind: .handOver, title: "A \(HandOverHook.inWords)", model: model(with: files, or: model.handingOver),
            files: files)
    }

    /// The same for bare servers, whose operator has to hand over; nil if the operator does so already.
    var failoverFirst: Proposal? {
        guard !faults.isKubernetes, model.shape.isReplicated, !model.environment.operations.failoverFirst else {
            return nil
        }
        let setting = "environment.operations.failoverFirst=true"
        var proposal = Proposal(
            kind: .failoverFirst, title: "Run CLUSTER FAILOVER on a replica before you stop its master for maintenance",
            model: model.configured { $0.environment.operations.failoverFirst = true },
            steps: [
                .note("before each reboot or restart: run CLUSTER FAILOVER on a replica of each master on that host"),
                .note("tell Rehearse that you do: --set \(setting)"),
            ])
        proposal.settings = [setting]
        return proposal
    }

    /// The next pod of a rolling update waits until the last one has its data again; nil if it does so.
    var dataBeforeNext: Proposal? {
        guard let deployment = faults.deployment, deployment.knowsMinReadySeconds, model.shape.isReplicated else {
            return nil
        }
        // Simulating this restart of a huge cluster takes minutes, so the hook alone is tried first.
        guard deployment.handsOver || !SampleSize(model).isHuge else { return nil }
        // A copy begins after repl-diskless-sync-delay and a second's reconnect; ten cover both.
        let copy = model.environment.process.fullCopy.quantile(0.99) / 1e9
        let seconds = Int((min(copy + 10, 86_400) / 10).rounded(.up)) * 10
        guard deployment.roster.sets.contains(where: { $0.minReadySeconds < seconds }) else { return nil }
        let hook = deployment.handsOver ? FileChange() : HandOverHook.change(for: model)
        let files = FileChange([.workload([.init("minReadySeconds", .plain("\(seconds)"))])]) + hook
        let changed = model.changingSets { $0.minReadySeconds = max($0.minReadySeconds, seconds) }
        let title = "minReadySeconds \(seconds), so that each replica has its data before the next pod stops"
        return Proposal(
            kind: .dataBeforeNext, title: hook.isEmpty ? title : "\(title), and a \(HandOverHook.inWords)",
            model: model(with: files, or: hook.isEmpty ? changed : changed.handingOver), files: files)
    }

    var disruptionBudget: Proposal? {
        guard let deployment = faults.deployment, !deployment.isBudgeted else { return nil }
        let budget = deployment.oneAtATime
        let object: Fragment = [
            "apiVersion": .string(deployment.budgetVersion), "kind": "PodDisruptionBudget",
            "metadata": ["name": .string(budget.name), "namespace": .string(budget.namespace)],
            "spec": ["maxUnavailable": 1, "selector": (budget.selector ?? LabelSelector()).fragment],
        ]
        let files = FileChange([.object(object)])
        return Proposal(
            kind: .disruptionBudget, title: "A PodDisruptionBudget with maxUnavailable 1",
            model: model(with: files, or: model.budgeted(deployment.objects.podDisruptionBudgets + [budget])),
            files: files)
    }
}

extension KubernetesDeployment {
    /// API servers know `policy/v1` from 1.21 on, and `policy/v1beta1` before 1.25.
    var budgetVersion: String {
        let release = release ?? KubernetesVersion.release(of: objects.nodes)
        let isOld = release.map { $0 < KubernetesRelease(major: 1, minor: 21) } ?? (version == .v117)
        return isOld ? "policy/v1beta1" : "policy/v1"
    }
}

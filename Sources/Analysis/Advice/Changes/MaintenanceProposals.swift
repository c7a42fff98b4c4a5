import Assessment
import Kubernetes
import Runbook
import SystemModel
import Wording

/// Changes that reduce the downtime of a rolling restart, a drain or a pod deletion.
extension Proposals {
    /// Nil if the pods already fail over before they stop.
    var handOver: Proposal? {
        guard let deployment = faults.deployment, !deployment.handsOver, model.shape.isReplicated else { return nil }
        let files = FailoverHook.change(for: model)
        return Proposal(
            kind: .handOver, title: "Add a \(FailoverHook.summary)", model: model(with: files, or: model.handingOver),
            files: files)
    }

    /// The equivalent without Kubernetes, where the operator runs the failover; nil if the operator already does.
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
                .note("tell Rehearse about this procedure: --set \(setting)"),
            ])
        proposal.settings = [setting]
        return proposal
    }

    /// Stops the next pod only once the previous one has its data again; nil if that is already so.
    var dataBeforeNext: Proposal? {
        guard let deployment = faults.deployment, !deployment.waitsForSync, model.shape.isReplicated else { return nil }
        // Simulating this restart of a huge cluster takes minutes, so the hook alone is tried first.
        guard deployment.handsOver || !SampleSize(model).isHuge else { return nil }
        return proposal(.dataBeforeNext, missingFailoverParts(deployment))
    }

    var disruptionBudget: Proposal? {
        guard let deployment = faults.deployment, !deployment.hasPDB else { return nil }
        return proposal(.disruptionBudget, [budget(deployment)])
    }

    /// Everything that a drain without downtime needs. A PodDisruptionBudget alone may not help at all.
    var safeDrain: Proposal? {
        guard let deployment = faults.deployment, !deployment.hasPDB, model.shape.isReplicated,
            !SampleSize(model).isLarge
        else { return nil }
        let missing = missingFailoverParts(deployment)
        return missing.isEmpty ? nil : proposal(.safeDrain, [budget(deployment)] + missing)
    }

    /// A change that may be advised together with others.
    private struct Part {
        let name: String
        let files: FileChange
        let apply: (SystemModel) -> SystemModel
    }

    private func proposal(_ kind: Proposal.Kind, _ parts: [Part]) -> Proposal {
        let files = parts.reduce(FileChange()) { $0 + $1.files }
        let title = "Add " + Phrase.list(parts.map { "a \($0.name)" })
        return Proposal(
            kind: kind, title: title, model: model(with: files, or: parts.reduce(model) { $1.apply($0) }), files: files)
    }

    /// A master can hand over only with a hook, and to a replica that is in sync.
    private func missingFailoverParts(_ deployment: KubernetesDeployment) -> [Part] {
        let probe = Part(name: SyncProbe.summary, files: SyncProbe.change(for: model), apply: \.waitingForSync)
        let hook = Part(name: FailoverHook.summary, files: FailoverHook.change(for: model), apply: \.handingOver)
        return (deployment.waitsForSync ? [] : [probe]) + (deployment.handsOver ? [] : [hook])
    }

    private func budget(_ deployment: KubernetesDeployment) -> Part {
        let budget = deployment.oneAtATime
        let object: Fragment = [
            "apiVersion": .string(deployment.budgetVersion), "kind": "PodDisruptionBudget",
            "metadata": ["name": .string(budget.name), "namespace": .string(budget.namespace)],
            "spec": ["maxUnavailable": 1, "selector": (budget.selector ?? LabelSelector()).fragment],
        ]
        return Part(name: "PodDisruptionBudget with maxUnavailable 1", files: FileChange([.object(object)])) {
            $0.withPDBs(deployment.objects.podDisruptionBudgets + [budget])
        }
    }
}

extension KubernetesDeployment {
    /// API servers support `policy/v1` since 1.21, and `policy/v1beta1` before 1.25.
    var budgetVersion: String {
        let release = release ?? KubernetesVersion.release(of: objects.nodes)
        let isOld = release.map { $0 < KubernetesRelease(major: 1, minor: 21) } ?? (version == .v117)
        return isOld ? "policy/v1beta1" : "policy/v1"
    }
}

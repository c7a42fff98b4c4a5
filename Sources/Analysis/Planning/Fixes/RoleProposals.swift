import Assessment
import Kubernetes
import Runbook
import Survival
import SystemModel

/// Proposals that change roles without moving servers.
extension Proposals {
    var replicasElsewhere: Proposal? {
        let now = situations.likeliest
        guard situations.isKnown, let apart = model.separation(of: now, domains: faults.domains) else {
            return nil
        }
        return Proposal(
            kind: .replicasElsewhere,
            title:
                "Reassign \(displayName(apart.moves.map(\.replica))) to masters \(location(now)) (CLUSTER REPLICATE)",
            layout: model.placed(apart.result), steps: shell.replicate(moves: apart.moves),
            names: names(in: apart.result))
    }

    var mastersElsewhere: Proposal? {
        guard situations.isKnown,
            let moved = Promotions(spreading: situations.likeliest, workers: faults.occupied, domains: faults.domains)
        else { return nil }
        return Proposal(
            kind: .mastersElsewhere,
            title: "Run CLUSTER FAILOVER on \(displayName(moved.replicas)) to spread the masters",
            layout: model.placed(moved.result), steps: moved.replicas.map(shell.promote),
            names: names(in: moved.result))
    }

    /// For an input without roles. If it has no pods either, a rule must keep the scheduler from crowding one worker.
    var safeRoles: Proposal? {
        guard let roster, !state.knowsRoles, !model.evidence.hasChosenRoles,
            roster.sets.allSatisfy({ $0.controller != .deployment })
        else { return nil }
        let isApart = roster.sets.allSatisfy { !$0.template.spec.affinity.podAnti.required.isEmpty }
        guard situations.isKnown || isApart || isSpread(roster, over: Safeguards.hostnameKey) else { return nil }
        return Proposal(
            kind: .safeRoles, title: "Let rehearse apply read the real roles and make them safe",
            layout: model.withSafeRoles,
            steps: [Step.hint("by hand: run kubectl rehearse once the pods run, for the commands").as(.afterRollout)],
            condition: "The result of the plan depends on this step, which kubectl apply and Helm don't carry out.")
    }

    /// Where the new masters must be, as a phrase: on other workers if a shard shares one, otherwise in other zones.
    private func location(_ situation: Situation) -> String {
        let hasShardOnOneWorker = faults.occupied.contains { !situation.losing(worker: $0).shardsWithoutCopy.isEmpty }
        if !hasShardOnOneWorker, let kind = faults.domains.first?.kind { return "in other \(kind)s" }
        return faults.isKubernetes ? "on other workers" : "on other hosts"
    }
}

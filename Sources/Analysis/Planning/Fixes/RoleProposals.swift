import Assessment
import Kubernetes
import Runbook
import Survival
import SystemModel

/// Proposals that change roles without moving servers.
extension Proposals {
    /// Gives other masters to replicas that share a worker or zone with their own.
    var replicasElsewhere: Proposal? {
        let current = situations.likeliest
        guard situations.isKnown, let separation = model.separation(of: current, domains: faults.domains) else {
            return nil
        }
        let replicas = displayName(separation.moves.map(\.replica))
        return Proposal(
            kind: .replicasElsewhere,
            title: "Reassign \(replicas) to masters \(location(current)) (CLUSTER REPLICATE)",
            layout: model.placed(separation.result), steps: shell.replicate(moves: separation.moves),
            names: names(in: separation.result))
    }

    /// Promotes replicas, so that the masters are spread over the workers and zones.
    var mastersElsewhere: Proposal? {
        guard situations.isKnown,
            let promotions = Promotions(
                spreading: situations.likeliest, workers: faults.occupied, domains: faults.domains)
        else { return nil }
        return Proposal(
            kind: .mastersElsewhere,
            title: "Run CLUSTER FAILOVER on \(displayName(promotions.replicas)) to spread the masters",
            layout: model.placed(promotions.result), steps: promotions.replicas.map(shell.promote),
            names: names(in: promotions.result))
    }

    /// If the input does not show the roles, `rehearse apply` reads and corrects them on the live cluster. That needs
    /// pods on different workers, so their placement must be known, or a scheduling rule must spread them.
    var safeRoles: Proposal? {
        guard let roster, !state.knowsRoles, !model.evidence.hasChosenRoles,
            roster.sets.allSatisfy({ $0.controller != .deployment })
        else { return nil }
        let hasAntiAffinity = roster.sets.allSatisfy { !$0.template.spec.affinity.podAnti.required.isEmpty }
        guard situations.isKnown || hasAntiAffinity || isSpread(roster, over: Safeguards.hostnameKey) else {
            return nil
        }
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

import Assessment
import Runbook
import SystemModel

/// Proposals that change roles without moving servers. They need the placement.
extension Proposals {
    var replicasElsewhere: Proposal? {
        let now = situations.likeliest
        guard situations.isKnown, let apart = model.separation(of: now, domains: faults.domains) else {
            return nil
        }
        return Proposal(
            kind: .replicasElsewhere,
            title: "Reassign \(displayName(apart.moves.map(\.replica))) to masters \(place(now)) (CLUSTER REPLICATE)",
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

    /// Where the new masters must be, as a phrase: on other workers if a shard shares one, otherwise in other zones.
    private func place(_ situation: Situation) -> String {
        let isOnOne = faults.occupied.contains { !situation.losing(worker: $0).shardsWithoutCopy.isEmpty }
        if !isOnOne, let kind = faults.domains.first?.kind { return "in other \(kind)s" }
        return faults.isKubernetes ? "on other workers" : "on other hosts"
    }
}

import Assessment
import Runbook
import SystemModel

/// Proposals that change roles without moving servers.
extension Proposals {
    var roleProposals: [Proposal] {
        guard situations.isKnown else { return [pairsOncePlaced].compactMap(\.self) }
        let now = situations.likeliest
        var proposals: [Proposal] = []
        if let apart = Rearrangement(separating: now, domains: faults.domains) {
            proposals.append(
                Proposal(
                    kind: .replicasElsewhere,
                    title: "Reassign \(displayName(apart.moves.map(\.replica))) to masters \(place(now))",
                    model: model.placed(apart.result), steps: shell.replicate(moves: apart.moves),
                    names: names(in: apart.result)))
            proposals += [alsoMovingMasters(apart)].compactMap(\.self)
        }
        if let moved = Promotions(spreading: now, machines: faults.occupied, domains: faults.domains) {
            proposals.append(
                Proposal(
                    kind: .mastersElsewhere, title: title(promoting: moved.replicas),
                    model: model.placed(moved.result), steps: moved.replicas.map(shell.promote),
                    names: names(in: moved.result)))
        }
        return proposals
    }

    private func title(promoting replicas: [Int]) -> String {
        "Run CLUSTER FAILOVER on \(displayName(replicas)) to spread the masters"
    }

    /// With zones, both changes may be needed: a whole shard may be in one zone, and the majority in another.
    private func alsoMovingMasters(_ apart: Rearrangement) -> Proposal? {
        guard !faults.domains.isEmpty,
            let moved = Promotions(spreading: apart.result, machines: faults.occupied, domains: faults.domains)
        else { return nil }
        return Proposal(
            kind: .replicasElsewhere,
            title: "Reassign \(displayName(apart.moves.map(\.replica))) to masters \(place(situations.likeliest)), "
                + "then run CLUSTER FAILOVER on \(displayName(moved.replicas))",
            model: model.placed(moved.result),
            steps: shell.replicate(moves: apart.moves) + [
                .hint("wait until all replicas are in sync with their masters")
            ]
                + moved.replicas.map(shell.promote), names: names(in: moved.result))
    }

    /// Where the new masters must be, as a phrase: on other workers if a shard shares one, otherwise in other zones.
    private func place(_ situation: Situation) -> String {
        let isOnOne = faults.occupied.contains { !situation.losing(machine: $0).shardsWithoutCopy.isEmpty }
        if !isOnOne, let kind = faults.domains.first?.kind { return "in other \(kind)s" }
        return faults.isKubernetes ? "on other workers" : "on other hosts"
    }

    /// The scheduler is unaware of shards, but replicas can follow other masters once the pods are placed. Shown for
    /// the likeliest placement that needs it.
    private var pairsOncePlaced: Proposal? {
        for situation in situations.all.map(\.situation) where !situation.machines.contains(nil) {
            guard let apart = Rearrangement(separating: situation, domains: faults.domains) else { continue }
            return Proposal(
                kind: .replicasElsewhere,
                title: "Once the pods are placed, reassign replicas to masters \(place(situation))",
                model: model.placed(apart.result),
                steps: [
                    .hint("example for \(placementText(situation));"),
                    .hint("for your placement, run rehearse advise on a dump with the pods"),
                ] + ifPlaced(as: situation, shell.replicate(moves: apart.moves)), insteadOf: model.placed(situation))
        }
        return nil
    }
}

import InputFields
import SystemModel

extension SameKindDomains {
    /// Reported if a zone is more likely than a worker to hold a majority.
    var majorityInOneDomain: [Finding] {
        let masters = placements.shape.masters
        let kind = domains[0].kind
        let chance = placements.probabilityOfMajority(in: name(of:))
        // The tolerance allows for rounding errors.
        guard masters > 1, chance > placements.probabilityOfMajorityOnOneWorker + 1e-9 else { return [] }
        if domains.count < 3 {
            return [
                Finding(
                    .majorityInOneDomain, .problem, "cluster",
                    "one of the \(domains.count) \(kind)s always holds at least \((masters + 1) / 2) of the \(masters) "
                        + "masters: if it is lost, there is no quorum and no replica is promoted",
                    advice: "add a third \(kind) with a master in it, or practise CLUSTER FAILOVER TAKEOVER")
            ]
        }
        return [
            Finding(
                .majorityInOneDomain, .warning, "cluster",
                "\(placements.likelihood(chance)) one \(kind) holds so many masters that its loss leaves no quorum",
                advice: "spread the pods evenly: topologySpreadConstraints on \(domains[0].key), maxSkew 1")
        ]
    }
}

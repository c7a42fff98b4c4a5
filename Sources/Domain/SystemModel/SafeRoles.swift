/// Chooses masters and replicas for a given placement. The loss of a worker or a domain (a zone or rack) is fatal if
/// some slots get no master again.
extension Situation {
    /// The number of workers and domains whose loss is fatal.
    package func fatalLosses(domains: [FaultDomain]) -> Int {
        Set(workers.compactMap(\.self)).count { !losing(worker: $0).recovers } + domains.count { !losing($0).recovers }
    }

    /// The roles with which the fewest losses are fatal. It prefers CLUSTER FAILOVER alone, because giving a replica
    /// another master costs a full resync.
    ///
    /// - Parameter keepsShards: no replica may get another master.
    package func withSafeRoles(domains: [FaultDomain], keepsShards: Bool) -> Situation {
        guard fatalLosses(domains: domains) > 0 else { return self }
        let workerNames = Set(workers.compactMap(\.self)).sorted()
        let reassigned = keepsShards ? nil : Rearrangement(separating: self, domains: domains)?.result
        let options = [self, reassigned].compactMap(\.self).map {
            Promotions(spreading: $0, workers: workerNames, domains: domains)?.result ?? $0
        }
        return options.min { $0.fatalLosses(domains: domains) < $1.fatalLosses(domains: domains) } ?? self
    }
}

extension SystemModel {
    private static let checkedPlacements: Int = 64

    /// Of the scheduler's likeliest placements, the one that is worst once it has the safest roles.
    package var worstPlacementWithSafeRoles: Situation {
        let situations = Situations(self)
        let domains = faultDomains
        let safest = situations.all.prefix(Self.checkedPlacements).map {
            $0.situation.withSafeRoles(domains: domains, keepsShards: hasFixedShards)
        }
        return safest.max { $0.fatalLosses(domains: domains) < $1.fatalLosses(domains: domains) }
            ?? situations.likeliest
    }

    /// The cluster after `rehearse apply` has chosen its roles. They are only an example, so verdicts still treat them
    /// as unknown.
    package var withSafeRoles: SystemModel {
        var model = placed(worstPlacementWithSafeRoles)
        model.evidence.hasChosenRoles = true
        return model
    }
}

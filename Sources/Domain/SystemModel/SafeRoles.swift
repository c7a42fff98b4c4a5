extension Situation {
    /// The number of workers and domains whose loss is fatal.
    package func fatalLosses(domains: [FaultDomain]) -> Int {
        Set(workers.compactMap(\.self)).count { !losing(worker: $0).recovers } + domains.count { !losing($0).recovers }
    }

    /// The roles with which the fewest losses are fatal. Handovers are preferred, because a reassignment costs a full
    /// resync.
    package func withSafeRoles(domains: [FaultDomain], keepsShards: Bool) -> Situation {
        guard fatalLosses(domains: domains) > 0 else { return self }
        let names = Set(workers.compactMap(\.self)).sorted()
        let apart = keepsShards ? nil : Rearrangement(separating: self, domains: domains)?.result
        let options = [self, apart].compactMap(\.self).map {
            Promotions(spreading: $0, workers: names, domains: domains)?.result ?? $0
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
        let secured = situations.all.prefix(Self.checkedPlacements).map {
            $0.situation.withSafeRoles(domains: domains, keepsShards: hasFixedShards)
        }
        return secured.max { $0.fatalLosses(domains: domains) < $1.fatalLosses(domains: domains) }
            ?? situations.likeliest
    }

    /// The cluster after `apply` has chosen its roles. They remain unknown, so no gate passes because of them.
    package var withSafeRoles: SystemModel {
        var model = placed(worstPlacementWithSafeRoles)
        model.evidence.hasChosenRoles = true
        return model
    }
}

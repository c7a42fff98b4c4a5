package import SystemModel

/// What every single failure does to the majority and to the shards: now, and after the next failover, whichever it
/// is. Exact by the rules of the protocol, weighted by the probability of each placement.
package struct SafetyTable: Sendable {
    /// A machine, all those of a zone, or one server.
    package struct Row: Sendable {
        package let name: String
        /// The fault domain; nil for a machine or a server.
        package let domain: FaultDomain?
        /// Masters that are gone with it, in the likeliest placement.
        package let mastersLost: [Int]
        /// In the likeliest placement.
        package let verdict: Situation.Loss
        /// Over all placements.
        package let losesMajority: Double
        package let losesShard: Double
        package let recovers: Double
        /// The same after a failover, each replica being the next to be promoted with the same probability.
        package let recoversAfterFailover: Double
        /// Promotions after which its loss is survived, and after which it is not, in the likeliest placement.
        package let fatalAfter: [Int]
    }

    package let situations: Situations
    package let machines: [Row]
    /// Zones and other fault domains, with all their machines, in the order of `StandardFaults.domains`.
    package let domains: [Row]
    package let servers: [Row]

    package init(_ model: SystemModel) {
        let situations = Situations(model)
        self.situations = situations
        let faults = StandardFaults(model)
        machines = faults.occupied.map { machine in
            SafetyTable.row(machine, situations) { $0.losing(machine: machine) }
        }
        domains = faults.domains.map { domain in
            SafetyTable.row(domain.spoken, situations, domain) { $0.losing(domain) }
        }
        servers = (0..<model.shape.nodes).map { server in
            SafetyTable.row(faults.name(of: server), situations) { $0.losing { $0 == server } }
        }
    }

    private static func row(
        _ name: String, _ situations: Situations, _ domain: FaultDomain? = nil,
        _ losing: (Situation) -> Situation.Loss
    ) -> Row {
        // Known placements differ only in who has replaced a master that is down: the worst one counts.
        let fatal = situations.isKnown ? situations.all.map { losing($0.situation) }.first { !$0.recovers } : nil
        let verdict = fatal ?? losing(situations.likeliest)
        let replicas = situations.likeliest.successors
        var after = 0.0
        for weighted in situations.all {
            let next = weighted.situation.successors
            guard !next.isEmpty else {
                if losing(weighted.situation).recovers { after += weighted.probability }
                continue
            }
            let survived = next.count { losing(weighted.situation.promoting($0)).recovers }
            after += weighted.probability * Double(survived) / Double(next.count)
        }
        return Row(
            name: name, domain: domain, mastersLost: verdict.mastersLost, verdict: verdict,
            losesMajority: situations.probability { !losing($0).hasMajority },
            losesShard: situations.probability { !losing($0).shardsWithoutCopy.isEmpty },
            recovers: situations.probability { losing($0).recovers }, recoversAfterFailover: min(1, after),
            fatalAfter: replicas.filter { !losing(situations.likeliest.promoting($0)).recovers })
    }

    /// The probability that the cluster survives the loss of whichever single machine is lost.
    package var survivesAnyMachine: Double {
        let names = machines.map(\.name)
        return situations.probability { situation in names.allSatisfy { situation.losing(machine: $0).recovers } }
    }

    /// The same for the loss of any single fault domain.
    var survivesAnyDomain: Double {
        let all = domains.compactMap(\.domain)
        return situations.probability { situation in all.allSatisfy { situation.losing($0).recovers } }
    }
}

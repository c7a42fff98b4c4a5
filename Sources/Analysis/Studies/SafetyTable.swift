package import Survival
package import SystemModel

/// The effect of each single failure on the quorum and the shards, now and after any next failover. Exact by the rules
/// of the protocol, weighted by the probability of each placement.
package struct SafetyTable: Sendable {
    /// The loss of a worker, a zone or one server.
    package struct Row: Sendable {
        package let name: String
        /// The fault domain; nil for a worker or a server.
        package let domain: FaultDomain?
        /// The masters that are lost, in the likeliest placement.
        package let mastersLost: [Int]
        /// In the likeliest placement.
        package let verdict: Situation.Loss
        package let isSurvived: Bool
        /// The probabilities of these outcomes, over all placements.
        package let losesMajority: Double
        package let losesShard: Double
        package let recovers: Double
        /// The probability of recovery after one more failover, with each replica equally likely to be promoted.
        package let recoversAfterFailover: Double
        /// The replicas after whose promotion this loss is fatal, in the likeliest placement.
        package let fatalAfter: [Int]
    }

    package let situations: Situations
    package let workers: [Row]
    /// Zones and other fault domains, with all their workers, in the order of `StandardFaults.domains`.
    package let domains: [Row]
    package let servers: [Row]

    package init(_ state: ClusterState) {
        situations = state.situations
        workers = state.workers.map { worker in
            SafetyTable.row(worker, state) { situation, server in situation.workers[server] == worker }
        }
        domains = state.domains.map { domain in
            SafetyTable.row(domain.displayName, state, domain) { situation, server in
                situation.workers[server].map(domain.workers.contains) ?? false
            }
        }
        servers = state.servers.indices.map { lost in
            SafetyTable.row(state.servers[lost].id, state) { _, server in server == lost }
        }
    }

    private static func row(
        _ name: String, _ state: ClusterState, _ domain: FaultDomain? = nil, _ isLost: (Situation, Int) -> Bool
    ) -> Row {
        let situations = state.situations
        func losing(_ situation: Situation) -> Situation.Loss { situation.losing { isLost(situation, $0) } }
        func recovers(_ situation: Situation) -> Bool { state.harm(in: situation) { isLost(situation, $0) } == nil }
        // Known placements differ only in who has replaced a master that is down: the worst one counts.
        let fatal = situations.isKnown ? situations.all.map(\.situation).first { !recovers($0) } : nil
        let verdict = losing(fatal ?? situations.likeliest)
        let replicas = situations.likeliest.successors
        var recoveryAfterFailover = 0.0
        for weighted in situations.all {
            let successors = weighted.situation.successors
            guard !successors.isEmpty else {
                if recovers(weighted.situation) { recoveryAfterFailover += weighted.probability }
                continue
            }
            let survived = successors.count { recovers(weighted.situation.promoting($0)) }
            recoveryAfterFailover += weighted.probability * Double(survived) / Double(successors.count)
        }
        return Row(
            name: name, domain: domain, mastersLost: verdict.mastersLost, verdict: verdict,
            isSurvived: recovers(fatal ?? situations.likeliest),
            losesMajority: situations.probability { !losing($0).hasMajority },
            losesShard: situations.probability { !losing($0).shardsWithoutCopy.isEmpty },
            recovers: situations.probability(recovers), recoversAfterFailover: min(1, recoveryAfterFailover),
            fatalAfter: replicas.filter { !recovers(situations.likeliest.promoting($0)) })
    }
}

import Assessment
package import Survival
package import SystemModel

/// The default faults for client recovery: a dead master, worker or zone, and the planned events.
package struct ClientFaults {
    private let model: SystemModel
    private let faults: StandardFaults

    package init(_ model: SystemModel) {
        self.model = model
        faults = StandardFaults(model)
    }

    package var all: [Scenario] { ([master] + [worker, zone].compactMap(\.self)).map(withClientHorizon) }

    /// Nil without Kubernetes, or for another kind. The drain is that of the worker with the most masters.
    package func planned(_ kind: FaultKind) -> ClientEvent? {
        guard faults.isKubernetes else { return nil }
        switch kind {
        case .deletePod: return ClientEvent(.master(.deletePod, nil), in: model)
        case .rollingRestart: return ClientEvent(.rollingRestart, in: model)
        case .drain: return worst(of: faults.occupied.map { [$0] }).map { ClientEvent(.drain($0[0]), in: model) }
        default: return nil
        }
    }

    package var ofMaster: Scenario { withClientHorizon(master) }

    var master: Scenario {
        var scenario = faults.unresponsiveMaster
        if !faults.isKubernetes { scenario.name = "a dead master" }
        return scenario
    }

    /// Some clients refresh the topology once a minute, or time out a connection after a minute.
    private func withClientHorizon(_ scenario: Scenario) -> Scenario {
        var scenario = scenario
        scenario.horizon += 120_000_000_000
        return scenario
    }

    /// The loss of the worker with the most masters, if the placement is known.
    private var worker: Scenario? {
        guard faults.occupied.count > 1 else { return nil }
        guard let worst = worst(of: faults.occupied.map { [$0] }) else { return nil }
        return scenario("the loss of \(worst[0])", losing: worst)
    }

    /// The loss of the zone with the most masters, or else of a rack or other fault domain.
    private var zone: Scenario? {
        let zones = faults.domains.filter { $0.key == faults.domains.first?.key }
        guard let worst = worst(of: zones.map(\.workers)), let zone = zones.first(where: { $0.workers == worst })
        else { return nil }
        return scenario("the loss of \(zone.displayName)", losing: worst)
    }

    private func scenario(_ name: String, losing workers: [String]) -> Scenario {
        faults.scenario(
            name, name,
            workers.map { Scenario.Step(at: 0, action: .crashNode(.node($0), duration: nil)) })
    }

    /// The group whose loss takes the most shards, then the most masters. The first one on a tie, or if the scheduler
    /// places the pods in each run.
    private func worst(of groups: [[String]]) -> [String]? {
        let isKnown = faults.model.kubernetes.map { $0.placement != nil } ?? true
        guard isKnown else { return groups.first }
        let situation = Situations(model).likeliest
        let ranked = groups.map { group -> (group: [String], shards: Int, masters: Int) in
            let verdict = situation.losing { server in situation.workers[server].map(group.contains) ?? false }
            return (group, verdict.shardsWithoutCopy.count, verdict.mastersLost.count)
        }
        guard let first = ranked.first else { return nil }
        return ranked.dropFirst().reduce(first) { worst, next in
            (next.shards, next.masters) > (worst.shards, worst.masters) ? next : worst
        }.group
    }
}

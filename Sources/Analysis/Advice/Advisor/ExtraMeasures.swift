import Assessment
import ClusterModel
import DiscreteEvent
import Quantities
import Statistics
import SystemModel

/// Measures for changes whose benefit the standard faults don't show.
struct ExtraMeasures {
    let model: SystemModel
    let effort: Effort

    func of(_ proposal: Proposal) throws(Interrupted) -> [Measure] {
        let measures: [Measure]? =
            switch proposal.kind {
            case .minReplicas: writesLost(proposal)
            case .moreProcessor: returns(proposal)
            case .connection: repairs(proposal)
            default: []
            }
        guard let measures else { throw Interrupted() }
        return measures
    }

    /// A repair is a gain by itself, even if every fault stays fatal without further steps.
    private func repairs(_ proposal: Proposal) -> [Measure] {
        func count(_ name: String, _ servers: (SystemModel) -> Int) -> Measure {
            Measure(
                name: name, unit: .amount, isBetterWhenSmaller: true, affectsSurvival: true,
                before: Estimate(exactly: Double(servers(model))),
                after: Estimate(exactly: Double(servers(proposal.model))))
        }
        return [
            count("servers that are down") { $0.servers.down.count },
            count("slot migrations that are open") { model in
                (0..<model.shape.masters).count { !model.blockingImports(of: $0).isEmpty }
            },
            count("servers that refuse writes as masters") { model in
                (0..<model.shape.nodes).count { model.writeRefusal(of: $0) != nil }
            },
            count("replicas that can't take over") { $0.impairedReplicas.count },
        ].filter { $0.effect != .none }
    }

    private func writesLost(_ proposal: Proposal) -> [Measure]? {
        let faults = StandardFaults(model)
        guard let machine = faults.machines.first, faults.machines.count > 1 else { return [] }
        let cut = faults.scenario(
            "cut off \(machine) for 1 min", .cutNode(.node(machine), duration: 60_000_000_000))
        func lost(_ model: SystemModel) -> Estimate? {
            effort.settledOutcomes(model.underLoad, cut).flatMap { Summary($0.map(\.writesLost)) }?.meanEstimate()
        }
        guard let before = lost(model), let after = lost(proposal.model) else { return nil }
        return [
            Measure(
                name: "writes lost when \(machine) is cut off for 1 min", unit: .amount, isBetterWhenSmaller: true,
                before: before, after: after)
        ]
    }

    /// The time until a master whose pod is deleted is useful again: its slots accept writes and it has their data,
    /// whichever server is master by then.
    private func returns(_ proposal: Proposal) -> [Measure]? {
        func time(_ model: SystemModel) -> Durations? {
            var deletion = StandardFaults(model).lose(.masters(count: 1), named: "a master")
            // The restarted server loads its own data, and then a full resync from the new master.
            let process = model.environment.process
            deletion.horizon += Int64(2 * (process.loading.quantile(0.99) + process.fullCopy.quantile(0.99)))
            return effort.outcomes(model, deletion).flatMap { outcomes in
                Durations(
                    outcomes.map { outcome in
                        let isBack = !outcome.promoted || outcome[.resynchronised] >= 0
                        return isBack ? max(outcome.anySlotOutage, Double(outcome[.resynchronised])) : .infinity
                    })
            }
        }
        guard let before = time(model), let after = time(proposal.model) else { return nil }
        return [
            Measure(
                name: "a deleted master's pod has its data again, p50", unit: .duration, isBetterWhenSmaller: true,
                before: before.p50, after: after.p50)
        ]
    }
}

import ClusterModel
package import Statistics
import SystemModel

/// What the loss of any one machine, or of any one zone, comes to: by the protocol's rules, exactly and over all
/// placements, unless the simulation refutes them. The rules know which servers are left; only the simulation knows
/// what else writes need (min-replicas-to-write), how old a replica's data is, and how long everything takes.
package struct MachineLosses: Sendable {
    package struct Loss: Sendable {
        /// The machine or the zone, and what the rules say of it.
        package let row: SafetyTable.Row
        /// The probability that all slots take writes again.
        package let survived: Estimate
        /// Why they mostly don't, where the rules said that they would; else nil.
        package let surprise: String?

        package var name: String { row.name }
        /// Recovery of all slots is less likely than not.
        package var isFatal: Bool { survived.value < 0.5 }
    }

    package let losses: [Loss]
    /// Losses of zones and other fault domains.
    package let domains: [Loss]
    /// The probability that all slots take writes again, whichever machine is lost.
    package let anySurvived: Estimate
    /// The same, whichever zone is lost; nil if there are none that machines don't say all of.
    package let anyDomainSurvived: Estimate?
    /// The files say where every server is.
    package let isPlaced: Bool
    /// Each machine lost for good, with the same probability; nil if there is none.
    let recovered: Share?
    /// Each zone lost for good, likewise.
    let recoveredDomains: Share?
    /// The time in which some slot takes no writes, over the same losses.
    let outage: Durations?
    /// The probability that every pod has a node.
    let placed: Estimate

    /// Those whose loss is likelier fatal than not, the likeliest to take the majority first.
    package var fatal: [Loss] { MachineLosses.fatal(losses) }

    /// The same for zones, except those that contain a machine whose loss alone is fatal.
    package var fatalDomains: [Loss] { MachineLosses.fatal(domains.filter { !holdsFatalMachine($0) }) }

    private func holdsFatalMachine(_ loss: Loss) -> Bool {
        let machines = loss.row.domain?.machines ?? []
        return losses.contains { $0.isFatal && machines.contains($0.name) }
    }

    private static func fatal(_ losses: [Loss]) -> [Loss] {
        losses.enumerated().filter(\.element.isFatal)
            .sorted { ($1.element.row.losesMajority, $0.offset) < ($0.element.row.losesMajority, $1.offset) }
            .map(\.element)
    }

    /// What its domains are called: "zone", or "zone or rack".
    package var kindsOfDomain: String {
        var kinds: [String] = []
        for kind in domains.compactMap(\.row.domain?.kind) where !kinds.contains(kind) { kinds.append(kind) }
        return kinds.joined(separator: " or ")
    }

    /// - Parameter all: each of the table's machines lost for good, in their order, and then each of its domains.
    init(_ table: SafetyTable, _ all: [FaultSimulation]) {
        let simulations = Array(all.prefix(table.machines.count))
        let domains = Array(all.dropFirst(table.machines.count))
        losses = zip(table.machines, simulations).map { Loss($0, $1) }
        self.domains = zip(table.domains, domains).map { Loss($0, $1) }
        isPlaced = table.situations.isKnown
        anySurvived = MachineLosses.estimate(table.survivesAnyMachine, MachineLosses.survivals(simulations))
        anyDomainSurvived =
            domains.isEmpty
            ? nil : MachineLosses.estimate(table.survivesAnyDomain, MachineLosses.survivals(domains))
        // Losing an empty machine gives no information.
        let held = table.situations.isKnown ? Set(table.situations.likeliest.machines.compactMap(\.self)) : nil
        let used = zip(table.machines, simulations).filter { held?.contains($0.0.name) ?? true }.map(\.1)
        recovered = MachineLosses.recovered(used)
        recoveredDomains = MachineLosses.recovered(domains)
        outage = Durations(used.flatMap(\.outages))
        let share = table.situations.probability { !$0.machines.contains(nil) }
        let trials = table.situations.trials
        placed =
            trials.flatMap { Share(Int((share * Double($0)).rounded()), of: $0)?.estimate } ?? Estimate(exactly: share)
    }

    /// A replication has the same placement under every fault, so each can be checked for surviving all of them.
    private static func survivals(_ simulations: [FaultSimulation]) -> [Bool] {
        let count = simulations.map(\.recovered.count).min() ?? 0
        return (0..<count).map { replication in simulations.allSatisfy { $0.recovered[replication] } }
    }

    private static func recovered(_ simulations: [FaultSimulation]) -> Share? {
        let all = simulations.flatMap(\.recovered)
        return Share(all.count(where: \.self), of: all.count)
    }

    /// The exact figure from the rules, or the simulated one if it contradicts the rules. The test uses a 99.9 %
    /// interval because many figures are tested.
    fileprivate static func estimate(_ exact: Double, _ simulated: [Bool]) -> Estimate {
        let count = simulated.count(where: \.self)
        guard let proportion = Proportion(count, of: simulated.count), let share = Share(count, of: simulated.count),
            !proportion.wilson(confidence: 0.999).contains(exact)
        else { return Estimate(exactly: exact) }
        return share.estimate
    }
}

extension MachineLosses.Loss {
    init(_ row: SafetyTable.Row, _ simulation: FaultSimulation) {
        self.row = row
        survived = MachineLosses.estimate(row.recovers, simulation.recovered)
        surprise = survived.value < row.recovers ? simulation.trial.obstacle : nil
    }
}

/// A fault's replications, summed up and one by one.
struct FaultSimulation {
    let trial: AdviceStudy.Trial
    /// By replication.
    let recovered: [Bool]
    /// By replication: how long some slot takes no writes, ns.
    let outages: [Double]

    /// Nil if interrupted.
    init?(_ model: SystemModel, _ scenario: Scenario, _ effort: Effort) {
        guard let outcomes = effort.lasting(model, scenario), let trial = AdviceStudy.Trial(scenario.name, outcomes)
        else { return nil }
        self.trial = trial
        recovered = outcomes.map(\.recovered)
        outages = outcomes.map(\.anySlotOutage)
    }
}

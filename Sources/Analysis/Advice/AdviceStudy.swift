import ClusterModel
import Statistics
import SystemModel

/// What every single failure does to a model, and what could be changed about it, each change simulated through the
/// same faults before it is recommended.
package struct AdviceStudy: Sendable {
    /// A fault as simulated.
    package struct Trial: Sendable {
        package let fault: String
        package let aftermath: Aftermath
        /// Some slot has no master that takes writes.
        package let outage: Durations
        /// Why it did not recover, the most frequent reason.
        package let obstacle: String?
    }

    package let table: SafetyTable
    /// Each machine lost for good, each server lost, storage away.
    package let trials: [Trial]
    /// Machine losses of the unchanged model; nil if interrupted before they were simulated.
    package let losses: MachineLosses?
    /// Helpful proposals first, in the order in which to apply them.
    package let proposals: [JudgedProposal]
    /// What to type once the worst machine is lost; nil if no loss is fatal, or if nothing helps.
    package let rescue: (machine: String, intervention: Intervention)?
    /// All that is advised, one after the other.
    package let steps: AdviceSteps
    package let isComplete: Bool

    /// Replications per case: enough to show whether a change helps.
    static let enough = 40

    package init(_ plan: AdvicePlan, reader: ChangeReader? = nil, _ effort: Effort) {
        let model = plan.model
        table = plan.table
        let faults = StandardFaults(model)
        var others = SampleSize(model).lostServers.map {
            (model, faults.lose(.process($0), named: faults.name(of: $0)))
        }
        if faults.hasNFS {
            let models = model.environment.load > 0 ? [model] : [model, model.underLoad]
            others += models.map { ($0, StandardFaults($0).storageOutage) }
        }
        let places = faults.occupied.map(faults.crash) + faults.domains.map(faults.crash)
        let lost = effort.untilStopped(places) { FaultSimulation(model, $0, effort) }
        let servers = effort.untilStopped(others) { FaultSimulation($0.0, $0.1, effort)?.trial }
        trials = lost.map(\.trial) + servers
        let losses = lost.count == places.count ? MachineLosses(plan.table, lost) : nil
        self.losses = losses
        let effort = effort.limited(to: AdviceStudy.enough)
        guard let losses, servers.count == others.count, let before = CaseFigures(model, losses: losses, effort) else {
            proposals = []
            steps = AdviceSteps()
            rescue = nil
            isComplete = false
            return
        }
        rescue = losses.fatal.first.flatMap { worst in
            InterventionSearch(model, faults.crash(worst.name)).best(
                insteadOf: worst.survived.value, most: ChangeSearch.least, effort
            ).map { (worst.name, $0) }
        }
        let judge = Judge(before: before, effort: effort, reader: reader)
        var judged = effort.untilStopped(plan.proposals, judge.judge)
        let timeout = SampleSize(model).triesTimeouts ? TimeoutTradeoff.advice(model, losses, reader, effort) : []
        isComplete = judged.count == plan.proposals.count && timeout != nil
        judged += timeout ?? []
        var ordered = judged.bestFirst.filter(\.isWorthTelling)
        steps = isComplete ? AdviceSteps(&ordered, plan, effort) : AdviceSteps()
        proposals = ordered.stepsFirst
    }
}

extension AdviceStudy.Trial {
    /// Nil for no outcomes.
    init?(_ fault: String, _ outcomes: [Outcome]) {
        guard let aftermath = Aftermath(outcomes, isWell: outcomes.map(\.recovered)),
            let outage = Durations(outcomes.map(\.anySlotOutage))
        else { return nil }
        self.fault = fault
        self.aftermath = aftermath
        self.outage = outage
        let lost = outcomes.filter { !$0.recovered }
        let reason = Outcome.Obstacle.allCases.filter { $0 != .none }
            .map { obstacle in (obstacle, lost.count { $0.obstacle == obstacle }) }
            .max { $0.1 < $1.1 }
        obstacle = reason.flatMap { $0.1 > 0 ? $0.0.rawValue : nil }
    }
}

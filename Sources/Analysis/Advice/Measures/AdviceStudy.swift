package import Assessment
import ClusterModel
package import Statistics
package import Studies
package import Survival
import SystemModel

/// The result of `advise`: the outcome of every single failure, and the plan with the effect of each step.
package struct AdviceStudy {
    /// One simulated fault.
    package struct FaultRow: Sendable {
        package let fault: String
        package let aftermath: Aftermath
        /// The time in which some slot has no master that accepts writes.
        package let outage: Durations
        /// The most frequent reason why it did not recover.
        package let obstacle: String?
        /// In most runs, a server came back without its nodes.conf.
        package let losesIdentity: Bool
    }

    package let state: ClusterState
    package let table: SafetyTable
    /// One row for each permanent loss of a worker or zone, each loss of a server, and a storage outage.
    package private(set) var faults: [FaultRow] = []
    /// Nil if interrupted before they were simulated.
    package private(set) var losses: WorkerLosses?
    package private(set) var plan: Plan?
    /// The plan's steps with their figures.
    package private(set) var steps: [(alone: JudgedProposal, inPlan: JudgedProposal)] = []
    package private(set) var offers: [JudgedProposal] = []
    /// The operator's action after the worst worker loss; nil if no loss is fatal, or if nothing helps.
    package private(set) var rescue: (worker: String, intervention: Intervention)?
    package private(set) var isComplete = false

    package init(_ planner: Planner) {
        state = planner.today.state
        table = SafetyTable(state)
        isComplete = (try? complete(planner)) != nil
    }

    private mutating func complete(_ planner: Planner) throws(Interrupted) {
        let assessment = planner.today
        let (model, standard) = (assessment.model, StandardFaults(assessment.model))
        var results = try assessment.results(of: .loseWorker)
        if !assessment.state.domains.isEmpty { results += try assessment.results(of: .loseZone) }
        let losses = WorkerLosses(assessment.state, results)
        self.losses = losses
        faults = (losses.losses + losses.domains).compactMap { loss in
            loss.result.map { FaultRow("lose \(loss.name)", $0.aftermath, $0.downtime, $0.obstacle) }
        }
        try addServersAndStorage(assessment)
        if let worst = losses.fatal.first {
            rescue = try InterventionSearch(model, standard.crash(worst.name)).find(
                insteadOf: worst.survived.value, most: SampleSize(model).comparisons, assessment.effort
            ).map { (worst.name, $0) }
        }
        let plan = try planner.plan()
        var steps = steps
        for index in plan.steps.indices { steps.append(try planner.judge(step: index, of: plan)) }
        (self.plan, self.steps) = (plan, steps)
        offers = try planner.judgeOffers(of: plan)
    }

    private mutating func addServersAndStorage(_ assessment: Assessment) throws(Interrupted) {
        let (model, standard) = (assessment.model, StandardFaults(assessment.model))
        var cases = SampleSize(model).lostServers.map { server in
            (model, standard.lose(.process(server), named: model.name(ofProcess: server)))
        }
        if model.isOnNFS {
            let models = model.environment.load > 0 ? [model] : [model, model.underLoad]
            cases += models.map { ($0, StandardFaults($0).storageOutage) }
        }
        for (model, scenario) in cases {
            guard let outcomes = assessment.effort.settledOutcomes(model, scenario),
                let aftermath = Aftermath(outcomes, hasRecovered: outcomes.map(\.recovered)),
                let outage = Durations(outcomes.map(\.anySlotOutage))
            else { throw Interrupted() }
            faults.append(FaultRow(scenario.name, aftermath, outage, Outcome.Obstacle.mostFrequent(in: outcomes)))
        }
    }
}

extension AdviceStudy.FaultRow {
    fileprivate init(_ fault: String, _ aftermath: Aftermath, _ outage: Durations, _ obstacle: Outcome.Obstacle?) {
        self.init(
            fault: fault, aftermath: aftermath, outage: outage, obstacle: obstacle?.rawValue,
            losesIdentity: obstacle == .filesLost && aftermath.recovered.value < 0.5)
    }
}

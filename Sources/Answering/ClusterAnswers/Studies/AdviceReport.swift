import Assessment
import ClusterModel
import Indirection
import ModelFile
import Planning
import RedisCluster
package import Requests
package import Results
import Statistics
import Studies
import Survival
import SystemModel
import Wording

/// The output of `advise`: the overview's events, the rules behind their verdicts, and its plan step by step.
///
/// The initializer runs the simulations and the planner. The extension below converts their results to `AdviseResult`.
struct AdviceReport {
    @Indirect private var loaded: LoadedModel
    /// The effect of losing each worker, zone or server, derived from quorum and replica counts without simulation.
    private let safetyTable: SafetyTable
    private var study: OverviewStudy
    /// The simulated loss of single servers.
    private var lostServers: [AdviseResult.Fault] = []
    /// The manual recovery from the first fatal loss of a worker.
    private var rescue: AdviseResult.Rescue?
    /// Nil if the study was interrupted.
    @Indirect private(set) var plan: PlanReport?
    /// The effect of each step by itself, and of the whole plan with and without it. Despite its name, the result's
    /// `afterEarlierSteps` holds the latter.
    private var steps: [(alone: JudgedProposal, inPlan: JudgedProposal)] = []
    /// Optional changes that the plan does not need.
    private var offers: [JudgedProposal] = []

    private var state: ClusterState { study.assessment.state }
    private var model: SystemModel { loaded.model }
    /// The assumption about roles that the advice depends on.
    private var roleAssumption: String? { RoleCondition(state).forAdvice }

    init(_ today: Assessment, _ reader: FilePatchReader, _ request: PlanRequest) {
        safetyTable = SafetyTable(today.state)
        study = OverviewStudy(today)
        loaded = reader.loaded
        do {
            try study.simulate(FaultKind.allCases)
            try study.findInterventions()
            if let worst = study.losses.fatal.first {
                rescue = try study.intervention(after: worst.fault)
                    .map { .init(machine: worst.name, intervention: OperatorAction($0)) }
            }
            let verb = state.kubernetes == nil ? "kill" : "delete"
            let loss: Fault.MasterFault = state.kubernetes == nil ? .crash : .deletePod
            lostServers = try SampleSize(model).lostServers.map { server in
                .init(
                    "\(verb) \(model.name(ofProcess: server))", try today.result(of: .master(loss, server)),
                    in: today.state)
            }
            let planner = Planner(today, goal: request.goal, reader: reader)
            let plan = try planner.plan()
            steps = try plan.steps.indices.map { try planner.judge(step: $0, of: plan) }
            offers = try planner.judgeOffers(of: plan)
            self.plan = PlanReport(plan: plan, today: today, reader: reader, conditions: request.conditions)
        } catch {
            // After an interruption, the result has the parts that were finished.
        }
    }

    /// The events that an interruption has left unsimulated.
    private var unsimulatedKinds: [FaultKind] {
        FaultKind.allCases.filter { study.hasEvents(of: $0) && study.results[$0] == nil }
    }

    private func answer(accepting accepted: Set<FaultKind>) -> String {
        let headline = OverviewHeadline(
            study: study, pending: unsimulatedKinds, accepted: accepted, ignoresZones: state.hasNoZones)
        let adviceLead = roleAssumption.map { "If \($0), first" } ?? "First"
        let advice = plan?.plan.fixes.first.map { " \(adviceLead): \($0.title.lowercasedFirst)." } ?? ""
        return "\(headline.text.capitalizedFirst).\(advice)"
    }

    /// The footnotes to which an undecided headline refers.
    private var notes: [String] {
        let needsOfEvents = study.events.flatMap(\.verdict.needs)
        let needs = MissingEvidence.allCases.filter(needsOfEvents.contains)
        return MissingEvidenceText(state: state, rolesCommand: nil).joined(needs).map { "* Unknown: \($0.text)." }
    }
}

/// The result's fields are described in docs/schemas.
extension AdviceReport {
    func result(_ options: StudyOptions, _ request: PlanRequest, arguments: [String]) -> AdviseResult {
        let envelope = options.envelope("advise", loaded, arguments: arguments)
        let losses = study.losses
        let answer = answer(accepting: Set(request.accepted.keys))
        // Survival is reported only once the losses are simulated, because `safetyTable` alone may miss a failure.
        let isSimulated = !unsimulatedKinds.contains(.loseWorker) && !unsimulatedKinds.contains(.loseZone)
        let simulatedLosses = isSimulated ? losses.losses + losses.domains : []
        let lostWorkers = simulatedLosses.compactMap { loss in
            loss.result.map { AdviseResult.Fault("lose \(loss.name)", $0, in: state) }
        }
        let otherEvents = study.events.filter { ![.loseWorker, .loseZone, .deletePod].contains($0.kind) }
        var result = AdviseResult(
            header: envelope.header,
            study: options.summary(loaded, answer: answer, notes: notes, isComplete: plan != nil),
            dangerous: losses.fatal.map(\.name), survivesAnyMachine: losses.anySurvived.finite(decimals: 6),
            dangerousZones: losses.fatalDomains.map(\.name),
            survivesAnyZone: losses.anyDomainSurvived?.finite(decimals: 6), placement: placement,
            machines: safetyTable.workers.map { safety($0, simulatedLosses) },
            zones: safetyTable.domains.compactMap { zone($0, simulatedLosses) },
            servers: safetyTable.servers.map { safety($0, simulatedLosses) },
            faults: lostWorkers + lostServers + otherEvents.map { .init($0.phrase, $0.result, in: state) },
            proposals: proposals,
            proposed: proposed, rescue: rescue, provenance: envelope.provenance)

        if !isSimulated {
            result.survivesAnyMachine = nil
            result.survivesAnyZone = nil
        }
        result.plan = plan?.summary
        return result
    }

    /// The worker and role of each server. The shard is -1 for a server that belongs to none.
    private func servers(of situation: Situation, name: (Int) -> String?) -> [AssumedPlacement.Server] {
        situation.workers.indices.map { server in
            AssumedPlacement.Server(
                server: name(server), machine: situation.workers[server], master: situation.masters.contains(server),
                shard: situation.shards.firstIndex { $0.contains(server) } ?? -1)
        }
    }

    /// The placement after the plan.
    private var proposed: AdviseResult.Proposed? {
        guard let plan = plan?.plan, let first = plan.fixes.first else { return nil }
        let after = plan.after.state
        let servers = servers(of: after.situations.likeliest) { after.situations.isKnown ? after.servers[$0].id : nil }
        let others = plan.fixes.count > 1 ? ", and \(Phrase.count(plan.fixes.count - 1, "more step"))" : ""
        return AdviseResult.Proposed(title: first.title + others, servers: servers)
    }

    /// The slot ranges, by shard index.
    private var slots: [AssumedPlacement.SlotRange] {
        let parts = model.initialState.layout(model.shape).parts
        return (0..<model.shape.masters).compactMap { master in
            model.initialState.part(ofMaster: master).map { part in
                AssumedPlacement.SlotRange(shard: master, slots: model.initialState.slotText(of: parts[part]))
            }
        }
    }

    private var placement: AssumedPlacement {
        let situations = safetyTable.situations
        // The likeliest placement comes first. It says little if others are nearly as likely, so those are counted.
        let candidates = situations.all
        let similarProbability = 0.9 * candidates[0].probability
        let similarlyLikelyCount = situations.isKnown ? 1 : candidates.count { $0.probability > similarProbability }
        return AssumedPlacement(
            known: situations.isKnown, probability: candidates[0].probability.rounded(decimals: 6),
            trials: situations.trials,
            servers: servers(of: situations.likeliest, name: model.name(ofProcess:)), slots: slots,
            fullCoverage: model.conf.requireFullCoverage, alike: similarlyLikelyCount > 1 ? similarlyLikelyCount : nil)
    }

    private func names(_ servers: [Int]) -> [String] { servers.map(model.name(ofProcess:)) }

    /// Combines a row of the safety table with the simulation of the same loss, if there is one.
    private func safety(_ row: SafetyTable.Row, _ losses: [WorkerLosses.Loss]) -> PermanentLoss {
        let shards = safetyTable.situations.likeliest.shards
        let loss = losses.first { $0.name == row.name }
        let probabilities = PermanentLoss.Probabilities(
            losesMajority: row.losesMajority.finite(decimals: 6), losesShard: row.losesShard.finite(decimals: 6),
            recovers: row.recovers.finite(decimals: 6),
            recoversAfterFailover: row.recoversAfterFailover.finite(decimals: 6))
        return PermanentLoss(
            name: row.name, mastersLost: names(row.mastersLost), votersLeft: row.verdict.votersLeft,
            quorum: row.verdict.quorum, shardsWithoutCopy: names(row.verdict.shardsWithoutCopy.map { shards[$0][0] }),
            recovers: row.isSurvived, probabilities: probabilities, fatalAfterPromotionOf: names(row.fatalAfter),
            verdict: loss.map { VerdictValue($0.verdict) } ?? VerdictValue(),
            simulated: loss?.isWorseThanRules == true ? loss?.survived.value.finite(decimals: 6) : nil)
    }

    private func zone(_ row: SafetyTable.Row, _ losses: [WorkerLosses.Loss]) -> ZoneLoss? {
        row.domain.map {
            ZoneLoss(loss: safety(row, losses), kind: $0.kind, label: $0.key, value: $0.name, machines: $0.workers)
        }
    }

    /// The plan's steps, and then the offers.
    private var proposals: [ProposedChange] {
        var planned: [ProposedChange] = []
        for (judged, step) in zip(steps, plan?.plan.steps ?? []) {
            let number = planned.count + 1
            let benefit = plan?.benefit(of: step)
            var change = ProposedChange(alone: evaluation(judged.alone, step: number, benefit: benefit))
            if steps.count > 1 { change.afterEarlierSteps = evaluation(judged.inPlan, step: number, benefit: benefit) }
            planned.append(change)
        }
        return planned + offers.map { ProposedChange(alone: evaluation($0, step: nil, benefit: nil)) }
    }

    /// - Parameter step: the number of the step in the plan, from 1; nil for an optional change.
    private func evaluation(_ judged: JudgedProposal, step: Int?, benefit: String?) -> ChangeTrial {
        let fix = judged.proposal
        var evaluation = ChangeTrial(
            kind: fix.kind.rawValue, title: fix.title, verdict: verdict(judged), advised: step != nil,
            dangerous: judged.losses.fatal.map(\.name), step: step, problems: judged.problems, tradeOff: nil,
            outlook: [outlook(judged), fix.condition].compactMap(\.self).joined(separator: " "),
            reservation: reservation(judged), apply: plan?.reader.instructions(for: fix) ?? [],
            measures: judged.measures.map(measure))
        evaluation.key = fix.kind.traits.id
        evaluation.benefit = benefit
        return evaluation
    }

    /// A sentence on the single points of failure that remain after a proposal.
    private func outlook(_ judged: JudgedProposal) -> String {
        let losses = judged.losses
        let fatal = (losses.fatal + losses.fatalDomains).map(\.name)
        let risk = 1 - min(losses.anySurvived, losses.anyDomainSurvived ?? 1)
        let nouns = [state.kubernetes == nil ? "host" : "worker", losses.state.domainKindsText]
        let noun = nouns.filter { !$0.isEmpty }.joined(separator: " or ")
        let roundingError = 1e-9
        var text = "No \(noun) is a single point of failure afterwards."
        if !fatal.isEmpty {
            text = "Single points of failure afterwards: \(fatal.joined(separator: ", "))."
        } else if risk > roundingError {
            text = "Afterwards, a \(noun) is a single point of failure with a probability of \(Phrase.percent(risk))."
        }
        return RoleCondition(state).sentence == nil ? text : "With the assumed roles: \(text.lowercasedFirst)"
    }

    private func verdict(_ judged: JudgedProposal) -> String {
        guard [.helps, .costs].contains(judged.verdict), let roleAssumption else { return judged.verdict.rawValue }
        return judged.verdict.conditional(roleAssumption)
    }

    /// Intervals cover only simulation noise, so a verdict that depends on an estimated value says so.
    private func reservation(_ judged: JudgedProposal) -> String? {
        // A measure is decisive if it is the only one that is better, or the only one that is worse. An improvement is
        // not decisive if the proposal harms anyway, because that verdict is based on survival.
        let decisive = judged.measures.first { measure in
            if measure.effect == .none { return false }
            if measure.effect == .better, judged.verdict == .harms { return false }
            let isOnlyOne = judged.measures.count { $0.effect == measure.effect } == 1
            return isOnlyOne && isEstimated(measure.dependsOn)
        }
        guard let decisive, let section = decisive.dependsOn else { return nil }
        return
            "The verdict on \(judged.proposal.title.lowercasedFirst) depends on the \(decisive.name). This figure is "
            + "based on estimates (environment.\(section)), and its interval covers only simulation noise."
    }

    /// Whether any value in this section of `environment` is an estimate or a default.
    private func isEstimated(_ section: String?) -> Bool {
        guard let section else { return false }
        return loaded.assumptions.contains {
            $0.subject.hasPrefix("environment.\(section).") && [.guess, .default].contains($0.kind)
        }
    }

    private func measure(_ measure: Measure) -> ChangeTrial.Measure {
        let effect: ChangeTrial.Measure.Effect =
            switch measure.effect {
            case .better: .better
            case .worse: .worse
            case .none: .none
            }
        let (unit, before, after) = measure.inResults
        return ChangeTrial.Measure(name: measure.name, unit: unit, effect: effect, before: before, after: after)
    }
}

extension AdviseResult {
    /// - Parameter arguments: the options of the plan, for the command that reproduces the result.
    package static func answer(
        _ options: StudyOptions, plan request: PlanRequest, risks: Gate = Gate(), arguments: [String] = []
    ) throws -> Answer<Self> {
        let loaded = try options.input.loadForSimulation()
        let options = options.withDefaultRuns(to: loaded.model)
        let reader = options.input.patchReader(of: loaded)
        let report = options.study(total: nil) { effort in
            AdviceReport(Assessment(ClusterState(risks.declared(for: loaded.model)), effort), reader, request)
        }
        return Answer(
            result: report.result(options, request, arguments: arguments),
            patch: report.plan?.patch(for: options.input), isComplete: report.plan != nil)
    }
}

extension AdviseResult.Fault {
    fileprivate init(_ name: String, _ result: FaultResult, in state: ClusterState) {
        self.init(
            fault: name, aftermath: AftermathShares(result.aftermath), outage: DurationSummary(result.downtime),
            why: result.runs.allSatisfy(\.isRecovered) ? nil : Diagnosis(of: result, in: state).brief)
    }
}

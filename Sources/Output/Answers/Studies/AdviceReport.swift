import Advice
import Assessment
import Indirection
import ModelFile
import RedisCluster
import Statistics
import Studies
import Survival
import SystemModel
import Wording

/// The output of `advise`.
struct AdviceReport {
    let model: SystemModel
    @Indirect private(set) var study: AdviceStudy
    /// Nil if the study was interrupted.
    @Indirect private(set) var plan: PlanReport?
    let options: StudyOptions
    let arguments: [String]
    @Indirect private(set) var loaded: LoadedModel

    private var faults: StandardFaults { StandardFaults(model) }
    private var table: SafetyTable { study.table }
    private var state: ClusterState { study.state }

    /// The assumption about roles that the advice depends on.
    private var onlyIf: String? { RoleCondition(state).forAdvice }

    // MARK: The answer

    private var answer: String {
        let first = onlyIf.map { "If \($0), first" } ?? "First"
        let advice = study.plan?.fixes.first.map { " \(first): \(lowered($0.title))." } ?? ""
        guard let losses = study.losses else { return "Interrupted before every worker or host failure was simulated." }
        let text = WorkerLossesText(losses: losses, table: table)
        return lostIdentityText + (CurrentDowntime(state)?.sentence ?? text.verdict) + advice
    }

    /// Describes servers that come back with a new identity: the other results hold only until one of them restarts.
    private var lostIdentityText: String {
        let lost = study.faults.filter(\.losesIdentity)
        guard !lost.isEmpty, faults.isKubernetes else { return "" }
        let whose =
            lost.count < SampleSize(model).lostServers.count
            ? "Some deleted pods come" : "A deleted pod comes"
        return "\(whose) back without nodes.conf and can't rejoin the cluster: the shard loses a server. "
    }

    private func lowered(_ title: String) -> String {
        let isName = title.contains("-") && title.first?.isLowercase == true
        return isName ? title : title.prefix(1).lowercased() + title.dropFirst()
    }
}

/// The result's fields are described in docs/schemas.
extension AdviceReport {
    var result: AdviseResult {
        let envelope = options.envelope("advise", loaded, arguments: arguments)
        let losses = study.losses
        var result = AdviseResult(
            header: envelope.header,
            study: options.summary(loaded, answer: answer, notes: [], isComplete: study.isComplete),
            dangerous: losses?.fatal.map(\.name) ?? [], survivesAnyMachine: losses?.anySurvived.finite(decimals: 6),
            dangerousZones: losses?.fatalDomains.map(\.name) ?? [],
            survivesAnyZone: losses?.anyDomainSurvived?.finite(decimals: 6), placement: placement,
            machines: table.workers.map(safety), zones: table.domains.compactMap(zone),
            servers: table.servers.map(safety),
            faults: study.faults.map(fault), proposals: proposals, proposed: proposed,
            rescue: study.rescue.map { .init(machine: $0.worker, intervention: OperatorAction($0.intervention)) },
            provenance: envelope.provenance)
        result.plan = plan?.summary
        return result
    }

    private func servers(of situation: Situation, name: (Int) -> String?) -> [AssumedPlacement.Server] {
        situation.workers.indices.map { server in
            AssumedPlacement.Server(
                server: name(server), machine: situation.workers[server], master: situation.masters.contains(server),
                shard: situation.shards.firstIndex { $0.contains(server) } ?? -1)
        }
    }

    /// The placement after the plan.
    private var proposed: AdviseResult.Proposed? {
        guard let plan = study.plan, let first = plan.fixes.first else { return nil }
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
        let situations = table.situations
        // One of many equally likely placements is not informative.
        let all = situations.all
        let alike = situations.isKnown ? 1 : all.count { $0.probability > 0.9 * all[0].probability }
        return AssumedPlacement(
            known: situations.isKnown, probability: all[0].probability.rounded(decimals: 6), trials: situations.trials,
            servers: servers(of: situations.likeliest, name: faults.name(of:)), slots: slots,
            fullCoverage: model.conf.requireFullCoverage, alike: alike > 1 ? alike : nil)
    }

    private func names(_ servers: [Int]) -> [String] { servers.map(faults.name(of:)) }

    private func safety(_ row: SafetyTable.Row) -> PermanentLoss {
        let shards = table.situations.likeliest.shards
        let losses = study.losses.map { $0.losses + $0.domains } ?? []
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
            simulated: loss?.surprise == nil ? nil : loss?.survived.value.finite(decimals: 6))
    }

    private func zone(_ row: SafetyTable.Row) -> ZoneLoss? {
        row.domain.map {
            ZoneLoss(loss: safety(row), kind: $0.kind, label: $0.key, value: $0.name, machines: $0.workers)
        }
    }

    private func fault(_ row: AdviceStudy.FaultRow) -> AdviseResult.Fault {
        AdviseResult.Fault(
            fault: row.fault, aftermath: AftermathShares(row.aftermath), outage: DurationSummary(row.outage),
            why: row.obstacle)
    }

    /// The plan's steps, and then the offers.
    private var proposals: [ProposedChange] {
        let steps = zip(study.steps, study.plan?.steps ?? []).enumerated().map { index, pair in
            let (judged, benefit) = (pair.0, plan?.benefit(of: pair.1))
            return ProposedChange(
                alone: trial(judged.alone, step: index + 1, benefit: benefit),
                afterEarlierSteps: study.steps.count > 1 ? trial(judged.inPlan, step: index + 1, benefit: benefit) : nil
            )
        }
        return steps + study.offers.map { ProposedChange(alone: trial($0, step: nil, benefit: nil)) }
    }

    private func trial(_ judged: JudgedProposal, step: Int?, benefit: String?) -> ChangeTrial {
        let fix = judged.proposal
        var trial = ChangeTrial(
            kind: fix.kind.rawValue, title: fix.title, verdict: verdict(judged), advised: step != nil,
            dangerous: judged.losses.fatal.map(\.name), step: step, problems: judged.problems, tradeOff: nil,
            outlook: [outlook(judged), fix.condition].compactMap(\.self).joined(separator: " "),
            reservation: reservation(judged), apply: plan?.reader.instructions(for: fix) ?? [],
            measures: judged.measures.map(measure))
        (trial.key, trial.benefit) = (fix.kind.traits.id, benefit)
        return trial
    }

    private func outlook(_ judged: JudgedProposal) -> String {
        let text = WorkerLossesText.outlook(judged.losses)
        return RoleCondition(state).sentence == nil ? text : "With the assumed roles: \(lowered(text))"
    }

    private func verdict(_ judged: JudgedProposal) -> String {
        guard [.helps, .costs].contains(judged.verdict), let onlyIf else { return judged.verdict.rawValue }
        return judged.verdict.conditional(onlyIf)
    }

    /// Intervals cover only simulation noise, so a verdict that depends on an estimated value says so.
    private func reservation(_ judged: JudgedProposal) -> String? {
        // A measure is decisive if it is the only one that is better, or the only one that is worse. An improvement is
        // not decisive if the proposal harms anyway, because that verdict is based on survival.
        let decisive = judged.measures.first { measure in
            measure.effect != .none && judged.measures.count { $0.effect == measure.effect } == 1
                && !(measure.effect == .better && judged.verdict == .harms) && isEstimated(measure.dependsOn)
        }
        guard let decisive, let section = decisive.dependsOn else { return nil }
        return
            "The verdict on \(lowered(judged.proposal.title)) depends on the \(decisive.name). This figure is "
            + "based on estimates (environment.\(section)), and its interval covers only simulation noise."
    }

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
    ) throws
        -> Answer<Self>
    {
        let loaded = try options.input.loadForSimulation()
        let options = options.withDefaultRuns(to: loaded.model)
        let reader = options.input.patchReader(of: loaded)
        let (study, today) = options.study(total: nil) { effort in
            let today = Assessment(ClusterState(risks.declared(for: loaded.model)), effort)
            return (AdviceStudy(Planner(today, goal: request.goal, reader: reader)), today)
        }
        let plan = study.plan.map { PlanReport(plan: $0, today: today, reader: reader, conditions: request.conditions) }
        let patch = plan?.patch(for: options.input)
        let report = AdviceReport(
            model: loaded.model, study: study, plan: plan, options: options, arguments: arguments,
            loaded: loaded)
        return Answer(result: report.result, patch: patch, isComplete: study.isComplete)
    }
}

import Advice
import Assessment
import ModelFile
import RedisCluster
import Results
import Statistics
import Survival
import SystemModel
import Wording

/// What `advise` says.
struct AdviceReport {
    let model: SystemModel
    let study: AdviceStudy
    let options: StudyOptions
    let loaded: LoadedModel

    private var faults: StandardFaults { StandardFaults(model) }
    private var table: SafetyTable { study.table }
    private var state: ClusterState { study.state }

    /// What is advised first.
    private var best: JudgedProposal? { study.plan.proposals.first(where: \.isAdvised) }

    /// What has to be true besides for the advice to hold.
    private var onlyIf: String? { RoleCondition(state).forAdvice }

    // MARK: The answer

    private var answer: String {
        let first = onlyIf.map { "If \($0), first" } ?? "First"
        let advice = best.map { " \(first): \(lowered($0.proposal.title))\(price($0))." } ?? ""
        guard let losses = study.losses else { return "Interrupted before every machine was lost once." }
        let text = MachineLossesText(losses: losses, table: table)
        return strangers + (PresentOutage(state)?.sentence ?? text.verdict) + advice
    }

    private func price(_ judged: JudgedProposal) -> String {
        judged.tradeOff.map { ", though \($0)" } ?? judged.prices.first.map { ", at the price of \($0.asPrice)" } ?? ""
    }

    /// Describes servers that come back with a new identity: the other results hold only until one of them restarts.
    private var strangers: String {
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

/// Described in docs/results.md.
extension AdviceReport {
    private typealias Entry = (key: String, value: Document)

    var document: Document {
        options.document(
            "advise", loaded, answer: answer, isComplete: study.isComplete,
            [
                ("dangerous", .texts(study.losses?.fatal.map(\.name) ?? [])),
                ("survivesAnyMachine", study.losses.map { .number($0.anySurvived, decimals: 6) } ?? .null),
                ("dangerousZones", .texts(study.losses?.fatalDomains.map(\.name) ?? [])),
                (
                    "survivesAnyZone",
                    study.losses?.anyDomainSurvived.map { .number($0, decimals: 6) } ?? .null
                ),
                ("placement", placement), ("machines", .list(table.machines.map(safety))),
                ("zones", .list(table.domains.map(zone))),
                ("servers", .list(table.servers.map(safety))), ("faults", .list(study.faults.map(trial))),
                ("proposals", .list(study.plan.proposals.map(proposal))), ("proposed", proposed), ("rescue", rescue),
            ])
    }

    private var rescue: Document {
        study.rescue.map { found in
            .object([("machine", .text(found.machine)), ("intervention", found.intervention.document)])
        } ?? .null
    }

    /// Where the servers are with the change that is advised first. They have names only if the change says which
    /// server goes where.
    private var proposed: Document {
        guard let best else { return .null }
        let situation = Situations(best.proposal.model).likeliest
        let servers = situation.machines.indices.map { server in
            let name = best.proposal.names.map { [("server", Document.text($0[server]))] } ?? []
            return Document.object(
                name + [
                    ("machine", situation.machines[server].map { .text($0) } ?? .null),
                    ("master", .boolean(situation.masters.contains(server))),
                    ("shard", .integer(situation.shards.firstIndex { $0.contains(server) } ?? -1)),
                ])
        }
        return .object([("title", .text(best.proposal.title)), ("servers", .list(servers))])
    }

    /// By the index of their shard.
    private var slots: [Document] {
        let parts = model.standing.layout(model.shape).parts
        return (0..<model.shape.masters).compactMap { master in
            model.standing.part(ofMaster: master).map { part in
                .object([
                    ("shard", .integer(master)),
                    ("slots", .text(model.standing.slotText(of: parts[part]))),
                ])
            }
        }
    }

    private var placement: Document {
        let situation = table.situations.likeliest
        let servers = situation.machines.indices.map { server in
            Document.object([
                ("server", .text(faults.name(of: server))),
                ("machine", situation.machines[server].map { .text($0) } ?? .null),
                ("master", .boolean(situation.masters.contains(server))),
                ("shard", .integer(situation.shards.firstIndex { $0.contains(server) } ?? -1)),
            ])
        }
        // One of many equally likely placements says little.
        let all = table.situations.all
        let alike = table.situations.isKnown ? 1 : all.count { $0.probability > 0.9 * all[0].probability }
        return .object(
            [
                ("known", .boolean(table.situations.isKnown)),
                ("probability", .number(all[0].probability, decimals: 6)),
                ("trials", table.situations.trials.map { .integer($0) } ?? .null), ("servers", .list(servers)),
                ("slots", .list(slots)), ("fullCoverage", .boolean(model.conf.requireFullCoverage)),
            ] + (alike > 1 ? [("alike", .integer(alike))] : []))
    }

    private func texts(_ servers: [Int]) -> Document { .texts(servers.map(faults.name(of:))) }

    private func safety(_ row: SafetyTable.Row) -> Document {
        let shards = table.situations.likeliest.shards
        let losses = study.losses.map { $0.losses + $0.domains } ?? []
        let loss = losses.first { $0.name == row.name }
        let surprise = loss?.surprise == nil ? nil : loss
        let verdict = loss.map { Document.entries(of: VerdictValue($0.verdict)) } ?? []
        let entries: [Entry] = [
            ("name", .text(row.name)), ("mastersLost", texts(row.mastersLost)),
            ("votersLeft", .integer(row.verdict.votersLeft)), ("quorum", .integer(row.verdict.quorum)),
            ("shardsWithoutCopy", texts(row.verdict.shardsWithoutCopy.map { shards[$0][0] })),
            ("recovers", .boolean(row.isSurvived)),
            (
                "probabilities",
                .object([
                    ("losesMajority", .number(row.losesMajority, decimals: 6)),
                    ("losesShard", .number(row.losesShard, decimals: 6)),
                    ("recovers", .number(row.recovers, decimals: 6)),
                    ("recoversAfterFailover", .number(row.recoversAfterFailover, decimals: 6)),
                ])
            ),
            ("fatalAfterPromotionOf", texts(row.fatalAfter)),
        ]
        // Only if the simulation contradicts the rules.
        return .object(
            entries + verdict + (surprise.map { [("simulated", .number($0.survived.value, decimals: 6))] } ?? []))
    }

    /// A place whose machines are lost together, beside what is said of a machine.
    private func zone(_ row: SafetyTable.Row) -> Document {
        guard case .object(let entries) = safety(row), let domain = row.domain else { return .null }
        return .object(
            entries + [
                ("kind", .text(domain.kind)), ("label", .text(domain.key)), ("value", .text(domain.name)),
                ("machines", .texts(domain.machines)),
            ])
    }

    private func trial(_ trial: AdviceStudy.FaultRow) -> Document {
        .object(
            [("fault", .text(trial.fault))] + trial.aftermath.document
                + [("outage", .durations(trial.outage)), ("why", trial.obstacle.map { .text($0) } ?? .null)])
    }

    /// As it was tried alone; a later step also as it is once the steps before it are done.
    private func proposal(_ judged: JudgedProposal) -> Document {
        let later = judged.step.flatMap { $0 > 1 ? study.plan.steps[$0 - 1] : nil }
        return .object(entries(judged) + (later.map { [("afterEarlierSteps", .object(entries($0)))] } ?? []))
    }

    private func entries(_ judged: JudgedProposal) -> [Entry] {
        [
            ("kind", .text(judged.proposal.kind.rawValue)), ("title", .text(judged.proposal.title)),
            ("verdict", .text(verdict(judged))), ("dangerous", .texts(judged.losses.fatal.map(\.name))),
            ("step", judged.step.map { .integer($0) } ?? .null), ("problems", .texts(judged.problems)),
            ("tradeOff", judged.tradeOff.map { .text($0) } ?? .null),
            (
                "outlook",
                .text(
                    ([outlook(judged)]
                        + [judged.tradeOff.map { "Trade-off: \($0)." }, judged.proposal.condition].compactMap(\.self))
                        .joined(separator: " "))
            ),
            ("reservation", reservation(judged).map { .text($0) } ?? .null),
            ("apply", .texts(judged.proposal.apply)), ("measures", .list(judged.measures.map(measure))),
        ]
    }

    private func outlook(_ judged: JudgedProposal) -> String {
        let text = MachineLossesText.outlook(judged.losses)
        return RoleCondition(state).sentence == nil ? text : "With the assumed roles: \(lowered(text))"
    }

    private func verdict(_ judged: JudgedProposal) -> String {
        guard judged.isAdvised, let onlyIf else { return judged.verdict.rawValue }
        return judged.verdict.conditional(onlyIf)
    }

    /// Intervals cover only simulation noise, so a verdict that depends on a guessed value says so.
    private func reservation(_ judged: JudgedProposal) -> String? {
        // Without it the verdict would be another: nothing else is better, or nothing else worse. What harms though
        // something is better does so for the sake of those that survive.
        let decisive = judged.measures.first { measure in
            measure.effect != .none && judged.measures.count { $0.effect == measure.effect } == 1
                && !(measure.effect == .better && judged.verdict == .harms) && isGuessed(measure.restsOn)
        }
        guard let decisive, let section = decisive.restsOn else { return nil }
        return
            "The verdict on \(lowered(judged.proposal.title)) depends on the \(decisive.name). These rest "
            + "on guesses (environment.\(section)), and their interval covers only the simulation's noise."
    }

    private func isGuessed(_ section: String?) -> Bool {
        guard let section else { return false }
        return loaded.assumptions.contains {
            $0.subject.hasPrefix("environment.\(section).") && [.guess, .default].contains($0.kind)
        }
    }

    private func measure(_ measure: Measure) -> Document {
        let scale = measure.unit == .duration ? 1e-6 : 1
        return .object([
            ("name", .text(measure.name)), ("unit", .text(measure.unit == .duration ? "ms" : measure.unit.rawValue)),
            ("effect", .text(measure.effect.rawValue)), ("before", .estimate(measure.before, scale: scale)),
            ("after", .estimate(measure.after, scale: scale)),
        ])
    }
}

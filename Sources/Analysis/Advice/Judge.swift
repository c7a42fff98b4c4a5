import ClusterModel
import DiscreteEvent
import Quantities
import Statistics
import SystemModel
import Wording

/// A proposal that was simulated.
package struct JudgedProposal: Sendable {
    package let proposal: Proposal
    package internal(set) var measures: [Measure]
    /// What the loss of a machine comes to with it.
    package let losses: MachineLosses
    /// What `check` calls a problem only once it is done.
    package var problems: [String] = []
    /// Its position in the sequence of steps, from 1; nil if other steps make it redundant.
    package var step: Int?
    /// All answers of the changed model, where all were asked.
    var figures: CaseFigures?

    package enum Verdict: String, Sendable {
        case helps
        /// Something is better and something worse.
        case costs = "helps at a price"
        case useless = "makes no difference shown"
        case harms

        /// The verdict for a change that helps only under an unverified condition.
        package func conditional(_ condition: String) -> String {
            "would help\(self == .costs ? " at a price" : "") if \(condition)"
        }
    }

    package var verdict: Verdict {
        let verdict = Verdict(measures)
        // Never recommend a change that `check` would then report as a problem.
        return problems.isEmpty ? verdict : .harms
    }

    package var isAdvised: Bool { verdict == .helps || verdict == .costs }

    /// A CPU limit below one core is not a mistake, so more CPU is mentioned only if it makes a difference.
    var isWorthTelling: Bool { proposal.kind != .moreProcessor || verdict != .useless }

    /// What is worse with it, the gravest first.
    package var prices: [Measure] {
        let worse = measures.filter { $0.effect == .worse }
        // Something that no longer completes outweighs something that takes longer.
        return Measure.drains(hanging: worse) + worse.filter(\.isVital)
            + worse.filter { !$0.isVital && $0.unit == .share }
            + worse.filter { !$0.isVital && $0.unit != .share }
    }
}

extension JudgedProposal.Verdict {
    /// No gain makes up for surviving fewer faults.
    init(_ measures: [Measure]) {
        let vital = measures.filter(\.isVital).map(\.effect)
        let isShort = measures.contains { $0.isDue && $0.effect == .worse }
        if isShort || vital.contains(.worse) && !vital.contains(.better) {
            self = .harms
            return
        }
        let better = measures.contains { $0.effect == .better }
        let worse = measures.contains { $0.effect == .worse }
        self = better ? (worse ? .costs : .helps) : worse ? .harms : .useless
    }
}

/// Compares a changed model with the original.
struct Judge {
    let before: CaseFigures
    let effort: Effort
    var reader: ChangeReader?
    /// Measured elsewhere, and weighed with the rest.
    var known: [Measure] = []

    private var model: SystemModel { before.model }

    /// Nil if interrupted.
    func judge(_ proposal: Proposal) -> JudgedProposal? { figures(proposal)?.judged }

    /// Judges the proposal on all questions, not only those it targets. Nil if interrupted.
    func judgeAll(_ proposal: Proposal) -> JudgedProposal? {
        guard let after = CaseFigures(proposal.model, asking: before.questions, effort) else { return nil }
        var judged = judged(proposal, after, [])
        if !proposal.files.isEmpty { judged.problems += reader?(proposal.files)?.problems() ?? [] }
        return judged
    }

    /// With the answers that the changed model gives: all of them, where it helps.
    func figures(_ proposal: Proposal) -> (judged: JudgedProposal, after: CaseFigures)? {
        if let other = proposal.insteadOf {
            var proposal = proposal
            proposal.insteadOf = nil
            return CaseFigures(other, asking: proposal.kind.questions, effort).flatMap {
                Judge(before: $0, effort: effort).figures(proposal)
            }
        }
        guard var after = CaseFigures(proposal.model, asking: proposal.kind.questions, effort),
            let special = special(proposal)
        else { return nil }
        var judged = judged(proposal, after, special)
        guard let look = SecondLook(at: judged, insteadOf: model, effort) else { return nil }
        judged = look.applied(to: judged)
        guard judged.isAdvised else { return (judged, after) }
        // It must harm nothing that it is not meant for.
        guard after.ask(before.questions, effort) else { return nil }
        judged = look.applied(to: self.judged(proposal, after, special))
        judged.figures = after
        if !proposal.files.isEmpty { judged.problems += reader?(proposal.files)?.problems() ?? [] }
        return (judged, after)
    }

    private func judged(_ proposal: Proposal, _ after: CaseFigures, _ special: [Measure]) -> JudgedProposal {
        let losses = after.losses ?? before.losses
        var measures = Comparison(before: before, after: after).measures
        // A repair during a failover assumes its worst winner, but does not cause that one to win.
        if proposal.kind == .connection, model.hasOpenFailover {
            measures.removeAll { $0.isLeading && $0.effect == .worse }
        }
        return JudgedProposal(
            proposal: proposal, measures: measures + special + known,
            losses: losses ?? MachineLosses(SafetyTable(proposal.model), []),
            problems: proposal.kind == .connection ? [] : newlyFatal(after))
    }

    /// A sentence for each machine or domain whose loss is fatal only with the change, even if fewer are fatal in all.
    private func newlyFatal(_ after: CaseFigures) -> [String] {
        guard let now = before.losses, let then = after.losses, now.isPlaced, then.isPlaced else { return [] }
        func fatal(_ losses: MachineLosses) -> [String] {
            (losses.losses + losses.domains).filter { !$0.row.verdict.recovers }.map(\.name)
        }
        let (old, new) = (fatal(now), fatal(then))
        let safe = (now.losses + now.domains).map(\.name).filter { !old.contains($0) }
        let spared = old.filter { !new.contains($0) }
        let instead = spared.isEmpty ? "" : ", instead of \(Phrase.list(spared))"
        return new.filter(safe.contains).map { "the loss of \($0) becomes fatal\(instead)" }
    }

    /// Extra measures for some kinds of proposal.
    private func special(_ proposal: Proposal) -> [Measure]? {
        switch proposal.kind {
        case .minReplicas: writesLost(proposal)
        case .moreProcessor: returns(proposal)
        case .connection: repairs(proposal)
        default: []
        }
    }

    /// A repair is a gain by itself, even if every fault stays fatal without further steps.
    private func repairs(_ proposal: Proposal) -> [Measure] {
        func count(_ name: String, _ servers: (SystemModel) -> Int) -> Measure {
            Measure(
                name: name, unit: .amount, isBetterWhenSmaller: true, isVital: true,
                before: Estimate(exactly: Double(servers(model))),
                after: Estimate(exactly: Double(servers(proposal.model))))
        }
        return [
            count("servers that are down") { $0.servers.down.count },
            count("replicas that can't take over") { $0.hinderedReplicas.count },
        ].filter { $0.effect != .none }
    }

    private func writesLost(_ proposal: Proposal) -> [Measure]? {
        let faults = StandardFaults(model)
        guard let machine = faults.machines.first, faults.machines.count > 1 else { return [] }
        let cut = faults.scenario(
            "cut off \(machine) for 1 min", .cutNode(.node(machine), duration: 60_000_000_000))
        func lost(_ model: SystemModel) -> Estimate? {
            effort.outcomes(model.underLoad, cut).flatMap { Summary($0.map(\.writesLost)) }?.meanEstimate()
        }
        guard let before = lost(model), let after = lost(proposal.model) else { return nil }
        return [
            Measure(
                name: "writes lost when \(machine) is cut off for 1 min", unit: .amount, isBetterWhenSmaller: true,
                before: before, after: after)
        ]
    }

    /// Until a master whose pod is deleted is of use again: its slots are written to, and it has their data, whichever
    /// server is master then.
    private func returns(_ proposal: Proposal) -> [Measure]? {
        func time(_ model: SystemModel) -> Durations? {
            var deletion = StandardFaults(model).lose(.masters(count: 1), named: "a master")
            // What comes back loads its data, and then a copy of the new master's.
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

extension CaseFigures {
    /// Those that have an answer.
    var questions: [Question] {
        Question.allCases.filter { question in
            switch question {
            case .losses: losses != nil
            case .deletion: deletion != nil
            case .silence: silence != nil
            case .restart: restart != nil
            case .drains: drains != nil
            }
        }
    }
}

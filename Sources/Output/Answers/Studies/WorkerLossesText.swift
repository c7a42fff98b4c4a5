import Advice
import Statistics
import Studies
import Survival
import SystemModel
import Wording

/// The results of losing a worker in words, before and after a proposal.
struct WorkerLossesText {
    let losses: WorkerLosses
    let table: SafetyTable

    /// The headline of `advise`: the effects of losing any worker, and of losing a zone.
    var verdict: String {
        let fatal = losses.fatalDomains
        let isProven = (losses.losses + losses.domains).allSatisfy(\.verdict.isSurvival)
        guard let survived = losses.anyDomainSurvived else { return ofWorkers }
        let kind = losses.state.domainKindsText
        guard fatal.isEmpty else {
            let told = fatal.prefix(Self.maxListed).map { "if \($0.name) dies, \(outcomeText($0))" }
            let rest = fatal.count - told.count
            let more = rest > 0 ? "; and \(rest) more are fatal" : ""
            let zone = ofWorkers.hasPrefix("Losing") ? "Losing a whole \(kind)" : "The loss of a whole \(kind)"
            let start = losses.fatal.isEmpty ? "\(zone) is fatal" : "Other fatal losses"
            return "\(ofWorkers) \(start): \(told.joined(separator: "; "))\(more)."
        }
        // If a worker's loss is fatal, its zone's loss adds nothing.
        guard losses.fatal.isEmpty else { return ofWorkers }
        if isProven {
            return ofWorkers.replacing("any one \(worker)", with: "any one \(worker), or of a whole \(kind),")
        }
        return survived >= losses.anySurvived
            ? ofWorkers
            : "\(ofWorkers) The loss of any one \(kind) is survived in \(Phrase.percent(survived)) of the \(cases)."
    }

    private var ofWorkers: String {
        let fatal = losses.fatal
        guard let worst = fatal.first else { return noLikelyFatalText }
        if let surprise = worst.surprise, fatal.count > 1, fatal.count == losses.losses.count,
            fatal.allSatisfy({ $0.surprise == surprise })
        {
            return "The loss of any \(worker) is fatal: \(surprise) (simulated)."
        }
        let told = fatal.prefix(Self.maxListed).map { "if \($0.name) dies, \(outcomeText($0))" }
        let others = fatal.dropFirst(Self.maxListed).map(\.name)
        let more =
            others.isEmpty ? "" : "; \(others.joined(separator: ", ")) \(others.count == 1 ? "is" : "are") fatal too"
        let sentence = told.joined(separator: "; ") + more
        return "\(sentence.prefix(1).uppercased())\(sentence.dropFirst())."
    }

    private static let maxListed = 3
    /// The rounding error of sums of probabilities.
    private static let nothing = 1e-9

    /// The sentence for when no single worker's loss is more likely fatal than not.
    private var noLikelyFatalText: String {
        let risk = 1 - losses.anySurvived
        // While the roles are assumed, any server may be a master.
        if let condition = RoleCondition(losses.state).sentence { return condition }
        if risk <= Self.nothing, let undecided { return undecided }
        guard risk > Self.nothing else {
            return "The loss of any one \(worker) is survived"
                + (losses.isPlaced ? "." : ", wherever the scheduler places the pods.")
        }
        return risk > 0.5
            ? "The loss of at least one \(worker) is fatal in \(Phrase.percent(risk)) of the \(cases)."
            : "The loss of any one \(worker) is survived in \(Phrase.percent(1 - risk)) of the \(cases); in "
                + "the others, one \(worker) is a single point of failure."
    }

    /// The simulation found no fatal worker, but the input does not show enough to rule one out.
    private var undecided: String? {
        guard let verdict = Verdict.worst(of: losses.losses.map(\.verdict)), !verdict.isSurvival else { return nil }
        if let harm = verdict.harm { return "The loss of at least one \(worker) is not survived: \(harm.words)." }
        let words = MissingEvidenceText(state: losses.state, rolesCommand: nil)
        let unknown = verdict.needs.map { words.gap($0).text }.joined(separator: "; ")
        return "It is undecided whether the loss of any one \(worker) is survived. Unknown: \(unknown)."
    }

    private var worker: String { losses.state.kubernetes == nil ? "host" : "worker" }

    private var cases: String { losses.isPlaced ? "simulated runs" : "placements that the scheduler may choose" }

    /// The same for a proposal's model.
    static func outlook(_ losses: WorkerLosses) -> String {
        let fatal = (losses.fatal + losses.fatalDomains).map(\.name)
        guard fatal.isEmpty else { return "Single points of failure afterwards: \(fatal.joined(separator: ", "))." }
        let (zones, kind) = (losses.anyDomainSurvived ?? 1, losses.state.domainKindsText)
        let risk = 1 - min(losses.anySurvived, zones)
        let worker = losses.state.kubernetes == nil ? "host" : "worker"
        let noun = kind.isEmpty ? worker : "\(worker) or \(kind)"
        guard risk > Self.nothing else { return "No \(noun) is a single point of failure afterwards." }
        return "Afterwards, a \(noun) is a single point of failure in \(Phrase.percent(risk)) of the "
            + (losses.isPlaced ? "simulated runs." : "placements that the scheduler may choose.")
    }

    private func outcomeText(_ loss: WorkerLosses.Loss) -> String {
        if let surprise = loss.surprise { return "\(surprise) (simulated)" }
        guard losses.isPlaced else {
            let what = loss.harm == .noQuorum ? "you lose the quorum (no replica is promoted)" : "slots are lost"
            return "\(what) in \(Phrase.percent(1 - loss.survived.value)) of the \(cases)"
        }
        guard loss.harm == .noQuorum || loss.harm == .shardLost,
            let verdict = (table.workers + table.domains).first(where: { $0.name == loss.name })?.verdict,
            !verdict.recovers
        else { return loss.harm?.words ?? "writes stop" }
        let lost = verdict.shardsWithoutCopy.isEmpty ? nil : shards(verdict)
        guard !verdict.hasMajority else { return "you keep the quorum but lose \(lost ?? "nothing")" }
        return "you lose the quorum (no replica is promoted)" + (lost.map { " and \($0)" } ?? "")
    }

    private func shards(_ verdict: Situation.Loss) -> String {
        let shards = table.situations.likeliest.shards
        let names = verdict.shardsWithoutCopy.map { losses.state.servers[shards[$0][0]].id }
        return names.count > 3
            ? "the slots of \(names.count) shards" : "the slots of \(Phrase.list(names))"
    }
}

import Wording

extension DiffResult.Cluster {
    /// How a figure that has a verdict counts. The raw value is its label in a table.
    package enum Standing: String, Sendable {
        /// It fails `--fail-on worse`.
        case worse = "WORSE"
        /// It is for the user to weigh, and no gate judges it.
        case cost
        case better, undecided, accepted
    }

    /// Nil if the figure has no verdict.
    package func standing(of figure: DiffResult.Figure) -> Standing? {
        let change = changes.first { $0.id == figure.id }
        if change?.accepted != nil { return .accepted }
        if change?.becomesUndecided == true { return .undecided }
        guard let verdict = figure.verdict else { return nil }
        if verdict == .better { return .better }
        // A row about load has a change only if a stated target is missed.
        let isCost = [.tradeOff, .resource].contains(figure.kind) || (figure.kind == .load && change == nil)
        return isCost ? .cost : .worse
    }

    /// The IDs of the events that are DOWN only after the change, unless their risk is accepted.
    package var brokenEvents: [String] {
        (changes + (alternative?.otherRegressions ?? [])).filter { $0.becomesDown == true && $0.accepted == nil }.map(
            \.id)
    }

    /// A clause on `brokenEvents`; nil if there are none.
    package var harmClause: String? {
        let ids: [String] = brokenEvents
        guard !ids.isEmpty else { return nil }
        let names: [String] = ids.count > 2 ? [ids[0], Phrase.count(ids.count - 1, "other event")] : ids
        return "the cluster no longer survives \(Phrase.list(names))"
    }
}

extension DiffResult.Figure {
    /// Follows the figure in a headline; empty unless it mostly comes from an estimate.
    package var estimateClause: String { estimate.map { ", based on an estimate (\($0))" } ?? "" }

    package func resting(on estimate: String?) -> Self {
        var figure: Self = self
        figure.estimate = estimate
        return figure
    }
}

/// The overall effect of an alternative, the worst first.
private enum AlternativeEffect: String, CaseIterable {
    case breaksEvents = "events fail"
    case impossible = "it can't run"
    case worse = "it gets worse"
    case tradeOff = "it is a trade-off"
    case unknown = "the effect is not known"
    case cost = "it has a cost"
    case better = "it gets better"
    case same = "no event changes"
}

/// The alternatives of one cluster in `what-if`.
extension [DiffResult.Cluster] {
    /// One sentence for a single alternative. Several get a second one, with their key figures.
    package var summary: String {
        guard count > 1 else { return first?.headline ?? "" }
        let clauses: [String] = AlternativeEffect.allCases.compactMap { effect in
            let alike: Self = filter { Self.effect(of: $0) == effect }
            let labels: [String] = alike.compactMap(\.alternative?.label)
            guard let first = labels.first else { return nil }
            guard let harm = alike[0].harmClause else { return "\(effect.rawValue) with \(Phrase.list(labels, "or"))" }
            let others: String = Phrase.list([String](labels.dropFirst()), "or")
            return "with \(first), \(harm)" + (others.isEmpty ? "" : "; \(effect.rawValue) with \(others) too")
        }
        let sharedSettings = self[0].alternative?.shared ?? []
        let condition = sharedSettings.isEmpty ? "" : "given \(sharedSettings.joined(separator: " ")), "
        return "\(self[0].name): \(condition)\(clauses.joined(separator: "; "))." + (keyFigures.map { " \($0)." } ?? "")
    }

    /// A headline on the first alternative that makes an event fail; nil if none does.
    package var firstHarm: String? {
        guard let cluster = first(where: { $0.harmClause != nil }), let harm = cluster.harmClause else { return nil }
        return "With \(cluster.alternative?.label ?? "this change"), \(harm)"
    }

    /// The first figure that changes, and the first that changes the other way, for up to two alternatives. Nil if no
    /// figure differs.
    package var keyFigures: String? {
        func figure(_ id: String, in cluster: Element) -> DiffResult.Figure? { cluster.figures?.first { $0.id == id } }
        let changed = flatMap { $0.figures ?? [] }.filter { $0.differs && $0.kind != .resource }
        let broken: [String] = first { $0.harmClause != nil }?.brokenEvents ?? []
        let harmed: DiffResult.Figure? = changed.first { $0.id == broken.first }
        let ranked = changed.filter { $0.verdict != nil } + changed
        // Of the first kind, the figure that changes in the most alternatives shows their range best.
        func reach(_ figure: DiffResult.Figure) -> Int { changed.count { $0.id == figure.id && $0.verdict != nil } }
        guard let lead = harmed ?? ranked.filter({ $0.kind == ranked[0].kind }).max(by: { reach($0) < reach($1) })
        else {
            return nil
        }
        let differing = filter { figure(lead.id, in: $0)?.differs == true }
        let shown = differing.count > 2 ? [differing[0], differing[differing.count - 1]] : differing
        let values = shown.map { "\(figure(lead.id, in: $0)?.after.text ?? "") with \($0.alternative?.label ?? "it")" }
        func estimateClause(_ row: DiffResult.Figure) -> String {
            shown.compactMap { figure(row.id, in: $0) }.first { $0.estimate != nil }?.estimateClause ?? ""
        }
        let baseline = self[0].alternative?.baseline ?? "before"
        var subject = lead.kind == .event ? "Downtime of \(lead.words)" : lead.words.capitalizedFirst
        // A name such as p99 keeps its case.
        if lead.kind != .event, lead.words.dropFirst().first?.isNumber == true { subject = "The \(lead.words)" }
        let sentence =
            "\(subject): \(lead.before.text) \(baseline), \(values.joined(separator: ", "))" + estimateClause(lead)
        // A cell about the survivors has several figures, so a list of such cells would be unreadable.
        let listable = ranked.filter {
            ![DiffResult.Figure.survivorsID, DiffResult.Figure.resyncSurvivorsID].contains($0.id)
        }
        let opposite = listable.first { other in
            shown.contains { cluster in
                let verdicts = [lead.id, other.id].compactMap { figure($0, in: cluster)?.verdict }
                return verdicts.contains(.better) && verdicts.contains(.worse)
            }
        }
        guard let opposite, harmed == nil else { return sentence }
        let texts = [opposite.before.text] + shown.map { figure(opposite.id, in: $0)?.after.text ?? "unknown" }
        return "\(sentence); \(opposite.words): \(Phrase.list(texts))" + estimateClause(opposite)
    }

    private static func effect(of cluster: DiffResult.Cluster) -> AlternativeEffect {
        if cluster.alternative?.obstacle != nil { return .impossible }
        if !cluster.brokenEvents.isEmpty { return .breaksEvents }
        let standings = (cluster.figures ?? []).filter { $0.kind != .resource }.compactMap(cluster.standing)
        let isWorse =
            standings.contains(.worse) || standings.contains(.accepted)
            || cluster.alternative?.otherRegressions.isEmpty == false
            || cluster.newFindings?.contains { $0.severity != .note } == true
        if cluster.figures?.contains(where: { $0.hasLongerTail == true }) == true { return .tradeOff }
        if standings.contains(.better) {
            return isWorse || standings.contains(.cost) ? .tradeOff : .better
        }
        if isWorse { return .worse }
        if standings.contains(.undecided) || cluster.unknown?.isEmpty == false { return .unknown }
        return standings.contains(.cost) ? .cost : .same
    }
}

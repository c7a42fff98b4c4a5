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
}

/// The alternatives of one cluster in `what-if`.
extension [DiffResult.Cluster] {
    /// One sentence for a single alternative. Several get a second one, with their key figures.
    package var summary: String {
        guard count > 1 else { return first?.headline ?? "" }
        var effects: [String] = []
        for effect in map(Self.effect) where !effects.contains(effect) { effects.append(effect) }
        let clauses = effects.map { effect in
            let labels = filter { Self.effect(of: $0) == effect }.compactMap(\.alternative?.label)
            return "\(effect) with \(Phrase.list(labels, "or"))"
        }
        let sharedSettings = self[0].alternative?.shared ?? []
        let condition = sharedSettings.isEmpty ? "" : "given \(sharedSettings.joined(separator: " ")), "
        return "\(self[0].name): \(condition)\(clauses.joined(separator: "; "))." + (keyFigures.map { " \($0)." } ?? "")
    }

    /// The first figure that changes, and the first that changes the other way, for up to two alternatives. Nil if no
    /// figure differs.
    package var keyFigures: String? {
        func figure(_ id: String, in cluster: Element) -> DiffResult.Figure? { cluster.figures?.first { $0.id == id } }
        let changed = flatMap { $0.figures ?? [] }.filter { $0.differs && $0.kind != .resource }
        let ranked = changed.filter { $0.verdict != nil } + changed
        // Of the first kind, the figure that changes in the most alternatives shows their range best.
        func reach(_ figure: DiffResult.Figure) -> Int { changed.count { $0.id == figure.id && $0.verdict != nil } }
        guard let lead = ranked.filter({ $0.kind == ranked[0].kind }).max(by: { reach($0) < reach($1) }) else {
            return nil
        }
        let differing = filter { figure(lead.id, in: $0)?.differs == true }
        let shown = differing.count > 2 ? [differing[0], differing[differing.count - 1]] : differing
        let values = shown.map { "\(figure(lead.id, in: $0)?.after.text ?? "") with \($0.alternative?.label ?? "it")" }
        let baseline = self[0].alternative?.baseline ?? "before"
        var subject = lead.kind == .event ? "Downtime of \(lead.words)" : lead.words.capitalizedFirst
        // A name such as p99 keeps its case.
        if lead.kind != .event, lead.words.dropFirst().first?.isNumber == true { subject = "The \(lead.words)" }
        let sentence = "\(subject): \(lead.before.text) \(baseline), \(values.joined(separator: ", "))"
        let opposite = ranked.first { other in
            shown.contains { cluster in
                let verdicts = [lead.id, other.id].compactMap { figure($0, in: cluster)?.verdict }
                return verdicts.contains(.better) && verdicts.contains(.worse)
            }
        }
        guard let opposite else { return sentence }
        let texts = [opposite.before.text] + shown.map { figure(opposite.id, in: $0)?.after.text ?? "unknown" }
        return "\(sentence); \(opposite.words): \(Phrase.list(texts))"
    }

    private static func effect(of cluster: DiffResult.Cluster) -> String {
        if cluster.alternative?.obstacle != nil { return "it can't run" }
        let standings = (cluster.figures ?? []).filter { $0.kind != .resource }.compactMap(cluster.standing)
        let isWorse =
            standings.contains(.worse) || standings.contains(.accepted)
            || cluster.alternative?.otherRegressions.isEmpty == false
            || cluster.newFindings?.contains { $0.severity != .note } == true
        if standings.contains(.better) {
            return isWorse || standings.contains(.cost) ? "it is a trade-off" : "it gets better"
        }
        if isWorse { return "it gets worse" }
        if standings.contains(.undecided) || cluster.unknown?.isEmpty == false { return "the effect is not known" }
        return standings.contains(.cost) ? "it has a cost" : "no event changes"
    }
}

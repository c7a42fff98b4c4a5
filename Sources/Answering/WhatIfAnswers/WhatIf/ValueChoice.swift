import ClusterAnswers
import Documents
import Wording

/// The conclusion from a list of values, or from designs: the one to choose, or the cost on which the choice depends.
struct ValueChoice {
    let text: String
    /// The alternative that deserves a closer look.
    let index: Int

    private typealias Conclusion = (text: String, index: Int)

    /// The node timeouts of a question that changes nothing else, in ms.
    struct Timeouts {
        let today: Int64
        /// One for each alternative.
        let listed: [Int64]
        /// The planner's choice, which does not depend on the list.
        let best: Int64
    }

    /// - Parameter isChoice: false for values of the workload or the environment, which only have a limit.
    init(_ compared: [ComparedAlternative], isChoice: Bool, timeouts: Timeouts?) {
        let all: [Contender] = compared.enumerated().map { Contender(index: $0, $1) }
        let possible: [Contender] = all.filter { $0.cluster.obstacle == nil }
        let today: ClusterOverview.Objective? = compared.compactMap(\.sides).first?.today.diffSide.overview.slo
        let subject: String = compared[0].alternative.description.design == nil ? "value" : "cluster"
        (text, index) =
            if !isChoice {
                Self.findLimit(in: all)
            } else if possible.isEmpty {
                ("None of these can run.", 0)
            } else if let today, !today.isExpected, !possible.contains(where: { $0.objective?.isExpected == true }) {
                Self.closest(among: possible, to: today)
            } else if let timeouts, today?.isExpected != false {
                Self.choose(among: possible, timeouts)
            } else {
                Shortlist(possible).flatMap { Self.recommend($0, among: possible, today: today) }
                    ?? Self.withoutClearGain(possible, subject: subject)
            }
    }

    /// Chooses the timeout that is nearest to the best one, by their ratio.
    private static func choose(among options: [Contender], _ timeouts: Timeouts) -> Conclusion {
        func distance(_ timeout: Int64) -> Double {
            Double(max(timeout, timeouts.best)) / Double(max(1, min(timeout, timeouts.best)))
        }
        let ranked: [Contender] = options.filter { timeouts.listed[$0.index] != timeouts.today }.sorted {
            distance(timeouts.listed[$0.index]) < distance(timeouts.listed[$1.index])
        }
        let reason: String =
            "downtime and false failovers are well balanced at \(Phrase.setting(Double(timeouts.best) * 1e6))"
        guard let nearest = ranked.first(where: { !$0.breaksCluster && $0.objective?.isExpected != false }),
            distance(timeouts.listed[nearest.index]) < distance(timeouts.today)
        else { return ("Keep today's value: \(reason).", (ranked.first ?? options[0]).index) }
        guard nearest.isWorse else { return ("Choose \(nearest.label): \(reason).", nearest.index) }
        let harm: String = nearest.cluster.regressions.first?.changeClause ?? "other events get worse"
        return ("The choice depends on your priority: \(reason), but with \(nearest.label), \(harm).", nearest.index)
    }

    private static func findLimit(in options: [Contender]) -> Conclusion {
        guard let first = options.first(where: { $0.isWorse || $0.isUndecided }) else {
            return ("None is needed: no event gets worse, and no new limit is exceeded.", options.count - 1)
        }
        let safe: [String] = options.filter { !$0.isWorse && !$0.isUndecided }.map(\.label)
        let lead: String = safe.isEmpty ? "" : "The cluster copes with \(Phrase.list(safe)). "
        return (
            "\(lead)\(first.isWorse ? "Change the cluster" : "Measure") before you reach \(first.label).", first.index
        )
    }

    private static func closest(among options: [Contender], to objective: ClusterOverview.Objective) -> Conclusion {
        let lead: String = "None of these is expected to meet the \(objective.name)"
        let closest: Contender? = options.filter { $0.yearlyDowntime?.verdict == .better && !$0.isRuledOut }
            .min { $0.yearlyDowntime?.after ?? 0 < $1.yearlyDowntime?.after ?? 0 }
        guard let closest, let year = closest.yearlyDowntime else {
            return ("\(lead), or comes closer without harm.", mildestFirst(options)[0].index)
        }
        return ("\(lead). The closest is \(closest.label), with \(year.text(year.after)) a year.", closest.index)
    }

    /// Nil if the best one makes something worse, and has no lead over the others or today's cluster that justifies it.
    ///
    /// - Parameter today: the SLO, with the verdict of today's cluster.
    private static func recommend(_ shortlist: Shortlist, among options: [Contender], today: ClusterOverview.Objective?)
        -> Conclusion?
    {
        let best: Contender = shortlist.best
        // Another one meets the SLO, but with a harm.
        if best.objective?.isExpected == false { return nil }
        let lead: String? = lead(of: best, among: options, today: today)
        let asked: [String] = best.cluster.askedEvents.map(\.id)
        let isNoHelp: Bool = asked.count == 1 && options.allSatisfy { $0.gainInAskedEvents == 0 }
        let opening: String = isNoHelp ? "None of these helps in \(asked[0]). " : ""
        func conclude(_ text: String) -> Conclusion { (opening + text, best.index) }
        if best.isWorse, lead == nil { return nil }
        if let lead, let harm = best.cluster.regressions.first {
            return conclude("The choice depends on your priority: \(best.label) \(lead), but \(harm.changeClause).")
        }
        let isTop: Bool = options.allSatisfy { Shortlist.similarGain * $0.gain <= best.gain }
        let merit: String = lead ?? "gains the most\(isTop ? "" : " without harm")"
        // A cost that all of them have decides nothing, and an SLO is worth its cost.
        let costs: [DiffResult.Figure] = best.costs.filter { cost in
            options.contains { !$0.costs.contains { $0.id == cost.id && $0.after.value == cost.after.value } }
        }
        let purchase: DiffResult.Figure? = costs.first { $0.kind == .resource }
        guard today?.isExpected != false, let cost = purchase ?? (lead == nil ? costs.first : nil) else {
            let price: DiffResult.Figure? = best.costs.first { $0.kind == .resource }
            return conclude("Choose \(best.label): it \(merit)\(price.map { ", but \($0.changeClause)" } ?? "").")
        }
        let isCount: Bool = cost.kind == .resource && cost.id != DiffResult.Figure.monthlyCostID
        let cheaper: Contender? = shortlist.eligible.first { !$0.isWorse && $0.price.0 < best.price.0 }
        return conclude(
            "The choice depends on the \(isCount ? "number of \(cost.id)" : cost.words). \(best.label) \(merit)"
                + (cheaper.map { ", and \($0.label) costs less." } ?? "."))
    }

    /// The goal in which the best one beats another one, as a predicate; nil if it only has a larger gain.
    private static func lead(of best: Contender, among options: [Contender], today: ClusterOverview.Objective?)
        -> String?
    {
        if let today, !today.isExpected {
            let isAlone: Bool = options.count { $0.objective?.isExpected == true } == 1
            if isAlone { return "is the only one that is expected to meet the \(today.name)" }
        }
        let asked: [String] = best.cluster.askedEvents.map(\.id)
        let others: [Contender] = options.filter { $0.index != best.index }
        if others.allSatisfy({ $0.gainInAskedEvents <= best.gainInAskedEvents / Shortlist.similarGain }),
            others.contains(where: { $0.gainInAskedEvents < Shortlist.similarGain * best.gainInAskedEvents })
        {
            return "does best in \(ChangeEffects.names(asked))"
        }
        guard !best.cluster.curedEvents.isEmpty, others.allSatisfy({ $0.downCount >= best.downCount }),
            others.contains(where: { $0.downCount > best.downCount })
        else { return nil }
        return best.downCount == 0 ? "leaves no event DOWN" : "leaves the fewest events DOWN"
    }

    private static func mildestFirst(_ options: [Contender]) -> [Contender] {
        options.sorted {
            ($0.isRuledOut ? 1 : 0, $0.failures, $0.label) < ($1.isRuledOut ? 1 : 0, $1.failures, $1.label)
        }
    }

    private static func withoutClearGain(_ unsorted: [Contender], subject: String) -> Conclusion {
        let options: [Contender] = mildestFirst(unsorted)
        if let cure = options.first(where: { !$0.cluster.curedEvents.isEmpty }),
            let harm = cure.cluster.regressions.first
        {
            let gain: String = cure.cluster.curedEvents[0].id
            // A cure that all values share may come from another change in the question.
            let isShared: Bool =
                options.count > 1 && options.allSatisfy { $0.cluster.curedEvents.contains { $0.id == gain } }
            let balance: String =
                isShared ? "all of these cure \(gain), but with \(cure.label)," : "\(cure.label) cures \(gain), but"
            return ("The choice depends on your priority: \(balance) \(harm.changeClause).", cure.index)
        }
        if let open = options.first(where: { $0.isUndecided && !$0.isWorse }) {
            return ("The choice depends on facts that the input lacks, so \(open.label) is undecided.", open.index)
        }
        let mildest: Contender = options.first { $0.cluster.figures.contains(where: \.differs) } ?? options[0]
        return ("Keep today's \(subject): none of these is better without harm.", mildest.index)
    }
}

import ClusterAnswers
import Decisions
import Documents
import Requests
import Wording

/// The conclusion from a list of values, or from designs: the one to choose, or the cost on which the choice depends.
struct ValueChoice {
    let text: String
    /// The alternative that deserves a closer look.
    let index: Int

    /// The advice is to take that alternative.
    let isChosen: Bool
    /// The advice is to take none.
    let keepsToday: Bool
    /// That alternative should be judged together with the plan, because it still misses the goal or does harm.
    let needsPlan: Bool

    private struct Conclusion {
        let text: String
        let contender: Contender
        var isChosen: Bool = false
        var keepsToday: Bool = false
        /// The plan may change this conclusion.
        var dependsOnPlan: Bool = false

        init(_ text: String, _ contender: Contender, isChosen: Bool = false, keepsToday: Bool = false) {
            self.text = text
            self.contender = contender
            self.isChosen = isChosen
            self.keepsToday = keepsToday
        }
    }

    /// The node timeouts of a question that changes nothing else, in ms.
    struct Timeouts {
        let today: Int64
        /// One for each alternative.
        let listed: [Int64]
        /// The planner's choice, which does not depend on the list.
        let best: Int64
    }

    /// - Parameter isChoice: false for values of the workload or the environment, which only have a limit.
    init(_ compared: [ComparedAlternative], isChoice: Bool, timeouts: Timeouts?, gate: DiffGate, today cost: Cost) {
        let all: [Contender] = compared.enumerated().map { Contender(index: $0, $1, gate: gate) }
        let possible: [Contender] = all.filter { $0.cluster.obstacle == nil }
        let today: ClusterOverview.Objective? = compared.compactMap(\.sides).first?.today.diffSide.overview.slo
        let subject: String = compared[0].alternative.description.design == nil ? "value" : "cluster"
        let hasPlan: Bool = compared.contains { $0.alternative.question.takesPlan }
        let conclusion: Conclusion =
            if !isChoice {
                Self.findLimit(in: all)
            } else if possible.isEmpty {
                Conclusion("None of these can run.", all[0])
            } else if let today, !today.isExpected, !possible.contains(where: { $0.objective?.isExpected == true }) {
                Self.closest(among: possible, to: today)
            } else if let timeouts, today?.isExpected != false {
                Self.choose(among: possible, timeouts)
            } else {
                Shortlist(possible, mustMeetObjective: today?.isExpected == false).flatMap {
                    Self.recommend($0, among: possible, today: today)
                }
                    ?? Self.withoutClearGain(possible, subject: subject, today: hasPlan ? nil : cost)
            }
        (text, index, isChosen) = (conclusion.text, conclusion.contender.index, conclusion.isChosen)
        keepsToday = conclusion.keepsToday
        let chosen: Contender = conclusion.contender
        let isGoalMet: Bool = today?.isExpected == false ? chosen.objective?.isExpected == true : chosen.meetsLimits
        needsPlan =
            conclusion.dependsOnPlan || (isChoice && !keepsToday && !isGoalMet && chosen.cluster.obstacle == nil)
    }

    /// Chooses the timeout that is nearest to the best one, by their ratio.
    private static func choose(among options: [Contender], _ timeouts: Timeouts) -> Conclusion {
        func distance(_ timeout: Int64) -> Double {
            Double(max(timeout, timeouts.best)) / Double(max(1, min(timeout, timeouts.best)))
        }
        let ranked: [Contender] = Ranking.sorted(options.filter { timeouts.listed[$0.index] != timeouts.today }) {
            var shortfall = Shortfall()
            shortfall.missesObjective = $0.objective?.isExpected == false
            shortfall.downtime = Score(distance(timeouts.listed[$0.index]))
            return Evaluation(harms: $0.breaksCluster ? 1 : 0, shortfall: shortfall, name: $0.label)
        }
        let reason: String =
            "downtime and false failovers are well balanced at \(Phrase.setting(Double(timeouts.best) * 1e6))"
        guard let nearest = ranked.first, !nearest.breaksCluster, nearest.objective?.isExpected != false,
            distance(timeouts.listed[nearest.index]) < distance(timeouts.today)
        else {
            let gap: String = timeouts.today == timeouts.best ? "" : ", and none of these is a safe step closer to that"
            return Conclusion("Keep today's value: \(reason)\(gap).", ranked.first ?? options[0], keepsToday: true)
        }
        guard nearest.isWorse else {
            let gap: String = timeouts.listed[nearest.index] == timeouts.best ? "" : ", and it is the nearest value"
            return Conclusion("Choose \(nearest.label): \(reason)\(gap).", nearest, isChosen: true)
        }
        let harm: String = nearest.cluster.regressions.first?.changeClause ?? "other events get worse"
        return Conclusion(
            "The choice depends on your priority: \(reason), but with \(nearest.label), \(harm).", nearest)
    }

    private static func findLimit(in options: [Contender]) -> Conclusion {
        guard let first = options.first(where: { $0.isWorse || $0.isUndecided }) else {
            return Conclusion(
                "None is needed: no event gets worse, and no new limit is exceeded.", options[options.count - 1])
        }
        let safe: [String] = options.filter { !$0.isWorse && !$0.isUndecided }.map(\.label)
        let lead: String = safe.isEmpty ? "" : "The cluster copes with \(Phrase.list(safe)). "
        return Conclusion(
            "\(lead)\(first.isWorse ? "Change the cluster" : "Measure") before you reach \(first.label).", first)
    }

    private static func closest(among options: [Contender], to objective: ClusterOverview.Objective) -> Conclusion {
        let lead: String = "None of these is expected to meet the \(objective.name)"
        let closer: [Contender] = options.filter { $0.yearlyDowntime?.verdict == .better && !$0.isRuledOut }
        let closest: Contender? = Ranking.best(of: closer) { contender in
            var shortfall = Shortfall()
            shortfall.downtime = contender.yearlyScore
            return Evaluation(shortfall: shortfall, cost: contender.cost, name: contender.label)
        }
        guard let closest, let year = closest.yearlyDowntime else {
            return Conclusion("\(lead), or comes closer without harm.", mildestFirst(options)[0], keepsToday: true)
        }
        let allowed: String = YearFormat.time(minutes: (1 - objective.target) * YearSummary.minutesPerYear)
        return Conclusion(
            "\(lead), which allows \(allowed) a year. The closest is \(closest.label), with \(year.text(year.after)).",
            closest)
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
        let opening: String = isNoHelp ? "None of these helps with \(EventName.noun(asked[0])). " : ""
        let twins: [String] = options.filter { $0.index != best.index && $0.changes == best.changes }.map(\.label)
        let closing: String = twins.isEmpty ? "" : " You get the same cluster with \(Phrase.list(twins))."
        func conclude(_ text: String, isChosen: Bool = false) -> Conclusion {
            Conclusion(opening + text + closing, best, isChosen: isChosen)
        }
        if best.isWorse, lead == nil { return nil }
        if let lead, let harm = best.cluster.regressions.first {
            return conclude("The choice depends on your priority: \(best.label) \(lead), but \(harm.changeClause).")
        }
        let merit: String = lead ?? merit(of: best, among: options) + (isNoHelp ? " elsewhere" : "")
        // A cost that all of them have decides nothing, and an SLO is worth its cost.
        let costs: [DiffResult.Figure] = best.costs.filter { cost in
            options.contains { !$0.costs.contains(where: cost.isLike) }
        }
        let purchase: DiffResult.Figure? = costs.first { $0.kind == .resource }
        guard today?.isExpected != false, !isCheapestWithinLimits(best, among: options),
            let cost = purchase ?? (lead == nil ? costs.first : nil)
        else {
            let price: DiffResult.Figure? = best.costs.first { $0.kind == .resource }
            return conclude(
                "Choose \(best.label): it \(merit)\(price.map { ", but \($0.changeClause)" } ?? "").", isChosen: true)
        }
        let isCount: Bool = cost.kind == .resource && cost.id != DiffResult.Figure.monthlyCostID
        let cheaper: Contender? = shortlist.eligible.first { !$0.isWorse && $0.cost.isLess(than: best.cost) }
        return conclude(
            "The choice depends on the \(isCount ? "number of \(cost.id)" : cost.words). \(best.label) \(merit)"
                + (cheaper.map { ", and \($0.label) costs less." } ?? "."))
    }

    /// The reason for choosing the best one, as a predicate, if it beats no other one in a goal.
    private static func merit(of best: Contender, among options: [Contender]) -> String {
        let peers: [Contender] = options.filter {
            $0.changes != best.changes && $0.gain >= Shortlist.similarGain * best.gain && !$0.isWorse && !$0.isUndecided
        }
        func year(_ contender: Contender) -> Evaluation {
            var shortfall = Shortfall()
            shortfall.downtime = contender.yearlyScore
            return Evaluation(shortfall: shortfall)
        }
        guard !peers.isEmpty else {
            let isTop: Bool = options.allSatisfy { Shortlist.similarGain * $0.gain <= best.gain }
            return isTop ? "gains the most" : "gains the most without harm"
        }
        if peers.allSatisfy({ $0.lostRequests > 1.5 * best.lostRequests }) { return "loses the fewest requests" }
        if peers.allSatisfy({ Ranking.isCloser(year(best), than: year($0)) }) { return "saves the most downtime" }
        if peers.contains(where: { $0.cost.isLess(than: best.cost) }) { return "comes closest to the goal" }
        if peers.contains(where: { best.cost.isLess(than: $0.cost) }) { return "is the cheapest with a similar gain" }
        return peers.contains { best.cost < $0.cost } ? "is the simplest with a similar gain" : "gains as much as any"
    }

    /// The goal in which the best one beats another one, as a predicate; nil if it only has a larger gain.
    private static func lead(of best: Contender, among options: [Contender], today: ClusterOverview.Objective?)
        -> String?
    {
        if let today, !today.isExpected {
            let isAlone: Bool = options.count { $0.objective?.isExpected == true } == 1
            if isAlone { return "is the only one that is expected to meet the \(today.name)" }
            if options.contains(where: { $0.gain > best.gain && best.cost < $0.cost }) {
                return "is the cheapest that is expected to meet the \(today.name)"
            }
        }
        let asked: [String] = best.cluster.askedEvents.map(\.id)
        var others: [Contender] = options.filter { $0.index != best.index }
        var leads: [String] = []
        if others.allSatisfy({ $0.gainInAskedEvents <= best.gainInAskedEvents / Shortlist.similarGain }) {
            let level: [Contender] = others.filter {
                $0.gainInAskedEvents >= Shortlist.similarGain * best.gainInAskedEvents
            }
            if level.count < others.count {
                let names: String = ChangeEffects.names(asked)
                leads = [level.isEmpty ? "does best with \(names)" : "does as well as any with \(names)"]
                others = level
            }
        }
        if !others.isEmpty, isCheapestWithinLimits(best, among: others) {
            leads.append("is the cheapest that keeps every event within its limit")
        } else if !best.cluster.curedEvents.isEmpty, others.allSatisfy({ $0.downCount >= best.downCount }),
            others.contains(where: { $0.downCount > best.downCount })
        {
            let lead: String = best.downCount == 0 ? "survives every event" : "recovers by itself from the most events"
            leads.append(lead + (best.wearsOff ? " at first" : ""))
        }
        return leads.isEmpty ? nil : leads.joined(separator: ", and among those ")
    }

    /// Whether it meets the goal, and so does one that costs more.
    private static func isCheapestWithinLimits(_ best: Contender, among options: [Contender]) -> Bool {
        best.meetsLimits && options.contains { $0.meetsLimits && best.cost.isLess(than: $0.cost) }
    }

    private static func mildestFirst(_ options: [Contender]) -> [Contender] {
        Ranking.sorted(options) { contender in
            var shortfall = Shortfall()
            shortfall.sideEffects = contender.failures
            return Evaluation(harms: contender.isRuledOut ? 1 : 0, shortfall: shortfall, name: contender.label)
        }
    }

    /// The way in which the plan may still make it the better choice, as a predicate.
    private static func prospect(of contender: Contender, today: Cost) -> (Contender, String)? {
        guard !contender.stopsSyncing else { return nil }
        // A cluster with events that are DOWN already has faults, from which the new harm may follow.
        let events: [DiffResult.Figure] = contender.cluster.figures.filter { $0.kind == .event }
        let helpsAsked: Bool = contender.cluster.askedEvents.contains { $0.verdict == .better }
        if helpsAsked, events.contains(where: { $0.before.isDown == true }) { return (contender, "may do better") }
        guard !contender.breaksCluster else { return nil }
        if !contender.isRuledOut, contender.cost.workers < today.workers || contender.cost.pods < today.pods {
            return (contender, "is smaller, and may do as well")
        }
        let isAskedEventDown: Bool = contender.cluster.askedEvents.contains { $0.before.isDown == true }
        let mayHelp: Bool = contender.yearlyDowntime?.verdict == .better || (isAskedEventDown && !contender.isToday)
        return mayHelp ? (contender, "may do better") : nil
    }

    /// - Parameter today: nil if the plan is part of the question already.
    private static func withoutClearGain(_ unsorted: [Contender], subject: String, today: Cost?)
        -> Conclusion
    {
        let options: [Contender] = mildestFirst(unsorted)
        if let cure = options.first(where: { !$0.cluster.curedEvents.isEmpty }),
            let harm = cure.cluster.regressions.first
        {
            let gain: String = cure.cluster.curedEvents[0].id
            // A cure that all values share may come from another change in the question.
            let isShared: Bool =
                options.count > 1 && options.allSatisfy { $0.cluster.curedEvents.contains { $0.id == gain } }
            let balance: String =
                isShared
                ? "all of these cure \(EventName.noun(gain)), but with \(cure.label),"
                : "\(cure.label) cures \(EventName.noun(gain)), but"
            return Conclusion("The choice depends on your priority: \(balance) \(harm.changeClause).", cure)
        }
        if let open = options.first(where: { $0.isUndecided && !$0.isWorse }) {
            return Conclusion("The choice depends on facts that the input lacks, so \(open.label) is undecided.", open)
        }
        if let today, let (open, prospect) = options.lazy.compactMap({ prospect(of: $0, today: today) }).first {
            var conclusion = Conclusion(
                "Keep today's \(subject) for now: \(open.label) \(prospect) with the plan.", open, keepsToday: true)
            conclusion.dependsOnPlan = true
            return conclusion
        }
        let mildest: Contender = options.first { $0.cluster.figures.contains(where: \.differs) } ?? options[0]
        return Conclusion("Keep today's \(subject): none of these is better without harm.", mildest, keepsToday: true)
    }
}

extension DiffResult.Figure {
    /// Whether it is the same cost. Simulated ones, such as false failovers, differ by up to a quarter by chance.
    fileprivate func isLike(_ other: Self) -> Bool {
        guard id == other.id, kind != .resource, let one = after.value, let two = other.after.value else {
            return id == other.id && after.value == other.after.value
        }
        return abs(one - two) <= 0.25 * max(one, two)
    }
}

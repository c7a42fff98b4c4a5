import Documents
import Indirection
import Wording

/// The conclusion from a list of values: the one to choose, or the cost on which the choice depends.
struct ValueChoice {
    let text: String
    /// The alternative that deserves a closer look.
    let index: Int

    private struct Option {
        let index: Int
        let label: String
        @Indirect private(set) var cluster: ClusterFacts

        /// The number of failed conditions of `--fail-on worse`.
        var failures: Int { cluster.conditions(about: label).count { $0.verdict == .failed } }
        var isWorse: Bool { failures > 0 }
        var breaksCluster: Bool {
            !cluster.brokenEvents.isEmpty
                || cluster.figures.contains { $0.id == DiffResult.Figure.falseFailoversID && $0.after.value == nil }
        }
        var isUndecided: Bool { cluster.conditions(about: label).contains { $0.verdict == .undecided } }
        var costs: [DiffResult.Figure] { cluster.figures.filter { cluster.standing(of: $0) == .cost } }
        var cost: Double { costs.map(\.magnitude).reduce(0, +) }
        var gain: Double { cluster.figures.map(\.gain).reduce(0, +) }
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
    init(_ compared: [ComparedAlternative], isChoice: Bool, timeouts: Timeouts?) {
        let options: [Option] = compared.enumerated().map {
            Option(index: $0, label: $1.alternative.description.shortLabel, cluster: $1.facts)
        }
        (text, index) =
            if let timeouts {
                Self.choose(among: options, timeouts)
            } else if isChoice {
                Self.choose(among: options)
            } else {
                Self.findLimit(in: options)
            }
    }

    /// Chooses the timeout that is nearest to the best one, by their ratio.
    private static func choose(among options: [Option], _ timeouts: Timeouts) -> (String, Int) {
        func distance(_ timeout: Int64) -> Double {
            Double(max(timeout, timeouts.best)) / Double(max(1, min(timeout, timeouts.best)))
        }
        let ranked: [Option] = options.filter { timeouts.listed[$0.index] != timeouts.today }.sorted {
            distance(timeouts.listed[$0.index]) < distance(timeouts.listed[$1.index])
        }
        let reason: String =
            "downtime and false failovers are well balanced at \(Phrase.setting(Double(timeouts.best) * 1e6))"
        guard let nearest = ranked.first(where: { !$0.breaksCluster }),
            distance(timeouts.listed[nearest.index]) < distance(timeouts.today)
        else { return ("Keep today's value: \(reason).", (ranked.first ?? options[0]).index) }
        guard nearest.isWorse else { return ("Choose \(nearest.label): \(reason).", nearest.index) }
        let harm: String = nearest.cluster.regressions.first?.changeClause ?? "other events get worse"
        return ("The choice depends on your priority: \(reason), but with \(nearest.label), \(harm).", nearest.index)
    }

    private static func findLimit(in options: [Option]) -> (String, Int) {
        guard let first = options.first(where: { $0.isWorse || $0.isUndecided }) else {
            return ("None is needed: no event gets worse, and no new limit is exceeded.", options.count - 1)
        }
        let safe: [String] = options.filter { !$0.isWorse && !$0.isUndecided }.map(\.label)
        let lead: String = safe.isEmpty ? "" : "The cluster copes with \(Phrase.list(safe)). "
        return (
            "\(lead)\(first.isWorse ? "Change the cluster" : "Measure") before you reach \(first.label).", first.index
        )
    }

    private static func choose(among options: [Option]) -> (String, Int) {
        let harmless: [Option] = options.filter { !$0.isWorse && !$0.isUndecided && $0.gain > 0 }.sorted {
            $0.cost < $1.cost
        }
        // Choose the cheapest value whose gain is within 10 % of the largest.
        let most: Double = harmless.map(\.gain).max() ?? 0
        guard let best = harmless.first(where: { $0.gain >= 0.9 * most }) else { return withoutClearGain(options) }
        guard let cost = best.costs.first(where: { $0.kind == .resource }) ?? best.costs.first else {
            return ("Choose \(best.label): it gains the most, and nothing gets worse.", best.index)
        }
        let isCount: Bool = cost.kind == .resource && cost.id != DiffResult.Figure.monthlyCostID
        let price: String = isCount ? "number of \(cost.id)" : cost.words
        let text: String = "The choice depends on the \(price). \(best.label) gains the most"
        guard harmless[0].index != best.index else { return ("\(text).", best.index) }
        return ("\(text), and \(harmless[0].label) costs less.", harmless[0].index)
    }

    private static func withoutClearGain(_ options: [Option]) -> (String, Int) {
        if let cure = options.first(where: { !$0.cluster.curedEvents.isEmpty }),
            let harm = cure.cluster.regressions.first
        {
            let gain: String = cure.cluster.curedEvents[0].id
            // A cure that all values share may come from another change in the question.
            let isShared: Bool = options.allSatisfy { $0.cluster.curedEvents.contains { $0.id == gain } }
            let balance: String =
                isShared ? "the change cures \(gain), but with \(cure.label)," : "\(cure.label) cures \(gain), but"
            return ("The choice depends on your priority: \(balance) \(harm.changeClause).", cure.index)
        }
        if let open = options.first(where: { $0.isUndecided && !$0.isWorse }) {
            return ("The choice depends on facts that the input lacks, so \(open.label) is undecided.", open.index)
        }
        let changes: [Option] = options.filter { $0.cluster.figures.contains(where: \.differs) }
        let mildest: Option = changes.min { $0.failures < $1.failures } ?? options[0]
        return ("Keep today's value: none of these is better without harm.", mildest.index)
    }
}

import Documents
import Indirection
import Studies
import Survival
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
        var isUndecided: Bool { cluster.conditions(about: label).contains { $0.verdict == .undecided } }
        var costs: [DiffResult.Figure] { cluster.figures.filter { cluster.standing(of: $0) == .cost } }
        var cost: Double { costs.map(\.magnitude).reduce(0, +) }
        var gain: Double { cluster.figures.map(\.gain).reduce(0, +) }
    }

    /// - Parameters:
    ///   - isChoice: false for values of the workload or the environment, which only have a limit.
    ///   - variesTimeout: the alternatives differ from today's cluster in nothing but the node timeout.
    init(_ compared: [ComparedAlternative], isChoice: Bool, variesTimeout: Bool) {
        let options: [Option] = compared.enumerated().map {
            Option(index: $0, label: $1.alternative.description.shortLabel, cluster: $1.facts)
        }
        let knee: (String, Int)? = variesTimeout ? Self.bestTimeout(among: options) : nil
        (text, index) = knee ?? (isChoice ? Self.choose(among: options) : Self.findLimit(in: options))
    }

    /// Weighs the downtime after a master hangs against the false failovers, as the planner does. Nil if no value is a
    /// clear compromise.
    private static func bestTimeout(among options: [Option]) -> (String, Int)? {
        func point(_ option: Option, _ side: KeyPath<DiffResult.Figure, DiffResult.Figure.Cell>) -> (Double, Double)? {
            let values: [Double] = [FaultKind.freeze.rawValue, DiffResult.Figure.falseFailoversID].compactMap { id in
                option.cluster.figures.first { $0.id == id }?[keyPath: side].value
            }
            return values.count == 2 ? (values[0], values[1]) : nil
        }
        // Today's value has no row of false failovers, so it is not among these.
        let others: [Option] = options.filter { point($0, \.after) != nil }
        guard let first = others.first, let today = point(first, \.before),
            let knee = TimeoutTradeoff.knee([today] + others.compactMap { point($0, \.after) }, now: 0),
            knee == 0 || others[knee - 1].cluster.brokenEvents.isEmpty
        else { return nil }
        let reason: String =
            "a shorter timeout saves little downtime for many more false failovers, and a longer one does the opposite"
        guard knee > 0 else { return ("Keep today's value: \(reason).", first.index) }
        return ("Choose \(others[knee - 1].label): \(reason).", others[knee - 1].index)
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
        let mildest: Option = options.min { $0.failures < $1.failures } ?? options[0]
        return ("Keep today's value: none of these is better without harm.", mildest.index)
    }
}

import ClusterAnswers

/// Ranks the values of a list, or designs. Each criterion keeps those that do best in it, and the cheapest of the rest
/// wins.
struct Shortlist {
    /// In the order in which they are applied.
    private enum Criterion: CaseIterable {
        case objective, askedEvents, downEvents, nothingWorse, gain
    }

    /// Gains count as equal if the smaller is this fraction of the larger.
    static let similarGain: Double = 0.9

    let best: Contender
    /// The contenders that may be recommended, the cheapest first.
    let eligible: [Contender]

    /// Nil if each of them gains nothing, is undecided, or is ruled out.
    init?(_ contenders: [Contender]) {
        eligible = contenders.filter { $0.gain > 0 && !$0.isUndecided && !$0.isRuledOut }.sorted { $0.price < $1.price }
        guard let best = Criterion.allCases.reduce(eligible, Self.leaders(among:in:)).first else { return nil }
        self.best = best
    }

    private static func leaders(among contenders: [Contender], in criterion: Criterion) -> [Contender] {
        func highest(tolerance: Double = 1, _ score: (Contender) -> Double) -> [Contender] {
            let top: Double = contenders.map(score).max() ?? 0
            return contenders.filter { score($0) >= tolerance * top }
        }
        return switch criterion {
        case .objective: highest { $0.objective?.isExpected == true ? 1 : 0 }
        case .askedEvents: highest(tolerance: similarGain, \.gainInAskedEvents)
        case .downEvents: highest { -Double($0.downCount) }
        case .nothingWorse: highest { $0.isWorse ? 0 : 1 }
        case .gain: highest(tolerance: similarGain, \.gain)
        }
    }
}

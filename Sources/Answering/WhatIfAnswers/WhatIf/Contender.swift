import ClusterAnswers
import Documents
import Indirection

/// A value of a list, or a design, with the facts by which it is chosen.
struct Contender {
    typealias Figure = DiffResult.Figure

    /// Its position in the question.
    let index: Int
    let label: String
    /// The number of its settings and steps.
    let changeCount: Int
    /// Nil without `--slo`, or if it can't run.
    let objective: ClusterOverview.Objective?
    @Indirect private(set) var cluster: ClusterFacts

    init(index: Int, _ compared: ComparedAlternative) {
        self.index = index
        label = compared.alternative.description.shortLabel
        changeCount = compared.alternative.description.settings.count
        objective = compared.sides?.changed.diffSide.overview.slo
        cluster = compared.facts
    }

    /// The number of failed conditions of `--fail-on worse`.
    var failures: Int { cluster.conditions(about: label).count { $0.verdict == .failed } }
    var isWorse: Bool { failures > 0 }
    var isUndecided: Bool { cluster.conditions(about: label).contains { $0.verdict == .undecided } }

    var breaksCluster: Bool {
        !cluster.brokenEvents.isEmpty
            || cluster.figures.contains { $0.id == Figure.falseFailoversID && $0.after.value == nil }
    }

    /// It has a harm that no gain makes up for: an event or a capacity limit newly fails, or an event does more damage.
    var isRuledOut: Bool {
        let addsDamage: Bool = cluster.regressions.contains {
            $0.kind == .limit || ($0.kind == .event && $0.after.isDown == true)
        }
        return breaksCluster || addsDamage || cluster.newFindings?.contains { $0.severity == .problem } == true
    }

    var downCount: Int { cluster.figures.count { $0.kind == .event && $0.after.isDown == true } }
    var yearlyDowntime: DiffResult.YearFigure? { cluster.year.first { $0.id == .downtimeMinutes } }
    var gain: Double { cluster.figures.map(\.gain).reduce(0, +) }
    var gainInAskedEvents: Double { cluster.askedEvents.map(\.gain).reduce(0, +) }
    var costs: [Figure] { cluster.figures.filter { cluster.standing(of: $0) == .cost } }

    /// Lower is cheaper. The label makes the order independent of that in the question.
    var price: (Double, Int, String) { (costs.map(\.magnitude).reduce(0, +), changeCount, label) }
}

extension ClusterOverview.Objective {
    /// Whether it is met at the expected rates. Higher rates may leave it undecided, which justifies no purchase.
    var isExpected: Bool { verdict != .failed && (availability?.value ?? 0) >= target }
}

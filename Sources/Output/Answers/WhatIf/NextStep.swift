import Capacity
import Results

/// The end of an answer that names no event. It follows the worst effect of the change, and only then today's problems.
struct NextStep {
    private(set) var advice: String?
    private(set) var command: String?

    /// - Parameter ask: makes the command for a question to `what-if`.
    init(
        after cluster: DiffResult.Cluster, _ alternative: AlternativeCluster, limits: [LimitForecast],
        isUndecided: Bool,
        command ask: ([String]) -> String
    ) {
        let events: [DiffResult.Figure] = cluster.eventsToExplain
        // `check` and `capacity` take settings, but no steps of a plan.
        let hasOnlySettings: Bool = alternative.patch == nil && !alternative.settings.isEmpty
        if isUndecided, hasOnlySettings, !events.contains(where: { cluster.standing(of: $0) == .worse }) {
            advice = "A limit is undecided, so measure before you rely on this cluster or order a larger one."
            command = alternative.capacityCommand
        } else if let cost = cluster.leadingCost, let remedy = cost.advice, hasOnlySettings {
            advice = remedy
            command = Self.study(of: cost, limits: limits).map(alternative.command)
        } else if let worse = events.first(where: { $0.verdict == .worse }) {
            advice = "Avoid this change if you can. If not, look for a fix for \(worse.id)."
            command = ask(alternative.words + [worse.id])
        } else if hasOnlySettings, cluster.newFindings?.contains(where: { $0.severity != .note }) == true {
            advice = "Before you make this change, read the advice on its new findings."
            command = alternative.command("check")
        } else if hasOnlySettings, alternative.isAboutLoad, !limits.isEmpty {
            let isExceeded: Bool = limits.contains { $0.isExceeded && $0.limit.kind != .eviction }
            advice =
                isExceeded
                ? "A limit is exceeded, so find the sizes that it needs."
                : "No limit is exceeded in this forecast. Check how long the sizes last."
            command = alternative.capacityCommand
        } else if let down = events.first(where: { $0.after.isDown == true }) {
            advice = "Next, look for a fix for \(down.id)."
            command = ask(alternative.words + [down.id])
        }
    }

    /// The command that compares the remedies for a figure; nil if there is nothing to compare.
    private static func study(of figure: DiffResult.Figure, limits: [LimitForecast]) -> String? {
        switch figure.kind {
        case .year: "availability"
        case .load: limits.contains { $0.isExceeded && $0.limit.kind != .eviction } ? "capacity" : nil
        default: ["writesLost": "losses", "falseFailovers": "tradeoff"][figure.id]
        }
    }
}

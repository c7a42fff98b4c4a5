package import Experiments

extension RunCountPlan {
    /// The number of runs; nil if a precision goal may end them early.
    package var fixedCount: Int? { goal == nil ? maximum : nil }

    /// The options that request this plan. They keep their earlier names, because `merge` compares them with those in
    /// parts from earlier releases.
    var arguments: [String] {
        guard let goal else { return ["--replications", "\(maximum)"] }
        return [
            "--precision", "\(goal)", "--min-replications", "\(minimum)", "--max-replications", "\(maximum)",
        ]
    }
}

/// Words for the problems that may remain after all slots are served again.
package enum ResidualRiskText {
    package static let withoutReplica = "a master has no replica"
    package static let withoutPod = "a pod is not back"
    package static let withoutKeys = "a shard has lost keys"

    /// Names the workers whose loss would be fatal at the end; nil if there are none.
    package static func nextLoss(_ workers: [String]) -> String? {
        guard !workers.isEmpty else { return nil }
        let names =
            workers.count > 4 ? "any of \(workers.count) workers or hosts" : workers.joined(separator: " or ")
        return "After that, losing \(names) too would leave slots without a server."
    }

    /// The sentence if the fatal worker differs between runs; nil if fewer than 5 % of the runs (`share`) have one.
    package static func someLoss(_ share: Double) -> String? {
        guard share >= 0.05 else { return nil }
        return "After that, in \(Phrase.percent(share)) of runs, losing one more worker or host can leave "
            + "slots without a server."
    }
}

extension [[String]] {
    /// Whether the last column, which holds remarks, is empty in every row.
    package var isLastColumnEmpty: Bool { allSatisfy { $0.last?.isEmpty ?? true } }
}

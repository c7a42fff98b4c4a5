package import Statistics
package import SystemModel

/// An expectation checked against a forecast.
package struct Verdict: Sendable {
    package enum Answer: String, Sendable, CaseIterable {
        /// The whole 95 % interval is on the wanted side of the limit.
        case met
        /// All of it is on the other side.
        case missed
        /// The limit is inside the interval, so more runs are needed.
        case undecided
    }

    package let expectation: ForecastExpectation
    /// Nil if there was no run.
    package let estimate: Estimate?
    package let answer: Answer

    package init(_ expectation: ForecastExpectation, _ values: [Double]) {
        self.expectation = expectation
        estimate = expectation.statistic.estimate(from: values)
        answer = estimate.map { Verdict.answer(expectation, $0) } ?? .undecided
    }

    package init(_ expectation: ForecastExpectation, in table: OutcomeTable) {
        self.init(expectation, table.values(of: expectation.statistic))
    }

    private static func answer(_ expectation: ForecastExpectation, _ estimate: Estimate) -> Answer {
        let comparison = expectation.comparison
        let limit = expectation.limit.value
        let ends = [estimate.interval.low, estimate.interval.high, estimate.value]
        if ends.allSatisfy({ comparison.holds($0, limit) }) { return .met }
        return ends.contains { comparison.holds($0, limit) } ? .undecided : .missed
    }
}

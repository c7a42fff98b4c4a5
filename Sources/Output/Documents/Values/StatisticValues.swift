/// The unit of a statistic's values. A `share` is a fraction from 0 to 1.
package enum StatisticUnit: String, CaseIterable, Codable, Sendable { case share, ms, count }

/// A difference between runs with the same random numbers.
package struct DifferenceValue: IntervalEstimate, Codable, Sendable {
    /// The estimated difference.
    package var value: Double?
    /// The 95 % confidence interval.
    package var interval: Bounds?
    /// True if it is statistically significant.
    package var visible: Bool
    /// False if the value is 0 although some runs differ; otherwise omitted.
    @OmittedIfNil package var identical: Bool?

    package init(value: Double? = nil, interval: Bounds? = nil, visible: Bool, identical: Bool? = nil) {
        self.value = value
        self.interval = interval
        self.visible = visible
        self.identical = identical
    }
}

/// An expectation with its verdict.
package struct ExpectationOutcome: IntervalEstimate, Codable, Sendable {
    package enum Verdict: String, CaseIterable, Codable, Sendable { case met, missed, undecided }

    /// The expectation, as text.
    package var expectation: String
    /// Whether the expectation is met.
    package var verdict: Verdict
    /// The estimate; nil if it is infinite or unknown.
    package var value: Double?
    /// The 95 % confidence interval.
    package var interval: Bounds?
    package var unit: StatisticUnit

    package init(
        expectation: String, verdict: Verdict, value: Double? = nil, interval: Bounds? = nil, unit: StatisticUnit
    ) {
        self.expectation = expectation
        self.verdict = verdict
        self.value = value
        self.interval = interval
        self.unit = unit
    }
}

/// The precision that was requested, and the one that was reached.
package struct PrecisionOutcome: Codable, Sendable {
    /// The goal of `--precision`.
    package var goal: String
    /// True if the goal was reached.
    package var reached: Bool
    /// Half the width of the confidence interval.
    package var halfWidth: Double?
    package var unit: StatisticUnit
    /// The half-width as a fraction of the estimate.
    package var relative: Double?
    /// The statistic that the goal is about.
    package var statistic: String?

    package init(
        goal: String, reached: Bool, halfWidth: Double? = nil, unit: StatisticUnit, relative: Double? = nil,
        statistic: String? = nil
    ) {
        self.goal = goal
        self.reached = reached
        self.halfWidth = halfWidth
        self.unit = unit
        self.relative = relative
        self.statistic = statistic
    }

    /// The statistic that the goal is about. Older results name it only at the start of the goal.
    package var statisticName: String {
        if let statistic { return statistic }
        guard let separator = goal.firstRange(of: " within ") else { return goal }
        return String(goal[..<separator.lowerBound])
    }
}

/// A value with its 95 % confidence interval.
package protocol IntervalEstimate {
    /// Nil if it is infinite or unknown.
    var value: Double? { get }
    var interval: Bounds? { get }
}

/// An estimated amount, duration or probability.
package struct EstimateValue: IntervalEstimate, Codable, Sendable {
    /// The estimate; nil if it is infinite or unknown.
    package var value: Double?
    /// The 95 % confidence interval.
    package var interval: Bounds?

    package init(value: Double?, interval: Bounds?) {
        self.value = value
        self.interval = interval
    }
}

/// The fraction of runs in which something happened.
package struct ShareValue: IntervalEstimate, Codable, Sendable {
    /// The number of runs in which it happened.
    package var count: Int
    /// The number of runs; omitted if the result states it elsewhere.
    @OmittedIfNil package var of: Int?
    /// The fraction, from 0 to 1.
    package var value: Double?
    /// The 95 % Wilson interval.
    package var interval: Bounds?

    package init(count: Int, of: Int? = nil, value: Double? = nil, interval: Bounds? = nil) {
        self.count = count
        self.of = of
        self.value = value
        self.interval = interval
    }
}

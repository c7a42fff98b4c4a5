/// A value with its 95 % confidence interval.
package protocol IntervalEstimate {
    /// Nil if it is infinite or unknown.
    var value: Double? { get }
    var interval: Bounds? { get }
}

/// An estimated amount, duration or probability.
package struct EstimateValue: IntervalEstimate, Codable, Sendable {
    package var value: Double?
    package var interval: Bounds?

    package init(value: Double?, interval: Bounds?) {
        self.value = value
        self.interval = interval
    }
}

/// The fraction of runs in which something happened.
package struct ShareValue: IntervalEstimate, Codable, Sendable {
    package var count: Int
    /// The number of runs; omitted if the result states it elsewhere.
    @OmittedIfNil package var of: Int?
    package var value: Double?
    package var interval: Bounds?

    package init(count: Int, of: Int? = nil, value: Double?, interval: Bounds?) {
        self.count = count
        self.of = of
        self.value = value
        self.interval = interval
    }
}

/// The fractions of runs that end with every slot served, and with something missing.
package struct AftermathShares: Codable, Sendable {
    package var recovered: ShareValue
    package var withoutReplica: ShareValue
    package var withoutPod: ShareValue
    package var withoutKeys: ShareValue?

    package init(recovered: ShareValue, withoutReplica: ShareValue, withoutPod: ShareValue, withoutKeys: ShareValue?) {
        self.recovered = recovered
        self.withoutReplica = withoutReplica
        self.withoutPod = withoutPod
        self.withoutKeys = withoutKeys
    }
}

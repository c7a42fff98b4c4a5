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

/// The fractions of runs that end with every slot served, and with something missing.
package struct AftermathShares: Codable, Sendable {
    /// The runs that end with all slots writable, `cluster_state:ok` everywhere, and no server stuck.
    package var recovered: ShareValue
    /// The runs that recover, but leave some master without a replica in sync.
    package var withoutReplica: ShareValue
    /// The runs that recover, but leave some pod waiting for a worker.
    package var withoutPod: ShareValue
    /// The runs that lose some shard's keys, whether or not the cluster recovers.
    package var withoutKeys: ShareValue?

    package init(
        recovered: ShareValue, withoutReplica: ShareValue, withoutPod: ShareValue, withoutKeys: ShareValue? = nil
    ) {
        self.recovered = recovered
        self.withoutReplica = withoutReplica
        self.withoutPod = withoutPod
        self.withoutKeys = withoutKeys
    }
}

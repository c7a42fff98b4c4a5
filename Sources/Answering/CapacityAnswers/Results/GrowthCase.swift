package import Documents

/// The first limit and the order at one rate of growth.
package struct GrowthCase: Codable, Sendable {
    package enum Name: String, CaseIterable, Codable, Sendable { case low, expected, high }

    /// `low` and `high` are the ends of a history's forecast, or else 0.5 and 1.5 times the stated rate.
    package let growth: Name
    /// The subject of the first limit; nil if none is reached within 50 years.
    package let limit: String?
    /// The months until it is reached.
    package let months: Double?
    /// Whether there is something to buy.
    package let outcome: CapacityOrder.Outcome
    /// The recommended option; nil unless it is needed within the planning period.
    package let cure: CapacityCure?
    /// The subject of the limit that calls for its new shards; omitted if there is none.
    @OmittedIfNil package private(set) var limitOfShards: String? = nil
}

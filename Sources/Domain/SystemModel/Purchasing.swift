/// How capacity is bought: how long that takes, with which margin, and at which prices.
package struct Purchasing: Sendable, Equatable {
    /// The cost of a month, in the user's currency; nil if it is not stated.
    package struct Prices: Sendable, Equatable {
        package var core: Double?
        /// For each GiB.
        package var memory: Double?
        package var volume: Double?
        /// For a worker of today's size.
        package var worker: Double?
        /// Such as `EUR`.
        package var currency: String?

        package init() {}

        package var isEmpty: Bool { [core, memory, volume, worker].allSatisfy { $0 == nil } }
    }

    /// Seconds from an order until the hardware can be used.
    package var leadTime = 0.0
    /// The additional workload that an order must hold, as a fraction; nil for the default.
    package var headroom: Double?
    package var prices = Prices()

    package init() {}
}

// Parts of `CapacityResult`: the configured and the needed size of each resource, its use as the workload grows, and
// the memory in use after a worker or zone is lost.

/// One row of the table of sizes. Bytes, cores or a count.
package struct ResourceSize: Codable, Sendable {
    package enum Unit: String, CaseIterable, Codable, Sendable { case bytes, cores, count }

    /// The resource's ID, such as `memory.limit`.
    package var resource: String
    /// The display name.
    package var name: String
    /// The unit of `today` and `needed`.
    package var unit: Unit
    /// Today's size; nil if it is not set, or not known.
    package var today: Double?
    /// The size that the workload needs.
    package var needed: Double
    /// The months until today's size is full; nil beyond 50 years.
    package var months: Double?
    /// The date that `months` corresponds to.
    package var date: String?
    /// The reason for the needed size.
    package var reason: String

    /// Whether today's size is known and too small.
    package var isShort: Bool { today.map { needed > $0 } ?? false }

    package init(
        resource: String, name: String, unit: Unit, today: Double?, needed: Double, months: Double?, date: String?,
        reason: String
    ) {
        self.resource = resource
        self.name = name
        self.unit = unit
        self.today = today
        self.needed = needed
        self.months = months
        self.date = date
        self.reason = reason
    }
}

/// The use of a resource over time.
package struct ResourceTrend: Codable, Sendable {
    package struct Point: Codable, Sendable {
        /// The number of months from today.
        package var months: Double
        /// The use at the stated growth rate.
        package var use: Double
        /// The use at half the stated growth rate.
        package var low: Double
        /// The use at one and a half times the stated growth rate.
        package var high: Double
        /// The amount that is available.
        package var limit: Double?

        package init(months: Double, use: Double, low: Double, high: Double, limit: Double? = nil) {
            self.months = months
            self.use = use
            self.low = low
            self.high = high
            self.limit = limit
        }
    }

    /// The resource's ID, such as `memory.limit`.
    package var resource: String
    /// The use at each time.
    package var points: [Point]

    package init(resource: String, points: [Point]) {
        self.resource = resource
        self.points = points
    }
}

/// The remaining workers after a worker or a zone is lost.
package struct LoadAfterLoss: Codable, Sendable {
    package struct Worker: Codable, Sendable {
        /// The worker's name.
        package var name: String
        /// The number of the worker's own pods.
        package var pods: Int
        /// The memory in use with each of these pods at its peak, in bytes.
        package var largest: Double
        /// The number of pods, including those that it takes over.
        package var podsWithAll: Int
        /// The peak memory including the lost pods that are recreated here, in bytes.
        package var largestWithAll: Double
        /// Its memory in bytes, less the requests of other pods; nil if it is not known.
        package var room: Double?

        package init(
            name: String, pods: Int, largest: Double, podsWithAll: Int, largestWithAll: Double, room: Double? = nil
        ) {
            self.name = name
            self.pods = pods
            self.largest = largest
            self.podsWithAll = podsWithAll
            self.largestWithAll = largestWithAll
            self.room = room
        }

    }

    /// `worker` or `zone`.
    package var kind: String
    /// The worker or zone that is lost.
    package var name: String
    /// The remaining workers.
    package var workers: [Worker]
    /// The number of pods that no worker can take.
    package var podsWithoutWorker: Int
    /// The number of shards that have no server left.
    package var shardsLost: Int

    package init(kind: String, name: String, workers: [Worker], podsWithoutWorker: Int, shardsLost: Int) {
        self.kind = kind
        self.name = name
        self.workers = workers
        self.podsWithoutWorker = podsWithoutWorker
        self.shardsLost = shardsLost
    }
}

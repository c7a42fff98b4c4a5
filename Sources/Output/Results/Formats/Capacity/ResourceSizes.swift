/// One row of the table of sizes. Bytes, cores or a count.
package struct ResourceSize: Codable, Sendable {
    package enum Unit: String, Codable, Sendable { case bytes, cores, count }

    package var resource: String
    /// The display name.
    package var name: String
    package var unit: Unit
    /// Nil if it is not set, or not known.
    package var today: Double?
    package var needed: Double
    /// When today's size fills; nil if it does not within 50 years.
    package var months: Double?
    package var date: String?
    package var reason: String

    package init(
        resource: String, name: String, unit: Unit, today: Double?, needed: Double, months: Double?, date: String?,
        reason: String
    ) {
        (self.resource, self.name, self.unit, self.today, self.needed) = (resource, name, unit, today, needed)
        (self.months, self.date, self.reason) = (months, date, reason)
    }

    package var isShort: Bool { today.map { needed > $0 } ?? false }
}

/// The use of a resource over time.
package struct ResourceTrend: Codable, Sendable {
    package struct Point: Codable, Sendable {
        package var months: Double
        package var use: Double
        /// At half, and at one and a half times the stated growth rate.
        package var low: Double
        package var high: Double
        package var limit: Double?

        package init(months: Double, use: Double, low: Double, high: Double, limit: Double?) {
            (self.months, self.use, self.low, self.high, self.limit) = (months, use, low, high, limit)
        }
    }

    package var resource: String
    package var points: [Point]

    package init(resource: String, points: [Point]) { (self.resource, self.points) = (resource, points) }
}

/// The remaining workers after a worker or a zone is lost.
package struct LoadAfterLoss: Codable, Sendable {
    package struct Worker: Codable, Sendable {
        package var name: String
        /// The worker's own pods and their peak memory, then the same including the pods that it takes over.
        package var pods: Int
        package var largest: Double
        package var podsWithAll: Int
        package var largestWithAll: Double
        /// Its memory, less the requests of other pods; nil if it is not known.
        package var room: Double?

        package init(name: String, pods: Int, largest: Double, podsWithAll: Int, largestWithAll: Double, room: Double?)
        {
            (self.name, self.pods, self.largest) = (name, pods, largest)
            (self.podsWithAll, self.largestWithAll, self.room) = (podsWithAll, largestWithAll, room)
        }
    }

    /// `worker` or `zone`.
    package var kind: String
    package var name: String
    package var workers: [Worker]
    package var podsWithoutWorker: Int
    package var shardsLost: Int

    package init(kind: String, name: String, workers: [Worker], podsWithoutWorker: Int, shardsLost: Int) {
        (self.kind, self.name, self.workers) = (kind, name, workers)
        (self.podsWithoutWorker, self.shardsLost) = (podsWithoutWorker, shardsLost)
    }
}

package import Documents
import Wording

// Parts of `CapacityResult`: the configured and the needed size of each resource, its use as the workload grows, and
// the memory in use after a worker or zone is lost.

/// One row of the table of sizes. Bytes, cores or a count.
package struct ResourceSize: Codable, Sendable {
    package enum Unit: String, CaseIterable, Codable, Sendable { case bytes, cores, count }

    /// The resource's ID, such as `memory.limit`.
    package let resource: String
    /// The display name.
    package let name: String
    /// The unit of `today` and `needed`.
    package let unit: Unit
    /// Today's size; nil if it is not set, or not known.
    package let today: Double?
    /// The size that the workload needs.
    package let needed: Double
    /// The months until today's size is full; nil beyond 50 years.
    package let months: Double?
    /// The date that `months` corresponds to.
    package let date: String?
    /// The reason for the needed size.
    package let reason: String

    /// Whether today's size is known and too small.
    package var isShort: Bool { today.map { needed > $0 } ?? false }
}

/// The use of a resource over time.
package struct ResourceTrend: Codable, Sendable {
    package struct Point: Codable, Sendable {
        /// The number of months from today.
        package let months: Double
        /// The use at the stated growth rate.
        package let use: Double
        /// The use at half the stated growth rate.
        package let low: Double
        /// The use at one and a half times the stated growth rate.
        package let high: Double
        /// The amount that is available.
        package let limit: Double?
    }

    /// The resource's ID, such as `memory.limit`.
    package let resource: String
    /// The use at each time.
    package let points: [Point]
}

/// The remaining workers after a worker or a zone is lost.
package struct LoadAfterLoss: Codable, Sendable {
    package struct Worker: Codable, Sendable {
        /// The worker's name.
        package let name: String
        /// The number of the worker's own pods.
        package let pods: Int
        /// The memory in use with each of these pods at its peak, in bytes.
        package let largest: Double
        /// The number of pods, including those that it takes over.
        package let podsWithAll: Int
        /// The peak memory including the lost pods that are recreated here, in bytes.
        package let largestWithAll: Double
        /// Its memory in bytes, less the requests of other pods; nil if it is not known.
        package let room: Double?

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
    package let kind: String
    /// The worker or zone that is lost.
    package let name: String
    /// The remaining workers.
    package let workers: [Worker]
    /// The number of pods that no worker can take.
    package let podsWithoutWorker: Int
    /// The number of shards that have no server left.
    package let shardsLost: Int
}

extension KubernetesUnits {
    package static func text(_ value: Double, _ unit: ResourceSize.Unit) -> String {
        switch unit {
        case .bytes: bytes(value)
        case .cores: cores(value)
        case .count: Digits.fixed(value, 0)
        }
    }
}

package import Documents

// Parts of `AvailabilityResult` and of the overview, from simulated years of failures and maintenance. A rate is the
// yearly frequency of one kind of event, with an expected, a low and a high value. A loss is fatal if writes stop until
// an operator acts or the worker is back. The plan is the list of advised fixes.

/// A figure at the expected rates, and its extremes over the low and high rates, sampling error included.
package struct RateRange: Codable, Sendable {
    /// The value at the expected rates.
    package let value: Double
    /// The low end of the range.
    package let low: Double
    /// The high end of the range.
    package let high: Double
}

package struct DowntimeByCause: Codable, Sendable {
    /// The key of a rate, `secondFault` or `failback`.
    package let cause: String
    /// True if writes stop until an operator acts or a worker is back.
    package let lasting: Bool
    /// The display text.
    package let words: String
    /// The number of outages per year.
    package let perYear: Double
    /// The downtime in minutes per year.
    package let minutes: Double
    /// The downtime after the plan, in minutes per year.
    package let minutesWithFixes: Double?
    /// The fraction of the objective's error budget.
    package let budgetUsed: Double?
}

package struct YearlyRate: Codable, Sendable {
    /// The key under `environment.rates`.
    package let id: String
    @Inline package private(set) var perYear: RateRange
    /// The unit that the rate applies to: `worker`, `zone`, `server` or `cluster`.
    package let per: String
    /// The number of those units.
    package let count: Int
    /// `published`, `estimate`, `stated` or `observed`.
    package let basis: String
    /// The source of the rate.
    package let source: String
}

package struct YearSetting: Codable, Sendable {
    /// The key under `environment.operations`.
    package let id: String
    /// The value that was used.
    package let value: String
    /// The source of the value.
    package let source: String
}

/// The simulated year whose downtime is closest to the mean. Times are days after its start.
package struct YearTimeline: Codable, Sendable {
    package struct Event: Codable, Sendable {
        /// The time since the start of the year, in days.
        package let day: Double
        /// The kind of event.
        package let cause: String
    }

    package struct Outage: Codable, Sendable {
        /// The time since the start of the year, in days.
        package let day: Double
        /// The duration in seconds.
        package let seconds: Double
        /// True if writes stop until an operator acts or a worker is back.
        package let lasting: Bool
        /// The display text.
        package let words: String
    }

    /// The failures and the maintenance.
    package let events: [Event]
    /// The periods of downtime.
    package let outages: [Outage]
    /// The periods in which the loss of some worker would be fatal, in days.
    package let exposed: [Bounds]
}

/// The exposure and the downtime in a year.
package struct YearSummary: Codable, Sendable {
    /// The fraction of the year in which the loss of some worker would be fatal.
    package let workerExposure: Double
    /// The fraction of the year in which the loss of some zone would be fatal; nil if the zones are unknown.
    package let zoneExposure: Double?
    /// The downtime in minutes per year.
    package let downtimeMinutes: Double
    /// The number of simulated years.
    package let years: Int
    /// The default rate that adds the most downtime, as a key of `--set`; nil unless most of it comes from defaults.
    @OmittedIfNil package private(set) var estimate: String?
}

// Parts of `AvailabilityResult` and of the overview, from simulated years of failures and maintenance. A rate is the
// yearly frequency of one kind of event, with an expected, a low and a high value. A loss is fatal if writes stop until
// an operator acts or the worker is back. The plan is the list of advised fixes.

/// A figure at the expected rates, and its extremes over the low and high rates, sampling error included.
package struct RateRange: Codable, Sendable {
    /// The value at the expected rates.
    package var value: Double
    /// The low end of the range.
    package var low: Double
    /// The high end of the range.
    package var high: Double

    package init(value: Double, low: Double, high: Double) {
        self.value = value
        self.low = low
        self.high = high
    }
}

package struct DowntimeByCause: Codable, Sendable {
    /// The key of a rate, `secondFault` or `failback`.
    package var cause: String
    /// True if writes stop until an operator acts or a worker is back.
    package var lasting: Bool
    /// The display text.
    package var words: String
    /// The number of outages per year.
    package var perYear: Double
    /// The downtime in minutes per year.
    package var minutes: Double
    /// The downtime after the plan, in minutes per year.
    package var minutesWithFixes: Double?
    /// The fraction of the objective's error budget.
    package var budgetUsed: Double?

    package init(
        cause: String, lasting: Bool, words: String, perYear: Double, minutes: Double, minutesWithFixes: Double? = nil,
        budgetUsed: Double? = nil
    ) {
        self.cause = cause
        self.lasting = lasting
        self.words = words
        self.perYear = perYear
        self.minutes = minutes
        self.minutesWithFixes = minutesWithFixes
        self.budgetUsed = budgetUsed
    }
}

package struct YearlyRate: Codable, Sendable {
    /// The key under `environment.rates`.
    package var id: String
    @Inline package var perYear: RateRange
    /// The unit that the rate applies to: `worker`, `zone`, `server` or `cluster`.
    package var per: String
    /// The number of those units.
    package var count: Int
    /// `published`, `estimate`, `stated` or `observed`.
    package var basis: String
    /// The source of the rate.
    package var source: String

    package init(id: String, perYear: RateRange, per: String, count: Int, basis: String, source: String) {
        self.id = id
        self.perYear = perYear
        self.per = per
        self.count = count
        self.basis = basis
        self.source = source
    }
}

package struct YearSetting: Codable, Sendable {
    /// The key under `environment.operations`.
    package var id: String
    /// The value that was used.
    package var value: String
    /// The source of the value.
    package var source: String

    package init(id: String, value: String, source: String) {
        self.id = id
        self.value = value
        self.source = source
    }
}

/// The simulated year whose downtime is closest to the mean. Times are days after its start.
package struct YearTimeline: Codable, Sendable {
    package struct Event: Codable, Sendable {
        /// The time since the start of the year, in days.
        package var day: Double
        /// The kind of event.
        package var cause: String

        package init(day: Double, cause: String) {
            self.day = day
            self.cause = cause
        }
    }

    package struct Outage: Codable, Sendable {
        /// The time since the start of the year, in days.
        package var day: Double
        /// The duration in seconds.
        package var seconds: Double
        /// True if writes stop until an operator acts or a worker is back.
        package var lasting: Bool
        /// The display text.
        package var words: String

        package init(day: Double, seconds: Double, lasting: Bool, words: String) {
            self.day = day
            self.seconds = seconds
            self.lasting = lasting
            self.words = words
        }
    }

    /// The failures and the maintenance.
    package var events: [Event]
    /// The periods of downtime.
    package var outages: [Outage]
    /// The periods in which the loss of some worker would be fatal, in days.
    package var exposed: [Bounds]

    package init(events: [Event], outages: [Outage], exposed: [Bounds]) {
        self.events = events
        self.outages = outages
        self.exposed = exposed
    }
}

/// The exposure and the downtime in a year.
package struct YearSummary: Codable, Sendable {
    /// The fraction of the year in which the loss of some worker would be fatal.
    package var workerExposure: Double
    /// The fraction of the year in which the loss of some zone would be fatal; nil if the zones are unknown.
    package var zoneExposure: Double?
    /// The downtime in minutes per year.
    package var downtimeMinutes: Double
    /// The number of simulated years.
    package var years: Int
    /// The default rate that adds the most downtime, as a key of `--set`; nil unless most of it comes from defaults.
    @OmittedIfNil package var estimate: String?

    package init(workerExposure: Double, zoneExposure: Double? = nil, downtimeMinutes: Double, years: Int) {
        self.workerExposure = workerExposure
        self.zoneExposure = zoneExposure
        self.downtimeMinutes = downtimeMinutes
        self.years = years
    }
}

/// A figure at the expected rates, and its extremes over the low and high rates, sampling error included.
package struct RateRange: Codable, Sendable {
    package var value: Double
    package var low: Double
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
    /// Writes stop until an operator acts or a worker is back.
    package var lasting: Bool
    package var words: String
    package var perYear: Double
    package var minutes: Double
    package var minutesWithFixes: Double?
    /// The fraction of the objective's error budget.
    package var budgetUsed: Double?

    package init(
        cause: String, lasting: Bool, words: String, perYear: Double, minutes: Double, minutesWithFixes: Double?,
        budgetUsed: Double?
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
    /// `worker`, `zone`, `server` or `cluster`, and how many there are.
    package var per: String
    package var count: Int
    /// `published`, `estimate`, `stated` or `observed`.
    package var basis: String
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
    package var value: String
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
        package var day: Double
        package var cause: String

        package init(day: Double, cause: String) {
            self.day = day
            self.cause = cause
        }
    }

    package struct Outage: Codable, Sendable {
        package var day: Double
        package var seconds: Double
        package var lasting: Bool
        package var words: String

        package init(day: Double, seconds: Double, lasting: Bool, words: String) {
            self.day = day
            self.seconds = seconds
            self.lasting = lasting
            self.words = words
        }
    }

    package var events: [Event]
    package var outages: [Outage]
    /// The periods in which the loss of some worker would be fatal.
    package var exposed: [Bounds]

    package init(events: [Event], outages: [Outage], exposed: [Bounds]) {
        self.events = events
        self.outages = outages
        self.exposed = exposed
    }
}

/// The overview's line for the year.
package struct YearSummary: Codable, Sendable {
    package var workerExposure: Double
    /// Nil if the zones are unknown.
    package var zoneExposure: Double?
    package var downtimeMinutes: Double
    package var years: Int

    package init(workerExposure: Double, zoneExposure: Double?, downtimeMinutes: Double, years: Int) {
        self.workerExposure = workerExposure
        self.zoneExposure = zoneExposure
        self.downtimeMinutes = downtimeMinutes
        self.years = years
    }
}

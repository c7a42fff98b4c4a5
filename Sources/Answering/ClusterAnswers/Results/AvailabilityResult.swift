package import Documents

// The JSON of `rehearse availability`. Failure rates are uncertain, so most figures have a value at the expected rates,
// and a range over the low and high rates. A loss is fatal if writes stop until an operator acts or the worker is back.
// The plan is the list of advised fixes. An `@Inline` property has its fields directly in the enclosing JSON object.

/// `rehearse.availability/v1`: a year of failures and maintenance. Counts and minutes are per year.
package struct AvailabilityResult: CommandResult {
    package static let format = "rehearse.availability/v1"

    /// The fraction of the year in which the loss of one worker, or of one zone, would be fatal.
    package struct Exposures: Codable, Sendable {
        /// The exposure to the loss of a worker.
        package let worker: Exposure
        /// The exposure to the loss of a zone.
        package let zone: Exposure
    }

    package struct Exposure: Codable, Sendable {
        /// The fraction of the year at the expected rates; nil if the zones are unknown.
        package let value: Double?
        /// The low end of the range.
        package let low: Double?
        /// The high end of the range.
        package let high: Double?
        /// The verdict for this loss with today's roles.
        package let today: VerdictValue
    }

    package struct Outages: Codable, Sendable {
        /// The number of outages per year that last a second or more.
        package let perYear: RateRange
        /// The number of outages per year that last until an operator acts or a worker is back.
        package let lastingPerYear: RateRange
        /// The probability that a year has a lasting outage.
        package let yearsWithLasting: RateRange
    }

    package struct Objective: Codable, Sendable {
        /// The required availability, as a fraction.
        package let target: Double
        /// The error budget, in minutes per year.
        package let budgetMinutes: Double
        /// The probability of meeting the target in a year.
        package let year: RateRange
        /// The probability of meeting the target in a month.
        package let month: RateRange
        /// The mean downtime as a fraction of the budget.
        package let budgetUsed: Double
        /// The verdict that a gate on this target would give.
        @OmittedIfNil package private(set) var verdict: GateCondition.Outcome?
    }

    /// The smallest layout in which no assignment of roles makes a worker or zone fatal.
    package struct SafeLayout: Codable, Sendable {
        /// The number of workers or zones.
        package let places: Int
        /// The number of servers in each of them.
        package let serversEach: Int
    }

    /// The year after all fixes.
    package struct Improvement: Codable, Sendable {
        /// The fraction of the year in which the loss of some worker would be fatal.
        package let workerExposure: Double
        /// The fraction of the year in which the loss of some zone would be fatal; nil if the zones are unknown.
        package let zoneExposure: Double?
        /// The downtime in minutes per year.
        package let downtimeMinutes: Double
        /// The probability of meeting the objective in a year.
        package let sloYear: Double?
    }

    @Inline package private(set) var header: ResultHeader
    @Inline package private(set) var study: StudySummary
    /// The number of years that were simulated at the expected rates.
    package let years: Int
    package let exposure: Exposures
    /// The frequency of outages.
    package let outages: Outages
    /// The downtime in minutes per year.
    package let downtimeMinutes: RateRange
    /// The fraction of the year without downtime.
    package let availability: RateRange
    /// The downtime by cause.
    package let causes: [DowntimeByCause]
    /// The availability objective, if one was given.
    package let slo: Objective?
    /// The number of failures and maintenance events of each kind per year.
    package let rates: [YearlyRate]
    /// The repair and response times.
    package let settings: [YearSetting]
    /// Facts that the input does not show, and that could make the year worse.
    package let missing: [EvidenceGap]
    /// The smallest layout that is safe under all roles; nil if no layout is.
    package let safeLayout: SafeLayout?
    /// The steps of the plan.
    package let fixes: [ClusterOverview.Fix]
    package let withFixes: Improvement?
    @OmittedIfNil package private(set) var plan: PlanSummary?
    package let typicalYear: YearTimeline
    /// The result of `--fail-on`, if it was given.
    package let gate: GateResult?
    /// The folder of `--patch`.
    @OmittedIfNil package private(set) var patch: String?
    @Inline package private(set) var provenance: ResultProvenance
}

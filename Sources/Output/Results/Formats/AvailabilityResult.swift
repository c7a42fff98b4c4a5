// The JSON of `rehearse availability`. Failure rates are uncertain, so most figures have a value at the expected rates,
// and a range over the low and high rates. A loss is fatal if writes stop until an operator acts or the worker is back.
// The plan is the list of advised fixes. An `@Inline` property has its fields directly in the enclosing JSON object.

/// `rehearse.availability/v1`: a year of failures and maintenance. Counts and minutes are per year.
package struct AvailabilityResult: CommandResult {
    package static let format = "rehearse.availability/v1"

    /// The fraction of the year in which the loss of one worker, or of one zone, would be fatal.
    package struct Exposures: Codable, Sendable {
        /// The exposure to the loss of a worker.
        package var worker: Exposure
        /// The exposure to the loss of a zone.
        package var zone: Exposure

        package init(worker: Exposure, zone: Exposure) {
            self.worker = worker
            self.zone = zone
        }
    }

    package struct Exposure: Codable, Sendable {
        /// The fraction of the year at the expected rates; nil if the zones are unknown.
        package var value: Double?
        /// The low end of the range.
        package var low: Double?
        /// The high end of the range.
        package var high: Double?
        /// The verdict for this loss with today's roles.
        package var today: VerdictValue

        package init(value: Double? = nil, low: Double? = nil, high: Double? = nil, today: VerdictValue) {
            self.value = value
            self.low = low
            self.high = high
            self.today = today
        }
    }

    package struct Outages: Codable, Sendable {
        /// The number of outages per year that last a second or more.
        package var perYear: RateRange
        /// The number of outages per year that last until an operator acts or a worker is back.
        package var lastingPerYear: RateRange
        /// The probability that a year has a lasting outage.
        package var yearsWithLasting: RateRange

        package init(perYear: RateRange, lastingPerYear: RateRange, yearsWithLasting: RateRange) {
            self.perYear = perYear
            self.lastingPerYear = lastingPerYear
            self.yearsWithLasting = yearsWithLasting
        }
    }

    package struct Objective: Codable, Sendable {
        /// The required availability, as a fraction.
        package var target: Double
        /// The error budget, in minutes per year.
        package var budgetMinutes: Double
        /// The probability of meeting the target in a year.
        package var year: RateRange
        /// The probability of meeting the target in a month.
        package var month: RateRange
        /// The mean downtime as a fraction of the budget.
        package var budgetUsed: Double
        /// The verdict that a gate on this target would give.
        @OmittedIfNil package var verdict: OverviewResult.Condition.Outcome?

        package init(
            target: Double, budgetMinutes: Double, year: RateRange, month: RateRange, budgetUsed: Double,
            verdict: OverviewResult.Condition.Outcome? = nil
        ) {
            self.target = target
            self.budgetMinutes = budgetMinutes
            self.year = year
            self.month = month
            self.budgetUsed = budgetUsed
            self.verdict = verdict
        }
    }

    /// The smallest layout in which no assignment of roles makes a worker or zone fatal.
    package struct SafeLayout: Codable, Sendable {
        /// The number of workers or zones.
        package var places: Int
        /// The number of servers in each of them.
        package var serversEach: Int

        package init(places: Int, serversEach: Int) {
            self.places = places
            self.serversEach = serversEach
        }
    }

    /// The year after all fixes.
    package struct Improvement: Codable, Sendable {
        /// The fraction of the year in which the loss of some worker would be fatal.
        package var workerExposure: Double
        /// The fraction of the year in which the loss of some zone would be fatal; nil if the zones are unknown.
        package var zoneExposure: Double?
        /// The downtime in minutes per year.
        package var downtimeMinutes: Double
        /// The probability of meeting the objective in a year.
        package var sloYear: Double?

        package init(
            workerExposure: Double, zoneExposure: Double? = nil, downtimeMinutes: Double, sloYear: Double? = nil
        ) {
            self.workerExposure = workerExposure
            self.zoneExposure = zoneExposure
            self.downtimeMinutes = downtimeMinutes
            self.sloYear = sloYear
        }
    }

    @Inline package var header: ResultHeader
    @Inline package var study: StudySummary
    /// The number of years that were simulated at the expected rates.
    package var years: Int
    package var exposure: Exposures
    /// The frequency of outages.
    package var outages: Outages
    /// The downtime in minutes per year.
    package var downtimeMinutes: RateRange
    /// The fraction of the year without downtime.
    package var availability: RateRange
    /// The downtime by cause.
    package var causes: [DowntimeByCause]
    /// The availability objective, if one was given.
    package var slo: Objective?
    /// The number of failures and maintenance events of each kind per year.
    package var rates: [YearlyRate]
    /// The repair and response times.
    package var settings: [YearSetting]
    /// Facts that the input does not show, and that could make the year worse.
    package var missing: [EvidenceGap]
    /// The smallest layout that is safe under all roles; nil if no layout is.
    package var safeLayout: SafeLayout?
    /// The steps of the plan.
    package var fixes: [ClusterOverview.Fix]
    package var withFixes: Improvement?
    @OmittedIfNil package var plan: PlanSummary?
    package var typicalYear: YearTimeline
    /// The result of `--fail-on`, if it was given.
    package var gate: OverviewResult.Gate?
    /// The folder of `--patch`.
    @OmittedIfNil package var patch: String?
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, study: StudySummary, years: Int, exposure: Exposures, outages: Outages,
        downtimeMinutes: RateRange, availability: RateRange, causes: [DowntimeByCause], slo: Objective? = nil,
        rates: [YearlyRate], settings: [YearSetting], missing: [EvidenceGap], safeLayout: SafeLayout? = nil,
        fixes: [ClusterOverview.Fix], withFixes: Improvement? = nil, plan: PlanSummary? = nil,
        typicalYear: YearTimeline, gate: OverviewResult.Gate? = nil, patch: String? = nil, provenance: ResultProvenance
    ) {
        self.header = header
        self.study = study
        self.years = years
        self.exposure = exposure
        self.outages = outages
        self.downtimeMinutes = downtimeMinutes
        self.availability = availability
        self.causes = causes
        self.slo = slo
        self.rates = rates
        self.settings = settings
        self.missing = missing
        self.safeLayout = safeLayout
        self.fixes = fixes
        self.withFixes = withFixes
        self.plan = plan
        self.typicalYear = typicalYear
        self.gate = gate
        self.patch = patch
        self.provenance = provenance
    }
}

/// `rehearse.availability/v1`: a year of failures and maintenance. Counts and minutes are per year.
package struct AvailabilityResult: CommandResult {
    package static let format = "rehearse.availability/v1"

    /// The fraction of the year in which the loss of one worker, or of one zone, would be fatal.
    package struct Exposures: Codable, Sendable {
        package var worker: Exposure
        package var zone: Exposure

        package init(worker: Exposure, zone: Exposure) {
            self.worker = worker
            self.zone = zone
        }
    }

    package struct Exposure: Codable, Sendable {
        /// Nil if the zones are unknown.
        package var value: Double?
        package var low: Double?
        package var high: Double?
        /// The verdict for this loss with today's roles.
        package var today: VerdictValue

        package init(value: Double?, low: Double?, high: Double?, today: VerdictValue) {
            self.value = value
            self.low = low
            self.high = high
            self.today = today
        }
    }

    package struct Outages: Codable, Sendable {
        /// Downtime of a second or more.
        package var perYear: RateRange
        /// Outages that last until an operator acts or a worker is back.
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
        package var target: Double
        package var budgetMinutes: Double
        /// The probability of meeting the target in a year, and in a month.
        package var year: RateRange
        package var month: RateRange
        /// The mean downtime as a fraction of the budget.
        package var budgetUsed: Double

        package init(target: Double, budgetMinutes: Double, year: RateRange, month: RateRange, budgetUsed: Double) {
            self.target = target
            self.budgetMinutes = budgetMinutes
            self.year = year
            self.month = month
            self.budgetUsed = budgetUsed
        }
    }

    /// The smallest layout in which no assignment of roles makes a worker or zone fatal.
    package struct SafeLayout: Codable, Sendable {
        /// Workers or zones.
        package var places: Int
        package var serversEach: Int

        package init(places: Int, serversEach: Int) {
            self.places = places
            self.serversEach = serversEach
        }
    }

    /// The year after all fixes.
    package struct Improvement: Codable, Sendable {
        package var workerExposure: Double
        package var zoneExposure: Double?
        package var downtimeMinutes: Double
        /// The probability of meeting the objective in a year.
        package var sloYear: Double?

        package init(workerExposure: Double, zoneExposure: Double?, downtimeMinutes: Double, sloYear: Double?) {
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
    package var outages: Outages
    package var downtimeMinutes: RateRange
    package var availability: RateRange
    package var causes: [DowntimeByCause]
    package var slo: Objective?
    package var rates: [YearlyRate]
    package var settings: [YearSetting]
    /// Facts that the input does not show, and that could make the year worse.
    package var missing: [EvidenceGap]
    package var safeLayout: SafeLayout?
    package var fixes: [ClusterOverview.Fix]
    package var withFixes: Improvement?
    @OmittedIfNil package var plan: PlanSummary?
    package var typicalYear: YearTimeline
    package var gate: OverviewResult.Gate?
    /// The folder of `--patch`.
    @OmittedIfNil package var patch: String?
    @Inline package var provenance: ResultProvenance

    package init(
        header: ResultHeader, study: StudySummary, years: Int, exposure: Exposures, outages: Outages,
        downtimeMinutes: RateRange, availability: RateRange, causes: [DowntimeByCause], slo: Objective?,
        rates: [YearlyRate], settings: [YearSetting], missing: [EvidenceGap], safeLayout: SafeLayout?,
        fixes: [ClusterOverview.Fix], withFixes: Improvement?, typicalYear: YearTimeline, gate: OverviewResult.Gate?,
        provenance: ResultProvenance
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
        self.typicalYear = typicalYear
        self.gate = gate
        self.provenance = provenance
    }
}

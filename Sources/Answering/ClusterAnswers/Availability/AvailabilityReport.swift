import Assessment
import Availability
import Documents
import Indirection
import ModelFile
import Requests
import Statistics
import Survival
import SystemModel

/// Builds the result of `availability`.
///
/// The study has forecasts at the expected, low and high event rates. Figures use the expected rates, and their ranges
/// show the effect of the others. Forecast times are in seconds.
struct AvailabilityReport {
    @Indirect private(set) var study: AvailabilityStudy
    @Indirect private(set) var loaded: LoadedModel
    let options: StudyOptions
    let arguments: [String]
    /// The required availability, as a fraction.
    let target: Double?
    /// The conditions of `--fail-on`.
    let gate: Gate
    let requirements: [RequirementResult]
    @Indirect var plan: PlanReport?
    /// The forecast after the plan's steps.
    var withFixes: YearForecast?

    private var state: ClusterState { study.state }
    private var text: AvailabilityText { AvailabilityText(study: study) }
    /// The error budget: the downtime in a year that the target allows.
    private var budgetSeconds: Double? { target.map { (1 - $0) * YearForecast.secondsPerYear } }

    /// False if the search for a plan was interrupted.
    var isComplete = true

    func result(patchFolder: String? = nil) -> AvailabilityResult {
        // The number of runs is part of the command only if the user gave one, because the default varies by event.
        let runs = options.hasRequestedRuns ? ["--runs", "\(options.runCount)"] : []
        let envelope = ResultEnvelope(
            "availability", arguments: options.input.arguments + arguments + runs + ["--seed", "\(options.seed)"],
            loaded: loaded, scenario: nil, settings: options.input.overrides)
        let evidence = MissingEvidenceText(state: state, rolesCommand: envelope.header.roles?.command)
        let replay = RunReplay(options.input, seed: options.seed)
        let conditions = GateReport(state: state, cluster: loaded.model.name, evidence: evidence, replay: replay)
            .conditions(requirements, targets: gate.availabilityTargets, year: study)
        let summary = options.summary(
            loaded, answer: text.headline, notes: text.notes(evidence), runs: study.runs, isComplete: isComplete)
        return AvailabilityResult(
            header: envelope.header, study: summary, years: study.expected.years,
            exposure: .init(
                worker: exposure(.loseWorker, \.workerExposure), zone: exposure(.loseZone, \.zoneExposure)),
            outages: .init(
                perYear: range(\.outages), lastingPerYear: range(\.lastingOutages),
                yearsWithLasting: range(\.yearsWithLastingOutage)),
            downtimeMinutes: study.range(decimals: 4) { $0.downtime.inMinutes }, availability: study.availabilityRange,
            causes: causes, slo: objective(evidence), rates: rates, settings: text.settings,
            missing: evidence.joined(study.missingEvidence),
            safeLayout: state.layoutSafeUnderAllRoles.map { .init(places: $0.domains, serversEach: $0.serversEach) },
            fixes: plan?.fixes ?? [], withFixes: improvement, plan: plan?.summary, typicalYear: timeline,
            gate: gate.isEmpty ? nil : .init(conditions),
            patch: patchFolder, provenance: envelope.provenance)
    }

    private func range(_ figure: (YearForecast) -> Double) -> RateRange {
        study.range(decimals: 5) { Estimate(exactly: figure($0)) }
    }

    /// The fraction of the year in which this loss would be fatal, with today's verdict on it.
    private func exposure(_ loss: FaultKind, _ figure: (YearForecast) -> Estimate?) -> AvailabilityResult.Exposure {
        let fractionOfYear = figure(study.expected).map { atExpectedRates in
            study.range(decimals: 6) { forecast in figure(forecast) ?? atExpectedRates }
        }
        return .init(
            value: fractionOfYear?.value, low: fractionOfYear?.low, high: fractionOfYear?.high,
            today: VerdictValue(state.verdict(of: loss)))
    }

    /// The downtime of each of today's causes, followed by the causes that occur only after the fixes.
    private var causes: [DowntimeByCause] {
        let todaysCauses = study.expected.causes
        let newCauses = (withFixes?.causes ?? []).map(\.cause).filter { cause in
            !todaysCauses.contains { $0.cause == cause }
        }
        return (todaysCauses.map(\.cause) + newCauses).map { cause in
            let current = todaysCauses.first { $0.cause == cause }
            let downtimeSeconds: Double = current?.downtime ?? 0
            let fixedDowntime = withFixes.map { forecast in forecast.causes.first { $0.cause == cause }?.downtime ?? 0 }
            return DowntimeByCause(
                cause: cause.id, lasting: cause.isLasting, words: cause.name(in: study.state.model),
                perYear: (current?.count ?? 0).rounded(decimals: 5),
                minutes: (downtimeSeconds / 60).rounded(decimals: 5),
                minutesWithFixes: fixedDowntime.map { ($0 / 60).rounded(decimals: 5) },
                budgetUsed: budgetSeconds.map { budget in (downtimeSeconds / budget).rounded(decimals: 5) })
        }
    }

    /// The forecast compared with the availability target (SLO); nil without a target.
    private func objective(_ evidence: MissingEvidenceText) -> AvailabilityResult.Objective? {
        guard let target, let budgetSeconds else { return nil }
        return .init(
            target: target.rounded(decimals: 9), budgetMinutes: (budgetSeconds / 60).rounded(decimals: 4),
            year: range { $0.probability(ofMeeting: target).year },
            month: range { $0.probability(ofMeeting: target).month },
            budgetUsed: (study.expected.downtime.value / budgetSeconds).rounded(decimals: 5),
            verdict: AvailabilityGate(state: state, study: study, cluster: loaded.model.name, evidence: evidence)
                .condition(target).verdict)
    }

    private var rates: [YearlyRate] {
        let applicable = EventRate.Cause.allCases.filter { cause in
            switch cause {
            case .nfsFailure: state.model.hasSingleNFSServer
            case .slowCommand: !state.model.commandsNearNodeTimeout.isEmpty
            default: true
            }
        }
        return applicable.map { cause in
            let rate = state.model.rate(of: cause)
            let perYear = RateRange(
                value: rate.value.rounded(decimals: 6), low: rate.low.rounded(decimals: 6),
                high: rate.high.rounded(decimals: 6))
            return YearlyRate(
                id: cause.rawValue, perYear: perYear, per: cause.unit, count: study.units[cause] ?? 0,
                basis: rate.basis.rawValue, source: rate.source)
        }
    }

    private var improvement: AvailabilityResult.Improvement? {
        guard let withFixes else { return nil }
        let summary = YearSummary(withFixes)
        return .init(
            workerExposure: summary.workerExposure, zoneExposure: summary.zoneExposure,
            downtimeMinutes: summary.downtimeMinutes,
            sloYear: target.map { withFixes.probability(ofMeeting: $0).year.rounded(decimals: 5) })
    }

    private var timeline: YearTimeline {
        func day(_ seconds: Double) -> Double { (seconds / 86_400).rounded(decimals: 3) }
        let year = study.typicalYear
        return YearTimeline(
            events: year.events.map { .init(day: day($0.time), cause: $0.cause.rawValue) },
            outages: year.outages.map { outage in
                .init(
                    day: day(outage.time), seconds: outage.length.rounded(decimals: 1), lasting: outage.cause.isLasting,
                    words: outage.cause.name(in: study.state.model))
            }, exposed: year.exposed.map { Bounds(low: day($0.lowerBound), high: day($0.upperBound)) })
    }
}

extension YearSummary {
    init(_ forecast: YearForecast, of model: SystemModel? = nil) {
        self.init(
            workerExposure: forecast.workerExposure.value.rounded(decimals: 6),
            zoneExposure: forecast.zoneExposure?.value.rounded(decimals: 6),
            downtimeMinutes: forecast.downtime.inMinutes.value.rounded(decimals: 4), years: forecast.years,
            estimate: model.flatMap { forecast.mainEstimate(in: $0) })
    }
}

extension Estimate {
    /// Converts an estimate in seconds to minutes.
    fileprivate var inMinutes: Estimate {
        Estimate(value: value / 60, interval: Interval(low: interval.low / 60, high: interval.high / 60))
    }
}

extension DowntimeCause {
    fileprivate var id: String {
        switch self {
        case .brief(let event), .lasting(let event): event.rawValue
        case .secondFault: "secondFault"
        case .failback: "failback"
        }
    }
}

import Results
import Wording

/// The probability of a rare event (`rehearse.rare/v1`) as a report.
///
/// The estimate uses importance sampling: runs have delays that are biased towards the event, and are weighted by
/// their likelihood ratios. A hit is a run in which the event happens.
struct RarePage {
    let result: RareResult

    var report: Report {
        let event = result.event
        let subject = "\(result.model), \(result.scenario)"
        var report = Report(
            title: "\(subject): \(event)", question: "How likely is this event: \(event)?",
            answer: ["\(event): \(probabilityText)"]
        )
        let settings = result.set
        let changes = settings.isEmpty ? "" : ", with \(settings.joined(separator: ", "))"
        report.caption = "\(subject)\(changes): \(sampleNote)"
        Envelope(
            result.header, result.provenance, seed: result.seed, replications: result.replications, settings: settings
        ).fill(&report)
        let rows = result.causes.map { [$0.delay, $0.unusually.rawValue, number($0.draws, 2)] }
        report.sections = [
            Report.Section(
                "Unusual delays in runs with the event",
                [.table(["delay", "", "in an event"], rows, left: [0, 1])])
        ].filter { !$0.isEmpty }
        report.closing = [.line(likelihoodRatioNote), .line(missedEventsNote)]
        report.dashboards = [dashboard]
        return report
    }

    private var dashboard: Dashboard {
        let hitsTile = Tile(
            Digits.grouped(hits), "of \(Phrase.count(result.replications, "biased run")) have the event")
        guard hits > 0, let value = result.probability?.value, value > 0 else {
            return Dashboard(
                tone: .unknown, verdict: "No run had the event \(result.event)", explanation: [missedEventsNote],
                tiles: [hitsTile])
        }
        let tone: Tone = result.trusted ? .neutral : .unknown
        let upperBound = intervalHigh.map(RarePage.formatted) ?? "unknown"
        return Dashboard(
            tone: tone, verdict: "The event \(result.event) has a probability of about \(RarePage.formatted(value))",
            explanation: result.trusted ? [] : ["Too few runs have the event for a reliable estimate."],
            tiles: [
                Tile("1 in \(Phrase.estimate((1 / value).rounded()))", "runs has the event", tone),
                Tile(upperBound, "upper end of the 95 % interval", tone), hitsTile,
            ])
    }

    private var hits: Int { result.hits }

    /// The lower end of the probability's 95 % interval.
    private var intervalLow: Double { result.interval.first??.value ?? 0 }
    /// The upper end of that interval; nil if it is unknown.
    private var intervalHigh: Double? { result.interval.last??.value }

    private var probabilityText: String {
        guard hits > 0, let value = result.probability?.value, value > 0 else {
            return "never happened, not even with extreme delays."
        }
        let interval =
            intervalHigh.map { "\(RarePage.formatted(intervalLow)) to \(RarePage.formatted($0))" } ?? "unknown"
        let runsPerEvent = (1 / value).rounded()
        return "a probability of \(RarePage.formatted(value)) (95 %: \(interval))"
            + (runsPerEvent > 1 ? ", once in \(Phrase.estimate(runsPerEvent)) runs." : ".")
    }

    private var sampleNote: String {
        let isUnreliable = !result.trusted && hits > 0
        return "\(Phrase.count(result.replications, "run")) with biased delays, "
            + "\(Digits.grouped(hits)) of them with the event (effective sample size "
            + "\(Amounts.grouped(result.effectiveHits ?? 0))); "
            + "\(Digits.grouped(result.searched)) in total, seed \(result.seed)."
            + (isUnreliable
                ? " Too few events for a reliable interval: try --max-runs or --round." : "")
    }

    private var likelihoodRatioNote: String {
        let interval = result.likelihoodRatioInterval.map { " (95 %: \(number($0.low, 3)) to \(number($0.high, 3)))" }
        return "Likelihood ratios are \(number(result.meanLikelihoodRatio, 3)) on average\(interval ?? ""); "
            + "the expected mean is 1."
    }

    private var missedEventsNote: String {
        "Events that need no unusual delay may have been missed. Their probability is at most "
            + "\(RarePage.formatted(result.unseenAtMost?.value ?? 1)) (95 %)."
    }

    private func number(_ value: Double?, _ decimals: Int) -> String {
        value.map { Digits.fixed($0, decimals) } ?? "unknown"
    }

    /// Two significant digits, in scientific notation if the value is small.
    private static func formatted(_ value: Double) -> String {
        guard value > 0, value < 0.001 else { return Phrase.percent(value) }
        var mantissa = value
        var exponent = 0
        // Stop just below 1, so that the mantissa is never rounded up to "10.0".
        while mantissa < 0.995 {
            mantissa = mantissa * 10
            exponent = exponent - 1
        }
        return "\(Digits.fixed(mantissa, 1))e\(exponent)"
    }
}

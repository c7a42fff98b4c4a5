package import Documents
import Indirection
import Wording

/// Builds the report of `availability` (`rehearse.availability/v1`), which simulates years of random failures.
///
/// An exposure is the fraction of the year in which losing one worker, or one zone, would be fatal.
struct AvailabilityPage {
    @Indirect private(set) var result: AvailabilityResult

    var screen: [Report.Section] {
        let sections: [Report.Section] = [
            causes(withFixes: false), plan(withCommands: false), rates(withSources: false), settings, gate,
        ]
        return frame.text(around: sections.filter { !$0.isEmpty })
    }

    /// The beginning of the screen, which does not depend on the plan.
    var screenBeforePlan: [Report.Section] {
        var beginning: Report = frame
        beginning.closing = []
        return beginning.text(around: [causes(withFixes: false)])
    }

    var report: Report {
        var report: Report = frame
        report.sections = [
            causes(withFixes: result.withFixes != nil),
            Report.Section("A typical year", [AvailabilityCharts(result: result).timeline]), plan(withCommands: true),
            rates(withSources: true), settings, gate,
        ].filter { !$0.isEmpty }
        return report.headed(by: AvailabilityDashboard(result: result).dashboard)
            .interrupted(if: !result.study.complete)
    }

    private var frame: Report {
        let frame = StudyFrame(result.header, result.study, nil, result.provenance)
        var report = frame.report(
            "availability", question: "For how much of a year is one failure fatal, and how much downtime follows?",
            subject: "A year of", details: details)
        let changes = result.study.set.isEmpty ? "" : ", with \(result.study.set.joined(separator: ", "))"
        report.caption =
            "\(Phrase.count(result.years, "simulated year")) of \(result.study.model)\(changes), seed "
            + "\(result.study.seed). Ranges in brackets are for the low and high rates below."
        report.answer[0] = AvailabilityDashboard(result: result).statement
        report.opening = [Report.Section("", [.answer(report.answer[0])] + details.map { .paragraph($0) })]
        report.closing = [.paragraph(report.caption ?? "")] + result.study.notes.map { .paragraph($0) }
        // The notice already has the command that reads the roles.
        for gap in result.missing where gap.command != result.header.roles?.command {
            report.notice.append(.paragraph("Unknown: \(gap.text)."))
            if let command = gap.command { report.notice.append(.code([command])) }
        }
        return report
    }

    /// Formats "value (low to high)". The range is omitted if its ends are formatted the same.
    private func ranged(_ range: RateRange, _ phrase: (Double) -> String) -> String {
        let low = phrase(range.low)
        let high = phrase(range.high)
        return phrase(range.value) + (low == high ? "" : " (\(low) to \(high))")
    }

    private var details: [String] {
        let outages = result.outages
        let availability = YearFormat.availability(result.availability.value)
        let lowAvailability = YearFormat.availability(result.availability.low)
        let highAvailability = YearFormat.availability(result.availability.high)
        var sentences = [
            "Outages per year: \(ranged(outages.perYear, YearFormat.count)). Of these, "
                + "\(ranged(outages.lastingPerYear, YearFormat.count)) don't end by themselves; "
                + "\(ranged(outages.yearsWithLasting, YearFormat.percent)) of years have such an outage.",
            "Write downtime per year: \(ranged(result.downtimeMinutes, YearFormat.time)). "
                + "Availability: \(availability) (\(lowAvailability) to \(highAvailability)).",
        ]
        if let slo = result.slo {
            sentences.append(
                "The SLO of \(YearFormat.target(slo.target)) allows "
                    + "\(YearFormat.time(minutes: slo.budgetMinutes)) a year. It is met in "
                    + "\(ranged(slo.year, YearFormat.percent)) of years and in "
                    + "\(ranged(slo.month, YearFormat.percent)) of months. The mean year uses "
                    + "\(Phrase.use(slo.budgetUsed)) of the error budget.")
        }
        return sentences
    }

    private func causes(withFixes: Bool) -> Report.Section {
        Report.Section("Write downtime in a year, by cause", [causeTable(hasFixes: withFixes)])
    }

    private func causeTable(hasFixes: Bool) -> Report.Block {
        guard result.downtimeMinutes.value > 0 else { return .paragraph("No simulated year had any write downtime.") }
        let hasBudget = result.slo != nil
        let rows = result.causes.filter { hasFixes || $0.perYear > 0 || $0.minutes > 0 }.map { cause in
            let timePerOutage = cause.perYear > 0 ? YearFormat.time(minutes: cause.minutes / cause.perYear) : "-"
            var cells = [
                cause.words, YearFormat.count(cause.perYear), timePerOutage, YearFormat.time(minutes: cause.minutes),
            ]
            if hasBudget { cells.append(Phrase.use(cause.budgetUsed ?? 0)) }
            if hasFixes { cells.append(YearFormat.time(minutes: cause.minutesWithFixes ?? 0)) }
            return cells
        }
        var header = ["cause", "per year", "each", "total"]
        if hasBudget { header.append("of budget") }
        if hasFixes { header.append("with fixes") }
        return .table(header, rows)
    }

    private func plan(withCommands: Bool) -> Report.Section {
        guard result.study.complete || !result.fixes.isEmpty else {
            return Report.Section("Plan", [.paragraph("Interrupted before the plan was finished.")])
        }
        var blocks = result.fixes.flatMap { fix in
            [Report.Block.paragraph("[\(fix.id)] \(fix.sentences)")] + (withCommands ? [.code(fix.apply)] : [])
        }
        if let after = result.withFixes {
            let zone = after.zoneExposure.map { " and a zone for \(YearFormat.percent($0))" } ?? ""
            let slo = after.sloYear.map { " The SLO is met in \(YearFormat.percent($0)) of years." } ?? ""
            blocks.append(
                .paragraph(
                    "After this plan, losing a \(workerNoun) is fatal for \(YearFormat.percent(after.workerExposure)) "
                        + "of the year\(zone), and the downtime is \(YearFormat.time(minutes: after.downtimeMinutes))."
                        + "\(largestCauseAfterPlan)\(slo) \(OverviewAnswer.whereFilesAre(result.patch))"))
        }
        blocks += ((result.plan?.remarks ?? []) + [safeLayout].compactMap(\.self)).map(Report.Block.paragraph)
        return Report.Section("Plan", blocks)
    }

    /// A sentence, with a leading space, on the largest cause of downtime after the plan; empty if it is below a
    /// second.
    private var largestCauseAfterPlan: String {
        let largest = result.causes.max { ($0.minutesWithFixes ?? 0) < ($1.minutesWithFixes ?? 0) }
        guard let largest, let minutes = largest.minutesWithFixes, minutes * 60 >= 1 else { return "" }
        return " Its largest cause is \"\(largest.words)\", with \(YearFormat.time(minutes: minutes))."
    }

    private var workerNoun: String { result.header.workerNoun }

    /// Describes a safe layout; nil unless losing a worker or a zone is fatal for at least 1 % of the year.
    private var safeLayout: String? {
        let exposures = [
            (noun: workerNoun, fraction: result.exposure.worker.value),
            (noun: "zone", fraction: result.exposure.zone.value),
        ]
        let exposedDomainNouns = exposures.filter { ($0.fraction ?? 0) >= 0.01 }.map(\.noun)
        guard !exposedDomainNouns.isEmpty else { return nil }
        guard let layout = result.safeLayout else {
            return "No layout is safe for all role assignments: that needs at least 3 masters, each with a replica."
        }
        let domainText = Phrase.list(exposedDomainNouns.map { Phrase.count(layout.places, $0) })
        let limit =
            layout.serversEach == 1
            ? "one server in each" : "at most \(layout.serversEach) servers in each, all of different shards"
        return "A layout that is safe for all role assignments needs \(domainText), with \(limit)."
    }

    private func rates(withSources: Bool) -> Report.Section {
        let rows = result.rates.map { rate in
            [rate.id, ranged(rate.perYear, YearFormat.count), rate.per, rate.basis] + (withSources ? [rate.source] : [])
        }
        let header = ["environment.rates", "a year", "per", "basis"] + (withSources ? ["source"] : [])
        return Report.Section("Rates", [.table(header, rows, left: [0, 1, 2, 3, 4])], isPlain: true)
    }

    private var settings: Report.Section {
        let rows = result.settings.map { [$0.id, $0.value, $0.source] }
        return Report.Section(
            "Repair and response times",
            [.table(["environment.operations", "value", "source"], rows, left: [0, 1, 2])],
            isPlain: true)
    }

    private var gate: Report.Section {
        let conditions = result.gate?.conditions ?? []
        return Report.Section(
            "Gate",
            conditions.map { .paragraph("\($0.verdict.rawValue)  \($0.id): \($0.found). Allowed: \($0.allowed).") })
    }
}

extension AvailabilityResult: Reportable {
    package var document: Document {
        let page = AvailabilityPage(result: self)
        return Document(screen: page.screen, report: page.report)
    }

    package var screenBeforePlan: [Report.Section] { AvailabilityPage(result: self).screenBeforePlan }
}

package import Documents
import Indirection
import Wording

/// The top of the page of `availability`: the yearly downtime against the SLO and by cause, before and after the
/// plan of fixes.
struct AvailabilityDashboard {
    @Indirect private(set) var result: AvailabilityResult

    private static let maxCauses = 6

    /// Today's expected downtime, in minutes a year.
    private var minutes: Double { result.downtimeMinutes.value }

    var dashboard: Dashboard {
        let plan = Report.Section("Steps of the plan", [.drawing(PlanCards.steps(result.fixes))])
        return Dashboard(statement: statement, tone: tone, tiles: tiles, cards: [downtimeCard, causes, plan])
            .gated(by: result.gate?.conditions)
    }

    /// The answer with which every format opens.
    var statement: String { "\(verdict). \(result.study.answer)" }

    private var tone: Tone {
        guard let errorBudget = result.slo?.budgetMinutes else { return .neutral }
        if let verdict = result.slo?.verdict { return Tone(verdict.status) }
        // An older result has no `slo.verdict`. Its figures alone never make the page green, since they leave out
        // lost keys.
        let gateTone = result.gate?.conditions.filter { $0.id == "availability" }.map { Tone($0.verdict.status) }.max()
        // If the zones are unknown, the downtime from their failures is only a worst case.
        let uncertainCauses = result.causes.filter { $0.cause == "zoneFailure" && result.exposure.zone.value == nil }
        let certainMinutes = minutes - uncertainCauses.map(\.minutes).reduce(0, +)
        if certainMinutes > errorBudget { return gateTone == .unknown ? .unknown : .down }
        if result.downtimeMinutes.high > errorBudget || !result.missing.isEmpty { return .unknown }
        return gateTone ?? .neutral
    }

    private var verdict: String {
        let downtime = "\(YearFormat.time(minutes: minutes)) of write downtime a year"
        guard let slo = result.slo else { return "Expect about \(downtime)" }
        let objective = "the SLO of \(YearFormat.target(slo.target))"
        if tone == .unknown { return "With about \(downtime), \(objective) is undecided" }
        let comparison = minutes > slo.budgetMinutes ? "misses" : "is within"
        return "About \(downtime) \(comparison) \(objective)"
    }

    private var toneAfterPlan: Tone {
        guard let downtime = result.withFixes?.downtimeMinutes, let budget = result.slo?.budgetMinutes else {
            return .neutral
        }
        return downtime > budget ? .down : .neutral
    }

    private var tiles: [Tile] {
        var tiles = [Tile(YearFormat.availability(result.availability.value), "availability today", tone)]
        if let slo = result.slo {
            let meaning = "of the error budget of \(YearFormat.time(minutes: slo.budgetMinutes)) is used"
            tiles.append(Tile(Phrase.use(slo.budgetUsed), meaning, tone))
        }
        if let exposure = result.exposure.worker.value {
            let meaning = "of the year, losing one \(result.header.workerNoun) is fatal"
            let warningFraction = 0.01
            tiles.append(Tile(YearFormat.percent(exposure), meaning, exposure >= warningFraction ? .warn : .neutral))
        }
        if let after = result.withFixes {
            let availability = YearFormat.availability(1 - after.downtimeMinutes / YearSummary.minutesPerYear)
            tiles.append(Tile(availability, "availability after the plan", toneAfterPlan))
        }
        return tiles
    }

    private var downtimeCard: Report.Section {
        var rows = [BarChart.Row("Today", minutes: minutes, tone: tone)]
        if let after = result.withFixes {
            rows.append(BarChart.Row("After the plan", minutes: after.downtimeMinutes, tone: toneAfterPlan))
        }
        var note = "No SLO was given. To compare with one, add --slo 99.95%."
        var sloSentence = ""
        if let slo = result.slo {
            for index in rows.indices { rows[index].marks.append(.rule(slo.budgetMinutes)) }
            note = "The vertical mark is the error budget of \(YearFormat.time(minutes: slo.budgetMinutes))."
            let after = result.withFixes?.sloYear.map { ", and in \(YearFormat.percent($0)) after the plan" } ?? ""
            sloSentence = "The SLO is met in \(YearFormat.percent(slo.year.value)) of years today\(after). "
        }
        let rangeSentence =
            "Today's downtime is \(YearFormat.time(minutes: result.downtimeMinutes.low)) at low failure rates, and "
            + "\(YearFormat.time(minutes: result.downtimeMinutes.high)) at high ones."
        let chart = BarChart(rows: rows, note: note)
        return Report.Section(
            "Downtime in a year", width: .half, [.bars(chart), .paragraph(sloSentence + rangeSentence)])
    }

    private var causes: Report.Section {
        func peakMinutes(_ cause: DowntimeByCause) -> Double { max(cause.minutes, cause.minutesWithFixes ?? 0) }
        let causes = result.causes.filter { peakMinutes($0) > 0 }.sorted { peakMinutes($0) > peakMinutes($1) }
        let rows = causes.prefix(Self.maxCauses).map { cause in
            var row = BarChart.Row(
                cause.words.capitalizedFirst, minutes: cause.minutes, tone: cause.lasting ? .down : .neutral)
            if result.withFixes != nil {
                row.value += " → \(YearFormat.time(minutes: cause.minutesWithFixes ?? 0))"
                row.marks.append(.dot(cause.minutesWithFixes ?? 0, .unknown))
            }
            return row
        }
        let note =
            "Red downtime lasts until an operator acts or a \(result.header.workerNoun) is back."
            + (result.withFixes == nil ? "" : " The dot and the second figure are the downtime after the plan.")
        return Report.Section("Largest causes", width: .half, [.bars(BarChart(rows: rows, note: note))])
    }
}

extension BarChart.Row {
    /// The downtime in a year.
    package init(_ label: String, minutes: Double, tone: Tone) {
        self.init(label: label, value: YearFormat.time(minutes: minutes), tone: tone, marks: [.bar(minutes)])
    }
}

extension ResultHeader {
    var workerNoun: String { platform == .processes ? "host" : "worker" }
}

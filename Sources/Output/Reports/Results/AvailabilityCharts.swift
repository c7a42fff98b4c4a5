import Answers
import Wording

/// The charts of a year: downtime by cause, and one year as a timeline.
struct AvailabilityCharts {
    let result: AvailabilityResult

    /// A bar for each cause and one for the total, against the error budget if there is an objective.
    func causes(table: Report.Table) -> Report.Block {
        guard result.downtimeMinutes.value > 0 else { return .paragraph("No simulated year had any write downtime.") }
        let causes = Array(result.causes.filter { $0.minutes > 0 }.reversed())
        func box(row: Int, _ minutes: Double) -> Chart.Box {
            Chart.Box(x: 0...minutes, y: (Double(row + 1) - 0.3)...(Double(row + 1) + 0.3))
        }
        func boxes(lasting: Bool) -> [Chart.Box] {
            causes.enumerated().filter { $1.lasting == lasting }.map { box(row: $0, $1.minutes) }
        }
        let total = result.downtimeMinutes.value
        var marks: [Chart.Mark] = [
            .boxes(boxes(lasting: true), .alert, faint: false, name: "until an operator acts or a worker is back"),
            .boxes(boxes(lasting: false), .first, faint: false, name: "writes resume automatically"),
            .boxes([box(row: causes.count, total)], .muted, faint: false, name: nil),
        ]
        marks += (causes.map(\.minutes) + [total]).enumerated().map { row, minutes in
            .text(
                YearFormat.time(minutes: minutes), at: Chart.Point(minutes + 0.015 * total, Double(row + 1)), .left,
                .text)
        }
        let budget = result.slo?.budgetMinutes
        if let budget { marks.append(.verticalRule(budget, "budget", .text)) }
        let axis = Chart.Axis("write downtime, minutes per year", low: 0, high: 1.35 * max(total, budget ?? 0))
        let comparison = budget.map { " The dashed line is the error budget of \(YearFormat.time(minutes: $0))." } ?? ""
        return .figure(
            Report.Picture(
                title: "Write downtime in a year, by cause",
                description:
                    "The mean at the expected rates: \(YearFormat.time(minutes: total)) in total.\(comparison)",
                chart: .rows(causes.map(\.words) + ["all causes"], x: axis, marks: marks), numbers: table,
                standIn: [.table(table)]))
    }

    var timeline: Report.Block {
        let year = result.typicalYear
        func points(_ days: [Double], row: Double) -> [Chart.Point] { days.map { Chart.Point($0, row) } }
        func days(_ causes: String...) -> [Double] { year.events.filter { causes.contains($0.cause) }.map(\.day) }
        let exposed = year.exposed.compactMap { period -> Chart.Box? in
            guard let start = period.low, let end = period.high else { return nil }
            // An hour would be too thin to see.
            return Chart.Box(x: start...max(end, start + 0.5), y: 1.7...2.3)
        }
        let marks: [Chart.Mark] = [
            .points(points(days("workerUpgrade", "spotInterruption"), row: 5), .first, name: nil),
            .points(points(days("rollingRestart"), row: 4), .first, name: nil),
            .points(points(days("workerFailure", "zoneFailure", "serverCrash"), row: 3), .second, name: nil),
            .boxes(exposed, .alert, faint: true, name: nil),
            .points(points(year.outages.filter { !$0.lasting }.map(\.day), row: 1), .muted, name: "brief downtime"),
            .points(points(year.outages.filter(\.lasting).map(\.day), row: 1), .alert, name: "lasting outage"),
        ]
        let rows = ["downtime", "one loss is fatal", "failures", "rolling restarts", "upgrades"]
        let longest = year.outages.sorted { ($0.seconds, $1.day) > ($1.seconds, $0.day) }.prefix(10).sorted {
            $0.day < $1.day
        }
        let numbers = Report.Table(
            header: ["longest outages", "day", "downtime"],
            rows: longest.map { [$0.words, Digits.fixed($0.day, 0), YearFormat.time(minutes: $0.seconds / 60)] })
        return .figure(
            Report.Picture(
                title: "A typical year",
                description:
                    "The simulated year whose downtime is closest to the mean. The band shows when the loss of one "
                    + "\(result.header.platform == .processes ? "host" : "worker") would have been fatal.",
                chart: .rows(rows, x: Chart.Axis("day", low: 0, high: 366), marks: marks),
                numbers: longest.isEmpty ? nil : numbers))
    }
}

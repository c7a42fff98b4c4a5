import Documents
import Indirection
import Wording

/// One simulated year as a timeline.
struct AvailabilityCharts {
    @Indirect private(set) var result: AvailabilityResult

    var timeline: Report.Block {
        let year = result.typicalYear
        func points(_ days: [Double], row: Double) -> [Chart.Point] { days.map { Chart.Point($0, row) } }
        func days(_ causes: String...) -> [Double] { year.events.filter { causes.contains($0.cause) }.map(\.day) }
        let exposed = year.exposed.compactMap { period -> Chart.Box? in
            guard let start = period.low, let end = period.high else { return nil }
            // Each period is drawn at least half a day wide, so that it is visible. The band is in row 2.
            return Chart.Box(x: start...max(end, start + 0.5), y: 1.7...2.3)
        }
        // Rows are numbered from the bottom, starting at 1.
        let rows = ["downtime", "one loss is fatal", "failures", "rolling restarts", "upgrades"]
        let marks: [Chart.Mark] = [
            .points(points(days("workerUpgrade", "spotInterruption"), row: 5), .first, name: nil),
            .points(points(days("rollingRestart"), row: 4), .first, name: nil),
            .points(
                points(days("workerFailure", "zoneFailure", "serverCrash", "nfsFailure", "slowCommand"), row: 3),
                .second, name: nil),
            .boxes(exposed, .alert, faint: true, name: nil),
            .points(points(year.outages.filter { !$0.lasting }.map(\.day), row: 1), .muted, name: "brief downtime"),
            .points(points(year.outages.filter(\.lasting).map(\.day), row: 1), .alert, name: "lasting outage"),
        ]
        let longestFirst = year.outages.sorted { one, other in
            one.seconds == other.seconds ? one.day < other.day : one.seconds > other.seconds
        }
        let longest = longestFirst.prefix(10).sorted { $0.day < $1.day }
        let numbers = Report.Table(
            header: ["longest outages", "day", "downtime"],
            rows: longest.map { [$0.words, Digits.fixed($0.day, 0), YearFormat.time(minutes: $0.seconds / 60)] })
        return .figure(
            Report.Picture(
                title: "A typical year",
                description:
                    "The simulated year whose downtime is closest to the mean. The band shows when the loss of one "
                    + "\(result.header.workerNoun) would have been fatal.",
                chart: .rows(rows, x: Chart.Axis("day", low: 0, high: 366), marks: marks),
                numbers: longest.isEmpty ? nil : numbers))
    }
}

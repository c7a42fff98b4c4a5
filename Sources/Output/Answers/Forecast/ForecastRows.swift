import ClusterModel
import Experiments
import Quantities
import Statistics

/// A forecast's rows: CSV, and the samples of JSON and YAML. Each row is made when it is written, because there may be
/// millions.
extension ForecastReport {
    private typealias Entry = (key: String, value: Document)

    /// The result with one row for each run, after all other fields.
    package func withSamples(_ result: RunResult) -> Document {
        .object(Document.entries(of: result) + [("samples", .rows(count: table.count) { .object(sample($0)) })])
    }

    package var sampleRows: DataTable {
        let milestones = Milestone.allCases
        let header = ["replication"] + milestones.map(\.name) + facts(0).map(\.key)
        return DataTable(header: header, rows: table.count) { index in
            let times = milestones.map { table.time(of: $0, in: index).map(Document.milliseconds) ?? .null }
            return [.integer(index)] + times + facts(index).map(\.value)
        }
    }

    package var milestoneRows: DataTable {
        let names = SummaryStatistic.allCases.map(\.rawValue)
        let header = ["milestone", "count"] + names.flatMap { [$0, "\($0)_low", "\($0)_high"] }
        return DataTable(header: header, rows: forecast.stages.count) { index in
            let stage = forecast.stages[index]
            let cells = stage.spread.map { spread in
                ([spread.mean] + spread.quantiles.map(\.estimate)).flatMap { estimate in
                    [estimate.value, estimate.interval.low, estimate.interval.high].map(Document.milliseconds)
                }
            }
            let empty = [Document](repeating: .null, count: names.count * 3)
            return [.text(stage.milestone.name), .integer(stage.count)] + (cells ?? empty)
        }
    }

    /// One run: the milestones that it reaches, in ms after the fault, and the other facts.
    private func sample(_ index: Int) -> [Entry] {
        var entries: [Entry] = [("replication", .integer(index))]
        for milestone in Milestone.allCases {
            if let time = table.time(of: milestone, in: index) { entries.append((milestone.name, .milliseconds(time))) }
        }
        return entries + facts(index)
    }

    private func facts(_ index: Int) -> [Entry] {
        let row = table[index]
        func entry(_ figure: Figure) -> Entry { (figure.name, figure.kind.cell(table.figure(figure, in: index))) }
        let leading: [Figure] = [.promotions, .elections]
        let outage: [Entry] = [
            ("recovered", .boolean(row.recovered)), ("anySlotUnserved", .milliseconds(row.anySlotUnserved)),
            ("worstSlotUnserved", .milliseconds(row.worstSlotUnserved)),
        ]
        let others = Figure.allCases.filter { !leading.contains($0) }
        return leading.map(entry) + outage + others.map(entry)
            + [("obstacle", row.recovered ? .null : .text(row.obstacle.rawValue))]
    }
}

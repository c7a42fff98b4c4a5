import ClusterAnswers
import ClusterModel
package import Documents
import Experiments
package import JSON
import Quantities
import Statistics

/// A forecast's rows: CSV, and the samples of JSON and YAML. Each row is made when it is written, because there may be
/// millions.
extension ForecastReport {
    /// The result with one row for each run, after all other fields.
    package func withSamples(_ result: RunResult) -> JSONValue {
        let samples = JSONValue.rows(count: table.count) { [table] in .object(table.sample($0)) }
        return .object(JSONValue.members(of: result) + [("samples", samples)])
    }

    package var sampleRows: DataTable {
        let milestones = Milestone.allCases
        let header = ["replication"] + milestones.map(\.name) + table.facts(0).map(\.name)
        return DataTable(header: header, rows: table.count) { index in
            let times = milestones.map { table.time(of: $0, in: index).map(JSONValue.milliseconds) ?? .null }
            return [.integer(index)] + times + table.facts(index).map(\.value)
        }
    }

    package var milestoneRows: DataTable {
        let names = SummaryStatistic.allCases.map(\.rawValue)
        let header = ["milestone", "count"] + names.flatMap { [$0, "\($0)_low", "\($0)_high"] }
        return DataTable(header: header, rows: forecast.stages.count) { index in
            let stage = forecast.stages[index]
            let cells = stage.spread.map { spread in
                ([spread.mean] + spread.quantiles.map(\.estimate)).flatMap { estimate in
                    [estimate.value, estimate.interval.low, estimate.interval.high].map(JSONValue.milliseconds)
                }
            }
            let empty = [JSONValue](repeating: .null, count: names.count * 3)
            return [.text(stage.milestone.name), .integer(stage.count)] + (cells ?? empty)
        }
    }
}

extension OutcomeTable {
    fileprivate typealias Entry = (name: String, value: JSONValue)

    /// One run: the milestones that it reaches, in ms after the fault, and the other facts.
    fileprivate func sample(_ index: Int) -> [Entry] {
        var entries: [Entry] = [("replication", .integer(index))]
        for milestone in Milestone.allCases {
            if let time = time(of: milestone, in: index) { entries.append((milestone.name, .milliseconds(time))) }
        }
        return entries + facts(index)
    }

    /// The columns of a run other than its milestones, in the order of the CSV format.
    fileprivate func facts(_ index: Int) -> [Entry] {
        let row = self[index]
        func entry(_ figure: Figure) -> Entry { (figure.name, figure.kind.cell(self.figure(figure, in: index))) }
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

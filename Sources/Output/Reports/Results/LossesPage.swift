import Results
import Wording

/// Lost acknowledged writes (`rehearse.losses/v1`) as a report.
struct LossesPage {
    let result: LossesResult

    var report: Report {
        let rows = result.rows.map { row in
            [
                row.fault, row.words ?? Amounts.phrase(for: row.protection), Amounts.amount(row.lost.mean),
                Phrase.small(row.lost.p99.value ?? .infinity), Amounts.share(row.anyLost),
                Amounts.estimate(row.unavailable.estimate(.p50)), Amounts.duration(row.unavailable.p99 ?? .infinity),
            ]
        }
        let tail: String = Phrase.tail(runs: result.rows.map(\.unavailable.count))
        let table = Report.Table(
            header: ["fault", "protection", "writes lost, mean", tail, "any lost", "write downtime, p50", tail],
            rows: rows,
            left: [0, 1])
        return StudyFrame(result.header, result.study, result.advice, result.provenance).report(
            "acknowledged writes", question: "How many acknowledged writes does a fault lose, and what protects them?",
            subject: "Acknowledged writes of",
            sections: [Report.Section("Data loss, by fault and protection", [.table(table)])])
    }
}

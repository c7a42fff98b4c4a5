import Wording

/// Acknowledged writes that are gone (`rehearse.losses/v1`) as a report.
struct LossesPage {
    let root: ResultValue

    var report: Report {
        let rows = root.list("rows").map { row in
            [
                row["fault"]?.text ?? "?", row.words("protection"),
                Amounts.amount(row[path: "lost.mean"]),
                Phrase.small(row[path: "lost.p99.value"]?.number ?? .infinity), Amounts.share(row["anyLost"]),
                Amounts.estimate(row["unavailable"], "p50"),
                Phrase.duration((row[path: "unavailable.p99"]?.number ?? .infinity) * 1e6),
            ]
        }
        let table = Report.Table(
            header: ["fault", "protection", "writes lost, mean", "p99", "any lost", "write downtime, p50", "p99"],
            rows: rows,
            left: [0, 1])
        return StudyFrame(root: root).report(
            "acknowledged writes", question: "How many acknowledged writes does a fault cost, and what saves them?",
            subject: "Acknowledged writes of",
            sections: [Report.Section("Data loss, by fault and protection", [.table(table)])])
    }
}

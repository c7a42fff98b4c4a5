import Results

/// From results to reports.
package enum ReportBuilder {
    /// The formats that a file may have.
    static let formats: [any Reportable.Type] = [
        RunResult.self, SweepTable.self, ModelComparisonResult.self, RareResult.self, TimelineResult.self,
        TradeoffResult.self, RestartResult.self, MaintenanceResult.self, LossesResult.self, ClientsResult.self,
        CapacityResult.self, ReplayResult.self, CheckResult.self, ScenariosResult.self, PodPlacementResult.self,
        OverviewResult.self, DiffResult.self,
    ]

    /// One report for each result, in their order. What recordings say of the simulation (`replay`) is the validation
    /// of the others beside it.
    package static func reports(of results: [ResultFile]) -> [Report] {
        let replays = results.compactMap { $0.result as? ReplayResult }
        let statements = replays.map { ReplayPage(result: $0, room: .file).statement }
        return results.map { file in
            var report = file.result?.report(in: .file) ?? report(of: file.root)
            if !(file.result is ReplayResult) { report.validation = statements + report.validation }
            return report
        }
    }

    /// The page of a result whose format has no type.
    package static func report(of root: ResultValue, in room: Report.Room = .file) -> Report {
        switch root["format"]?.text {
        case "rehearse.advise/v1": AdvicePage(root: root).report
        case "rehearse.place/v1": PlacementPage(root: root, room: room).report
        default: stranger(root)
        }
    }

    /// The report for an unknown format, such as one from another version.
    private static func stranger(_ root: ResultValue) -> Report {
        let format = root["format"]?.text ?? "it"
        var report = Report(
            title: root["model"]?.text ?? "A result", question: root["question"]?.text,
            answer: [root["answer"]?.text ?? "This version of rehearse has no page for \(format)."])
        Envelope(root: root).fill(&report)
        return report
    }
}

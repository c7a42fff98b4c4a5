import Results

/// From results to reports.
package enum ReportBuilder {
    /// The formats that a file may have.
    static let formats: [any Reportable.Type] = [LossesResult.self]

    /// One report for each result, in their order. What recordings say of the simulation (`replay`) is the validation
    /// of the others beside it.
    package static func reports(of results: [ResultFile]) -> [Report] {
        let replays = results.filter { $0.format.hasPrefix("rehearse.replay/") }
        return results.map { result in
            var report = result.result?.report(in: .file) ?? report(of: result.root)
            if !result.format.hasPrefix("rehearse.replay/") {
                report.validation = replays.map { ReplayPage(root: $0.root, room: .file).statement } + report.validation
            }
            return report
        }
    }

    /// The page of one result, whether it was read from a file or just made.
    package static func report(of root: ResultValue, in room: Report.Room = .file) -> Report {
        switch root["format"]?.text {
        case "rehearse.run/v1": RunPage(root: root, room: room).report
        case "rehearse.replay/v1": ReplayPage(root: root, room: room).report
        case "rehearse.overview/v1": OverviewPage(root: root).report
        case "rehearse.diff/v1": OverviewDifferencePage(root).report
        case "rehearse.advise/v1": AdvicePage(root: root).report
        case "rehearse.tradeoff/v1": TradeoffPage(root: root).report
        case "rehearse.restart/v1": RestartPage(root: root).report

        case "rehearse.clients/v1": ClientsPage(root: root, room: room).report
        case "rehearse.maintenance/v1": MaintenancePage(root: root).report
        case "rehearse.place/v1": PlacementPage(root: root, room: room).report
        case "rehearse.sweep/v1": SweepPage(root: root, room: room).report
        case "rehearse.compare-models/v1": ModelComparisonPage(root: root, room: room).report
        case "rehearse.capacity/v1": CapacityPage(root: root, room: room).report
        case "rehearse.rare/v1": RarePage(root: root).report
        case "rehearse.check/v1": CheckPage(root: root, room: room).report
        case "rehearse.scenarios/v1": ScenariosPage(root: root).report
        case "rehearse.timeline/v1": TimelinePage(root: root, room: room).report
        case "rehearse.place-one/v1": DecisionPage(root: root, room: room).report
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

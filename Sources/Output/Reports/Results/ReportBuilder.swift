import Results

/// Builds reports from results.
package enum ReportBuilder {
    /// The formats that a file may have.
    static let formats: [any Reportable.Type] = [
        RunResult.self, SweepTable.self, ModelComparisonResult.self, RareResult.self, TimelineResult.self,
        TradeoffResult.self, RestartResult.self, MaintenanceResult.self, LossesResult.self, ClientsResult.self,
        CapacityResult.self, ReplayResult.self, CheckResult.self, ScenariosResult.self, PodPlacementResult.self,
        OverviewResult.self, DiffResult.self, AdviseResult.self, PlaceResult.self, AvailabilityResult.self,
        DesignResult.self,
    ]

    /// One report for each result, in order. A `replay` result serves as the validation of the other results.
    package static func reports(of results: [ResultFile]) -> [Report] {
        let replays = results.compactMap { $0.result as? ReplayResult }.filter { $0.logs == nil }
        let statements = replays.map { ReplayPage(result: $0, room: .file).statement }
        return results.map { file in
            var report = file.result.report(in: .file)
            if !(file.result is ReplayResult) { report.validation = statements + report.validation }
            return report
        }
    }
}

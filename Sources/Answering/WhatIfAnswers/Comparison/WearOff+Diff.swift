import ClusterAnswers
import Documents

extension WearOff {
    package init?(in year: [DiffResult.YearFigure], afterCuring events: [String]) {
        self.init(
            workerExposure: year.first { $0.id == .workerExposure }?.after,
            zoneExposure: year.first { $0.id == .zoneExposure }?.after, afterCuring: events)
    }
}

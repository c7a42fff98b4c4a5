package import Documents
import Requests
package import Studies

/// The end of a result: the most helpful change, its figure before and after, and where to find more.
package struct BestChangeReport {
    /// Nil if no change helps significantly.
    let best: BestChange?
    let modelPath: [String]
    /// The `--set` options of the model.
    let overrides: [String]

    package init(best: BestChange?, modelPath: [String], overrides: [String]) {
        self.best = best
        self.modelPath = modelPath
        self.overrides = overrides
    }

    package var change: AdvisedChange? {
        guard let best else { return nil }
        let (unit, before, after) = best.measure.inResults
        return AdvisedChange(
            title: best.title,
            measure: best.measure.name, unit: unit, before: before, after: after, apply: best.apply,
            command: best.command.map { CommandText.followUp($0, modelPath, overrides) })
    }
}

extension Measure {
    /// The unit and the two values in the units of results: durations are in ms.
    var inResults: (unit: AdvisedChange.Unit, before: EstimateValue, after: EstimateValue) {
        switch unit {
        case .duration: (.ms, EstimateValue(before, scale: 1e-6), EstimateValue(after, scale: 1e-6))
        case .share: (.share, EstimateValue(before), EstimateValue(after))
        case .amount: (.amount, EstimateValue(before), EstimateValue(after))
        }
    }
}

extension StudyOptions {
    func ending(_ best: BestChange?) -> BestChangeReport {
        BestChangeReport(best: best, modelPath: input.arguments, overrides: input.overrides)
    }
}

import Advice
import Results
import Statistics

/// The end of an answer: the one change that helps most, with its figure before and after, and where there is more.
struct BestChangeReport {
    /// Nil if nothing helps beyond chance.
    let best: BestChange?
    let modelPath: [String]
    /// The `--set` options of the model.
    let overrides: [String]

    var change: AdvisedChange? {
        guard let best else { return nil }
        let measure = best.measure
        let (unit, scale): (AdvisedChange.Unit, Double) =
            switch measure.unit {
            case .duration: (.ms, 1e-6)
            case .share: (.share, 1)
            case .amount: (.amount, 1)
            }
        return AdvisedChange(
            title: best.title + (best.price.map { ", at the price of \($0.asPrice)" } ?? ""),
            measure: measure.name, unit: unit, before: EstimateValue(measure.before, scale: scale),
            after: EstimateValue(measure.after, scale: scale), apply: best.apply,
            command: best.command.map { ResultEnvelope.next($0, modelPath, overrides) })
    }
}

extension StudyOptions {
    func ending(_ best: BestChange?) -> BestChangeReport {
        BestChangeReport(best: best, modelPath: system.paths, overrides: system.overrides)
    }
}

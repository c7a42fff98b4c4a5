import Advice
import Statistics

/// The end of an answer: the one change that helps most, with its figure before and after, and where there is more.
struct BestChangeReport {
    /// Nil if nothing helps beyond chance.
    let best: BestChange?
    let modelPath: [String]
    /// The `--set` options of the model.
    let overrides: [String]
    /// What a result has of the change besides.
    var details: [ResultEnvelope.Entry] = []

    /// For programs: `bestChange` of every result that can have one.
    var entry: ResultEnvelope.Entry {
        guard let best else { return ("bestChange", .null) }
        let measure = best.measure
        let scale = measure.unit == .duration ? 1e-6 : 1
        // Only if it says more than this result.
        let more: [ResultEnvelope.Entry] =
            best.command.map { [("command", .text(ResultEnvelope.next($0, modelPath, overrides)))] } ?? []
        return (
            "bestChange",
            .object(
                [
                    ("title", .text(best.title + (best.price.map { ", at the price of \($0.asPrice)" } ?? ""))),
                    ("measure", .text(measure.name)),
                    ("unit", .text(measure.unit == .duration ? "ms" : measure.unit.rawValue)),
                    ("before", .estimate(measure.before, scale: scale)),
                    ("after", .estimate(measure.after, scale: scale)), ("apply", .texts(best.apply)),
                ] + more + details)
        )
    }
}

extension StudyOptions {
    func ending(_ best: BestChange?) -> BestChangeReport {
        BestChangeReport(best: best, modelPath: system.paths, overrides: system.overrides)
    }
}

import ClusterAnswers
import Documents
import Experiments
import ModelFile
import Requests
import Statistics

/// Finds the estimated setting of the environment, such as a latency, that affects a forecast most. It halves and
/// doubles each one in turn.
struct Sensitivity {
    /// The number of runs compared. It is enough to detect effects of 0.1 s, and is kept low because each estimate
    /// needs two forecasts.
    static let maxRuns = 200

    struct Setting {
        var variation: EstimateVariation
        var low: SensitivityStudy.Effect?
        var high: SensitivityStudy.Effect?

        /// The larger change of the mean in either direction, in ns.
        var largestEffect: Double {
            [low, high].compactMap { $0?.difference.value.magnitude }.max() ?? 0
        }
    }

    let study: SensitivityStudy
    /// Sorted by effect, largest first. Ties keep the environment's order.
    let settings: [Setting]
    /// False after Ctrl-C: some estimates were not varied.
    let isComplete: Bool

    init(
        _ study: SensitivityStudy, of loaded: LoadedModel, options: StudyOptions
    ) throws {
        self.study = study
        let variations = loaded.estimateVariations
        var bar = options.host.progress(total: variations.count * 2 * study.runCount, unit: "run")
        var done = 0
        func effect(_ variation: EstimateVariation, _ value: String?) throws -> SensitivityStudy.Effect? {
            defer { done += study.runCount }
            guard let value, !options.host.isInterrupted else { return nil }
            let change = EstimateVariation.override(variation.path, value)
            let changed = try options.input.replacing(overrides: options.input.overrides + [change]).read().model
            return study.effect(
                of: changed, threads: options.threads, shouldStop: options.shouldStop,
                onProgress: { bar?.show(done + $0) })
        }
        var settings: [Setting] = []
        for variation in variations {
            settings.append(
                Setting(
                    variation: variation, low: try effect(variation, variation.low),
                    high: try effect(variation, variation.high)))
        }
        bar?.clear()
        isComplete = !options.host.isInterrupted
        // The sort is stable.
        self.settings = settings.sorted { $0.largestEffect > $1.largestEffect }
    }

    var table: SensitivityTable {
        SensitivityTable(
            statistic: "outage.anySlot mean, up to the horizon", replications: study.runCount,
            mean: study.baseMean.inMilliseconds, promoted: study.basePromotedFraction.finite(decimals: 6),
            complete: isComplete,
            settings: settings.map(setting))
    }

    private func setting(_ setting: Setting) -> SensitivityTable.Setting {
        let variation = setting.variation
        return SensitivityTable.Setting(
            setting: "environment.\(variation.path)", value: variation.value, source: variation.source,
            low: effect(setting.low, variation.low), high: effect(setting.high, variation.high))
    }

    private func effect(_ effect: SensitivityStudy.Effect?, _ value: String?) -> SensitivityTable.Effect? {
        guard let effect, let value else { return nil }
        return SensitivityTable.Effect(
            value: value, mean: effect.mean.inMilliseconds, difference: effect.difference.value.inMilliseconds,
            interval: Bounds(nanoseconds: effect.difference.interval), promoted: effect.promoted.finite(decimals: 6))
    }
}

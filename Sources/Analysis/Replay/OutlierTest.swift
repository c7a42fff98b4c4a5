import Glibc

/// How unlikely one recording is, compared with runs that are each treated as a recording.
///
/// A transition is one change in a server's view, such as a new PFAIL flag.
///
/// One fault causes many correlated transitions, so the most extreme one is compared with each run's most extreme one.
/// That needs no assumption about their number or correlation. Many small deviations, as from a wrong node timeout, are
/// detected the same way, by counting the transitions that lie outside all runs.
struct OutlierTest {
    /// The p-value of the most extreme time: the fraction of runs that are at least as extreme as the recording. Like
    /// the next two, it is never below 1 / (runs + 1).
    let timing: Double
    /// The p-value of the number of transitions that are earlier or later than in all runs.
    let outlierSurprise: Double
    /// The p-value of the least likely transition that occurred, or that failed to occur.
    let occurrence: Double
    /// The largest outlier of the recording; nil if nothing can be compared.
    let farthest: Outlier?

    /// The minimum number of runs needed to call a time an outlier.
    static let enough = 20

    /// `faultWidth` is the width of the interval in which the recorded fault occurred, ns.
    init(
        of seen: [Seen], against runs: [[Seen]], _ predictions: Predictions, victims: Set<Int>, resolution: Int64,
        faultWidth: Int64
    ) {
        let scorer = OutlierScorer(predictions, victims: victims, resolution: resolution)
        func pValue(_ recorded: Double, _ simulated: [Double]) -> Double {
            Double(simulated.count { $0 >= recorded } + 1) / Double(simulated.count + 1)
        }
        farthest = scorer.farthest(in: seen, faultWidth: faultWidth)
        timing = pValue(farthest?.distance ?? 0, runs.map { scorer.farthest(in: $0)?.distance ?? 0 })
        outlierSurprise = pValue(
            Double(seen.count { predictions[$0.viewChange].isBeyond($0) }),
            runs.map { run in Double(run.count { predictions[$0.viewChange].isBeyondOtherRuns($0) }) })
        let rarest = OutlierTest.rarest(seen, predictions, isOneOfRuns: false)
        occurrence = pValue(rarest, runs.map { OutlierTest.rarest($0, predictions, isOneOfRuns: true) })
    }

    /// The negative logarithm of the frequency of the least likely occurrence or absence. A run is excluded from its
    /// own frequencies.
    private static func rarest(_ seen: [Seen], _ predictions: Predictions, isOneOfRuns: Bool) -> Double {
        let present = Set(seen.map(\.viewChange))
        let excludedRuns = isOneOfRuns ? 1 : 0
        let sampleCount = Double(predictions.runCount - excludedRuns + 1)
        var rarest = 0.0
        for viewChange in present {
            rarest = max(rarest, -log(Double(predictions[viewChange].times.count - excludedRuns + 1) / sampleCount))
        }
        for viewChange in predictions.viewChanges where !present.contains(viewChange) {
            let runsWithoutChange = predictions.runCount - predictions[viewChange].times.count - excludedRuns
            rarest = max(rarest, -log(Double(runsWithoutChange + 1) / sampleCount))
        }
        return rarest
    }
}

extension Prediction {
    /// Whether a recorded view change is earlier or later than in all runs; false if too few runs had it.
    func isBeyond(_ seen: Seen) -> Bool {
        times.count >= OutlierTest.enough && isBeyond(after: seen.after, before: seen.before)
    }

    /// The same test for one run against all the others.
    fileprivate func isBeyondOtherRuns(_ seen: Seen) -> Bool {
        guard times.count > OutlierTest.enough else { return false }
        let isEarliest = count(atMost: seen.before) == 1
        if isEarliest { return true }
        let earlierRuns = count(atMost: seen.before - 1)
        return earlierRuns == times.count - 1
    }
}

/// A time or a duration, with its prediction.
package struct Outlier: Sendable {
    package let what: ObservedValue
    /// The lower and the upper bound of the observed value, in ns. The time of a view change counts from the fault.
    package let after: Int64
    package let before: Int64
    package let prediction: Prediction
    /// The distance from the median, in half-widths of the 90 % band.
    package let distance: Double

    package enum ObservedValue: Sendable {
        case viewChange(ViewChange)
        case span(Span)
    }

    package var middle: Int64 { after + (before - after) / 2 }

    /// Earlier (shorter) or later (longer) than every run.
    var isBeyondAll: Bool { prediction.isBeyond(after: after, before: before) }
}

/// Measures how extreme observations are, in the same way for a recording and for a run.
private struct OutlierScorer {
    /// The median of a prediction, and its distances to the 5th and the 95th percentile, in ns.
    private struct Scale {
        let median: Int64
        let lowerHalfWidth: Double
        let upperHalfWidth: Double

        init?(_ prediction: Prediction, resolution: Int64) {
            guard prediction.times.count >= OutlierTest.enough, let low = prediction.quantile(0.05),
                let median = prediction.quantile(0.5), let high = prediction.quantile(0.95)
            else { return nil }
            let minHalfWidth = Double(max(resolution, 1))
            self.median = median
            lowerHalfWidth = max(Double(median - low), minHalfWidth)
            upperHalfWidth = max(Double(high - median), minHalfWidth)
        }

        func distance(after: Int64, before: Int64) -> Double {
            if before < median { return Double(median - before) / lowerHalfWidth }
            return after > median ? Double(after - median) / upperHalfWidth : 0
        }
    }

    private var viewChanges: [ViewChange: Scale] = [:]
    private let spans: [Scale?]
    private let predictions: Predictions
    private let victims: Set<Int>

    /// `resolution` is the polling interval, ns: smaller differences do not count as large.
    init(_ predictions: Predictions, victims: Set<Int>, resolution: Int64) {
        self.predictions = predictions
        self.victims = victims
        spans = Span.all.indices.map { Scale(predictions.spans[$0], resolution: resolution) }
        for viewChange in predictions.viewChanges {
            viewChanges[viewChange] = Scale(predictions[viewChange], resolution: resolution)
        }
    }

    /// The largest distance of a view change, or of a span between stages, from its median.
    func farthest(in seen: [Seen], faultWidth: Int64 = 0) -> Outlier? {
        var farthest: Outlier?
        func consider(
            _ what: Outlier.ObservedValue, _ after: Int64, _ before: Int64, _ scale: Scale, _ prediction: Prediction
        ) {
            let distance = scale.distance(after: after, before: before)
            if let farthest, farthest.distance >= distance { return }
            farthest = Outlier(what: what, after: after, before: before, prediction: prediction, distance: distance)
        }
        for change in seen {
            guard let scale = viewChanges[change.viewChange] else { continue }
            consider(.viewChange(change.viewChange), change.after, change.before, scale, predictions[change.viewChange])
        }
        for (index, span) in Span.all.enumerated() {
            guard let scale = spans[index],
                let length = span.length(in: seen, victims: victims, faultWidth: faultWidth)
            else { continue }
            consider(.span(span), length.after, length.before, scale, predictions.spans[index])
        }
        return farthest
    }
}

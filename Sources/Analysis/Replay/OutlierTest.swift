import Glibc

/// How unlikely one recording is, compared with runs that are each treated as a recording.
///
/// A transition is one change in a server's view, such as a new PFAIL flag.
///
/// One fault causes many correlated transitions, so the most extreme one is compared with each run's most extreme one.
/// That needs no assumption about their number or correlation. Many small deviations, as from a wrong node timeout, are
/// detected the same way, by counting the transitions that lie outside all runs.
struct OutlierTest {
    /// The fraction of runs at least as extreme as the recording: in timing, in the number of transitions outside all
    /// others, and in which events occurred. None is below 1 / (runs + 1).
    let timing: Double
    let outlierSurprise: Double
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
        let all = Double(predictions.runCount - excludedRuns + 1)
        var rarest = 0.0
        for viewChange in present {
            rarest = max(rarest, -log(Double(predictions[viewChange].times.count - excludedRuns + 1) / all))
        }
        for viewChange in predictions.viewChanges where !present.contains(viewChange) {
            let others = predictions.runCount - predictions[viewChange].times.count - excludedRuns
            rarest = max(rarest, -log(Double(others + 1) / all))
        }
        return rarest
    }
}

extension Prediction {
    /// Whether a view change of the recording is earlier or later than all of enough runs.
    func isBeyond(_ seen: Seen) -> Bool {
        times.count >= OutlierTest.enough && isBeyond(after: seen.after, before: seen.before)
    }

    /// The same test for one run against all the others.
    fileprivate func isBeyondOtherRuns(_ seen: Seen) -> Bool {
        times.count > OutlierTest.enough
            && (count(atMost: seen.before) == 1 || count(atMost: seen.before - 1) == times.count - 1)
    }
}

/// A time or a duration, with its prediction.
package struct Outlier: Sendable {
    package let what: ObservedValue
    /// ns; after the fault for a view change.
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
    private struct Scale {
        let median: Int64
        let earlier: Double
        let later: Double

        init?(_ prediction: Prediction, resolution: Int64) {
            guard prediction.times.count >= OutlierTest.enough, let low = prediction.quantile(0.05),
                let median = prediction.quantile(0.5), let high = prediction.quantile(0.95)
            else { return nil }
            let floor = Double(max(resolution, 1))
            self.median = median
            earlier = max(Double(median - low), floor)
            later = max(Double(high - median), floor)
        }

        func distance(after: Int64, before: Int64) -> Double {
            if before < median { return Double(median - before) / earlier }
            return after > median ? Double(after - median) / later : 0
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
        func take(
            _ what: Outlier.ObservedValue, _ after: Int64, _ before: Int64, _ scale: Scale, _ prediction: Prediction
        ) {
            let distance = scale.distance(after: after, before: before)
            if let farthest, farthest.distance >= distance { return }
            farthest = Outlier(what: what, after: after, before: before, prediction: prediction, distance: distance)
        }
        for change in seen {
            guard let scale = viewChanges[change.viewChange] else { continue }
            take(.viewChange(change.viewChange), change.after, change.before, scale, predictions[change.viewChange])
        }
        for (index, span) in Span.all.enumerated() {
            guard let scale = spans[index],
                let length = span.length(in: seen, victims: victims, faultWidth: faultWidth)
            else { continue }
            take(.span(span), length.after, length.before, scale, predictions.spans[index])
        }
        return farthest
    }
}

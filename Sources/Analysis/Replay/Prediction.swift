/// When an event, such as a promotion, happened in the simulated runs, ns after the fault. A recording knows an
/// event's time only as an interval: later than `after`, and no later than `before`.
package struct Prediction: Sendable, Equatable {
    /// The times from the runs in which it happened, ascending.
    package let times: [Int64]
    /// The total number of runs.
    package let runCount: Int

    package init(times: [Int64], runCount: Int) {
        self.times = times.sorted()
        self.runCount = runCount
    }

    /// The fraction of runs in which it happened.
    package var share: Double { runCount > 0 ? Double(times.count) / Double(runCount) : 0 }

    /// The fraction of runs in which it had happened by a time, ns after the fault.
    package func share(by time: Int64) -> Double {
        runCount > 0 ? Double(count(atMost: time)) / Double(runCount) : 0
    }

    /// The quantile `p` of the time, over the runs in which it happened; nil if there is none.
    package func quantile(_ p: Double) -> Int64? {
        guard let last = times.last else { return nil }
        let position = min(max(p, 0), 1) * Double(times.count - 1)
        let index = Int(position)
        guard index + 1 < times.count else { return last }
        return times[index] + Int64(Double(times[index + 1] - times[index]) * (position - Double(index)))
    }

    /// The number of runs in which the event happened no later than `time`.
    func count(atMost time: Int64) -> Int {
        var low = 0
        var high = times.count
        while low < high {
            let middle = (low + high) / 2
            if times[middle] <= time { low = middle + 1 } else { high = middle }
        }
        return low
    }

    /// The part of the distribution that an observed interval covers: the ranks of its ends among the runs, as
    /// fractions. A uniform draw between them is uniform on 0...1 if the observation comes from the same distribution.
    package func rank(after: Int64, before: Int64) -> RankRange {
        let rankCount = Double(times.count + 1)
        return RankRange(
            low: Double(count(atMost: after)) / rankCount, high: Double(count(atMost: before) + 1) / rankCount)
    }

    /// How much later than the median an observation was, ns, using the point of its interval that has this rank.
    func error(after: Int64, before: Int64, rank: Double) -> Int64? {
        guard let median = quantile(0.5), let timeAtRank = quantile(rank) else { return nil }
        return min(max(timeAtRank, after), max(after, before)) - median
    }

    /// Whether the whole observed interval is earlier or later than every run.
    package func isBeyond(after: Int64, before: Int64) -> Bool {
        count(atMost: before) == 0 || count(atMost: after) == times.count
    }

    /// The continuous ranked probability score of an observation, ns: the mean distance of the runs from it less half
    /// their mean distance from each other (Gneiting and Raftery 2007). If it did not happen, in a run or in reality,
    /// `horizon` is used as its time.
    func score(of observed: Int64?, horizon: Int64) -> Double {
        guard runCount > 0 else { return 0 }
        let observedTime = Double(min(observed ?? horizon, horizon))
        let runs = Double(runCount)
        var sumOfDistances = 0.0
        var sumOfPairDistances = 0.0
        for rank in 0..<runCount {
            let runTime = rank < times.count ? Double(min(times[rank], horizon)) : Double(horizon)
            sumOfDistances += (runTime - observedTime).magnitude
            // The times are sorted, so each is added once per earlier run and subtracted once per later run.
            sumOfPairDistances += runTime * (2 * Double(rank + 1) - runs - 1)
        }
        return sumOfDistances / runs - sumOfPairDistances / (runs * runs)
    }
}

/// A part of 0...1.
package struct RankRange: Sendable, Equatable {
    package var low: Double
    package var high: Double

    package init(low: Double, high: Double) {
        self.low = low
        self.high = high
    }

    package var middle: Double { (low + high) / 2 }
}

/// All predictions for one recording: of each change in a server's view, of each stage of the failover (such as the
/// first PFAIL), and of each span between two stages.
package struct Predictions: Sendable {
    /// Every view change of any run, in order.
    package let viewChanges: [ViewChange]
    package let runCount: Int
    private let byViewChange: [ViewChange: Prediction]
    private let byStage: [Prediction]
    /// In the order of `Span.all`; ns from one stage to the other.
    package let spans: [Prediction]

    /// - Parameter victims: the numbers of the servers that the faults made unavailable.
    init(_ runs: [[Seen]], victims: Set<Int>) {
        runCount = runs.count
        var times: [ViewChange: [Int64]] = [:]
        for run in runs {
            for seen in run { times[seen.viewChange, default: []].append(seen.before) }
        }
        viewChanges = times.keys.sorted()
        byViewChange = times.mapValues { Prediction(times: $0, runCount: runs.count) }
        byStage = Stage.allCases.map { stage in
            Prediction(
                times: runs.compactMap { stage.time(in: $0, victims: victims)?.before }, runCount: runs.count)
        }
        spans = Span.all.map { span in
            Prediction(
                times: runs.compactMap { span.length(in: $0, victims: victims)?.before }, runCount: runs.count)
        }
    }

    package subscript(_ viewChange: ViewChange) -> Prediction {
        byViewChange[viewChange] ?? Prediction(times: [], runCount: runCount)
    }

    package subscript(_ stage: Stage) -> Prediction { byStage[stage.rawValue] }
}

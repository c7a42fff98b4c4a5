import Assessment
import ClusterModel

/// The run that explains an event's median downtime, and the usual length of each of its stages.
///
/// The stages of one run vary much more than their sum. So they are averaged over the runs near the median that take
/// the same course, and then adjusted to add up to the median.
struct TypicalRun {
    let run: FaultRun
    /// In ns. Nil if the median lies between two courses, so that no run is near it.
    let stageTimes: [Delay.Reason: Double]?

    /// Nil without runs.
    ///
    /// - Parameter runs: runs whose downtime ends.
    init?(in runs: [FaultRun], median: Double) {
        // A failover and a quick restart can take equally long, so the median run itself may be an unusual one.
        let sorted: [FaultRun] = runs.sorted { abs($0.downtime - median) < abs($1.downtime - median) }
        let near: Int = sorted.count { abs($0.downtime - median) <= 0.25 * median }
        let nearest: [FaultRun] =
            near > 0 ? Array(sorted.prefix(near)) : Array((sorted.filter { $0.downtime > median } + sorted).prefix(1))
        let alike: [FaultRun] = Self.largestGroup(of: Self.withCommonestMainStage(nearest), by: \.course)
        guard let run = alike.first else { return nil }
        self.run = run
        stageTimes = median.isFinite && near > 0 ? Self.stageTimes(of: alike, addingUpTo: median) : nil
    }

    /// Includes the runs in which that stage is nearly the longest. If two stages are about equally long, leaving those
    /// runs out would overstate one stage, and make the average depend on which was ahead in each run.
    private static func withCommonestMainStage(_ runs: [FaultRun]) -> [FaultRun] {
        guard let stage = largestGroup(of: runs, by: \.mainStage).first?.mainStage else { return runs }
        return runs.filter { run in run.mainStage.map { run.time(in: stage) >= 0.6 * run.time(in: $0) } ?? false }
    }

    /// Of equally large groups, the one that begins first.
    private static func largestGroup<Key: Hashable>(of runs: [FaultRun], by key: (FaultRun) -> Key) -> [FaultRun] {
        let keys: [Key] = runs.map(key)
        let counts: [Key: Int] = Dictionary(keys.map { ($0, 1) }, uniquingKeysWith: +)
        let commonest: Key? = keys.first { counts[$0] == counts.values.max() }
        return zip(runs, keys).filter { $0.1 == commonest }.map(\.0)
    }

    /// The difference from the total goes to the stages that vary, so that a fixed delay keeps its length.
    private static func stageTimes(of runs: [FaultRun], addingUpTo total: Double) -> [Delay.Reason: Double] {
        let reasons: [Delay.Reason] = runs[0].stages
        let samples: [[Double]] = reasons.map { reason in runs.map { $0.time(in: reason) } }
        let means: [Double] = samples.map { $0.reduce(0, +) / Double($0.count) }
        let ranges: [Double] = samples.map { ($0.max() ?? 0) - ($0.min() ?? 0) }
        let difference: Double = total - means.reduce(0, +)
        func adjusted(by weights: [Double]) -> [Double]? {
            let sum: Double = weights.reduce(0, +)
            let times: [Double] = zip(means, weights).map { mean, weight in mean + difference * weight / sum }
            return sum >= abs(difference) && times.allSatisfy { $0 > 0 } ? times : nil
        }
        return Dictionary(uniqueKeysWithValues: zip(reasons, adjusted(by: ranges) ?? adjusted(by: means) ?? means))
    }
}

extension FaultRun {
    /// In the order in which they first occur.
    fileprivate var stages: [Delay.Reason] {
        var seen: Set<Delay.Reason> = []
        return outcome.delays.map(\.reason).filter { seen.insert($0).inserted }
    }

    fileprivate func time(in stage: Delay.Reason) -> Double {
        Double(outcome.delays.reduce(0) { $1.reason == stage ? $0 + $1.time : $0 })
    }

    fileprivate var mainStage: Delay.Reason? { stages.max { time(in: $0) < time(in: $1) } }

    /// The stages that take at least 1 % of the downtime.
    fileprivate var course: Set<Delay.Reason> { Set(stages.filter { time(in: $0) >= 0.01 * downtime }) }
}

import Assessment
import ClusterModel
import Statistics
import Studies
package import Survival
import SystemModel

/// Compares a cluster with a changed one, run by run on the same random numbers.
struct Comparison {
    let before: Assessment
    let after: Assessment
    let runs: Int

    func measures(of kinds: [FaultKind]) throws(Interrupted) -> [Measure] {
        var measures = exactMeasures(of: kinds)
        for kind in FaultKind.allCases where kinds.contains(kind) && isDistinct(kind) {
            let (now, then) = (try before.results(of: kind, runs: runs), try after.results(of: kind, runs: runs))
            guard !now.isEmpty, !then.isEmpty else { continue }
            switch kind {
            case .loseWorker, .loseZone: measures += lossMeasures(kind, now, then)
            case .rollingRestart: measures += restartMeasures(now[0], then[0])
            case .upgradeWorkers: measures += upgradeMeasures(now[0], then[0])
            case .drain: measures += drainMeasures(now, then)
            case .deletePod, .freeze, .crash, .restartAll: measures += masterMeasures(kind, now, then)
            case .storageStall, .spotInterruption, .outOfMemory: break
            }
        }
        return measures
    }

    /// A zone with one worker is the same as that worker, and a crashed server without Kubernetes stays down like a
    /// frozen one. An upgrade of a large cluster takes too long to simulate, and is much like its drains.
    private func isDistinct(_ kind: FaultKind) -> Bool {
        switch kind {
        case .loseZone: hasDomains
        case .crash: isKubernetes
        case .upgradeWorkers: !SampleSize(before.model).isLarge
        case .storageStall, .spotInterruption, .outOfMemory: false
        default: true
        }
    }

    private var hasDomains: Bool { !before.state.domains.isEmpty && !after.state.domains.isEmpty }
    private var isKubernetes: Bool { before.state.kubernetes != nil }

    // MARK: Derived from the protocol rules

    /// Measures that need no simulation.
    private func exactMeasures(of kinds: [FaultKind]) -> [Measure] {
        var measures: [Measure] = []
        func exact(_ name: String, mustNotRegress: Bool = false, _ value: (ClusterState) -> Estimate) {
            measures.append(
                Measure(
                    name: name, unit: .share, isBetterWhenSmaller: false, affectsSurvival: true,
                    mustNotRegress: mustNotRegress, before: value(before.state), after: value(after.state)))
        }
        if kinds.contains(.loseWorker) {
            exact("any one machine may be lost") { $0.estimate($0.survivalProbability(of: $0.faults(of: .loseWorker))) }
            // Replicas that are never promoted count as having no worker, which would mislead here.
            if isKubernetes, before.model.impairedReplicas.isEmpty {
                exact("every pod has a node", mustNotRegress: true) { state in
                    state.estimate(state.situations.probability { !$0.workers.contains(nil) })
                }
            }
        }
        if kinds.contains(.loseZone), hasDomains {
            exact("any one \(before.state.domainKindsText) may be lost") { state in
                state.estimate(state.survivalProbability(of: state.domains.map(Fault.loseDomain)))
            }
        }
        if kinds.contains(.freeze) {
            exact("any one master may be lost") { $0.estimate($0.survivalProbability(of: $0.faults(of: .freeze))) }
        }
        return measures
    }

    // MARK: Simulated

    private func lossMeasures(_ kind: FaultKind, _ now: [FaultResult], _ then: [FaultResult]) -> [Measure] {
        let noun = kind == .loseZone ? before.state.domainKindsText : "machine"
        var recovery = Measure(
            name: "recovers from the loss of a \(noun)", unit: .share, isBetterWhenSmaller: false,
            affectsSurvival: true, before: now.recovery, after: then.recovery)
        if let one = now.worst, let other = then.worst, now.count == 1, then.count == 1 {
            recovery.pairedDifference = Self.difference(one.trials.map(\.isRecovered), other.trials.map(\.isRecovered))
        }
        guard kind == .loseWorker, let one = now.slowest, let other = then.slowest else { return [recovery] }
        return [recovery, downtime("outage of a lost machine, p50", one, other)]
    }

    private func masterMeasures(_ kind: FaultKind, _ now: [FaultResult], _ then: [FaultResult]) -> [Measure] {
        guard let now = now.worst, let then = then.worst else { return [] }
        let (fault, subject) =
            switch kind {
            case .deletePod: ("a master's pod is deleted", "a deleted master")
            case .restartAll: ("all pods restart at once", "a restart of all pods")
            case .crash: ("a master crashes", "a master that crashes")
            case _ where isKubernetes: ("a master hangs", "a master that hangs")
            default: ("a master dies", "a dead master")
            }
        let tail = Measure(
            name: "outage of \(subject), p99", unit: .duration, isBetterWhenSmaller: true, before: now.downtime.p99,
            after: then.downtime.p99)
        return [
            recovery("all is well again after \(fault)", now, then), downtime("outage of \(subject), p50", now, then),
            tail,
        ]
    }

    private func restartMeasures(_ now: FaultResult, _ then: FaultResult) -> [Measure] {
        guard let deployment = before.state.kubernetes,
            !MaintenanceGoal(work: .rollingRestart, deployment: deployment).replacesNoPod
        else { return [] }
        let served = recovery("a rolling restart is done, every slot served", now, then, mustNotRegress: true)
        // A restart that hangs before it reaches a master has no downtime, but making it finish is not a regression.
        return now.hangs == then.hangs ? [served] + downtimes("a rolling restart", now, then) : [served]
    }

    private func upgradeMeasures(_ now: FaultResult, _ then: FaultResult) -> [Measure] {
        let served = recovery("an upgrade of all workers is done, every slot served", now, then)
        return now.hangs == then.hangs ? [served] + downtimes("an upgrade of all workers", now, then) : [served]
    }

    /// Compares the worst drain, because moving masters also moves their downtime to another drain.
    private func drainMeasures(_ now: [FaultResult], _ then: [FaultResult]) -> [Measure] {
        var (blocked, changed, isComparable): ([Measure], [Measure], Bool) = ([], [], true)
        for result in then {
            for earlier in now {
                let workers = result.faults.filter(earlier.faults.contains).flatMap { $0.workers ?? [] }
                guard !workers.isEmpty else { continue }
                if earlier.hangs || result.hangs {
                    blocked.append(.drainFinishes(workers, before: earlier.finishes, after: result.finishes))
                } else if now.count + then.count > 2 {
                    changed += improvements(ofDraining: workers, earlier, result)
                }
                if earlier.hangs != result.hangs { isComparable = false }
            }
            // A worker that the change adds has no baseline, so its drain counts as not blocked before.
            let added = result.faults.filter { fault in !now.contains { $0.faults.contains(fault) } }
            if result.hangs, !added.isEmpty {
                let workers = added.flatMap { $0.workers ?? [] }
                blocked.append(.drainFinishes(workers, before: Estimate(exactly: 1), after: result.finishes))
            }
        }
        // A drain that never finishes causes no downtime, but that is not an improvement.
        let (done, doneThen) = (now.filter { !$0.hangs }, then.filter { !$0.hangs })
        func mostPending(_ results: [FaultResult]) -> FaultResult? {
            results.max { $0.aftermath.withoutPod.value < $1.aftermath.withoutPod.value }
        }
        guard isComparable, let worst = done.worst, let worstThen = doneThen.worst, let slowest = done.slowest,
            let slowestThen = doneThen.slowest, let pending = mostPending(done), let pendingThen = mostPending(doneThen)
        else { return blocked }
        let tails = (done.withLongestTail ?? slowest, doneThen.withLongestTail ?? slowestThen)
        let overall =
            [recovery("every slot is served after the worst drain", worst, worstThen)]
            + downtimes("the worst drain", slowest, slowestThen, tails: tails)
            + [pendingPod("some pod has no node after the worst drain", pending, pendingThen)]
        // A change may fix one drain and leave the worst one as it is.
        return blocked + (overall.contains { $0.unit == .share && $0.effect == .better } ? [] : changed) + overall
    }

    private func improvements(ofDraining workers: [String], _ now: FaultResult, _ then: FaultResult) -> [Measure] {
        let drain = "drain of \(workers[0])"
        return [
            pendingPod("some pod has no node after the \(drain)", now, then),
            recovery("every slot is served after the \(drain)", now, then),
        ].filter { $0.effect == .better }
    }

    // MARK: Paired measures

    private func recovery(_ name: String, _ now: FaultResult, _ then: FaultResult, mustNotRegress: Bool = false)
        -> Measure
    {
        // A run that loses keys has not recovered.
        let (one, other) = (now.trials.map { $0.harm == nil }, then.trials.map { $0.harm == nil })
        var measure = Measure(
            name: name, unit: .share, isBetterWhenSmaller: false, affectsSurvival: true, mustNotRegress: mustNotRegress,
            before: one.estimate, after: other.estimate)
        measure.pairedDifference = Self.difference(one, other)
        return measure
    }

    private func pendingPod(_ name: String, _ now: FaultResult, _ then: FaultResult) -> Measure {
        let (one, other) = (now.trials.map(\.leavesPodPending), then.trials.map(\.leavesPodPending))
        var measure = Measure(
            name: name, unit: .share, isBetterWhenSmaller: true, before: one.estimate, after: other.estimate)
        measure.pairedDifference = Self.difference(one, other)
        return measure
    }

    /// Maintenance may cause no downtime in most runs and seconds in the others, which only the 99th percentile shows.
    private func downtimes(
        _ subject: String, _ now: FaultResult, _ then: FaultResult, tails: (FaultResult, FaultResult)? = nil
    ) -> [Measure] {
        let median = downtime("outage of \(subject), p50", now, then)
        guard median.effect == .none, min(median.before.value, median.after.value) < 1e9 else { return [median] }
        let (now, then) = tails ?? (now, then)
        return [median, downtime("outage of \(subject), p99", now, then, at: \.p99)]
    }

    private func downtime(
        _ name: String, _ now: FaultResult, _ then: FaultResult, at quantile: KeyPath<Durations, Estimate> = \.p50
    ) -> Measure {
        let (old, new) = (now.downtime[keyPath: quantile], then.downtime[keyPath: quantile])
        var measure = Measure(name: name, unit: .duration, isBetterWhenSmaller: true, before: old, after: new)
        // One run that is far longer than the others would hide a shift of the quantile, so long runs are capped.
        let cap = 2 * max(min(old.value, 3600e9), min(new.value, 3600e9))
        let pairs = zip(now.trials, then.trials).map { (min($0.downtime, cap), min($1.downtime, cap)) }
        guard pairs.count > 1 else { return measure }
        measure.pairedDifference =
            PairedDifference(first: pairs.map(\.0), second: pairs.map(\.1))?.meanEstimate()
            .interval
        return measure
    }

    private static func difference(_ one: [Bool], _ other: [Bool]) -> Interval? {
        let count = min(one.count, other.count)
        return PairedProportions(first: Array(one.prefix(count)), second: Array(other.prefix(count)))?.difference()
            .interval
    }
}

extension [Bool] {
    fileprivate var estimate: Estimate { Share(count(where: \.self), of: count)?.estimate ?? Estimate(exactly: 0) }
}

extension FaultRun {
    fileprivate var leavesPodPending: Bool { isRecovered && outcome.missing.contains(.pod) }
}

extension FaultResult {
    fileprivate var finishes: Estimate { trials.map(\.isDone).estimate }
}

extension [FaultResult] {
    fileprivate var slowest: FaultResult? { self.max { $0.downtime.p50.value < $1.downtime.p50.value } }

    fileprivate var withLongestTail: FaultResult? { self.max { $0.downtime.p99.value < $1.downtime.p99.value } }

    /// The probability of recovery if each fault is equally likely. It is exact if each always or never recovers.
    fileprivate var recovery: Estimate {
        let faults = Double(reduce(0) { $0 + $1.faults.count })
        func mean(_ value: (Share) -> Double) -> Double {
            reduce(0) { $0 + value($1.aftermath.recovered) * Double($1.faults.count) } / faults
        }
        let isCertain = allSatisfy { [0, 1].contains($0.aftermath.recovered.value) && $0.trials.count > 1 }
        guard !isCertain || count == 1 && self[0].faults.count == 1 else { return Estimate(exactly: mean(\.value)) }
        return Estimate(
            value: mean(\.value), interval: Interval(low: mean(\.interval.low), high: mean(\.interval.high)))
    }
}

extension ClusterState {
    /// A probability over the scheduler's placements, with an interval if these were sampled.
    fileprivate func estimate(_ probability: Double) -> Estimate {
        let sampled = situations.trials.flatMap { Share(Int((probability * Double($0)).rounded()), of: $0) }
        return sampled?.estimate ?? Estimate(exactly: probability)
    }

    /// The word for its fault domains: "zone", or "zone or rack".
    package var domainKindsText: String {
        var kinds: [String] = []
        for kind in domains.map(\.kind) where !kinds.contains(kind) { kinds.append(kind) }
        return kinds.joined(separator: " or ")
    }
}

package import Assessment
import ClusterModel
import Statistics
package import Survival
package import SystemModel
import Wording

/// The only place that explains an event. `CauseReader` explains single runs, and this type chooses the runs.
package struct EventDiagnosis {
    package enum Kind { case failure, unfinished, downtime, harmless }

    package let kind: Kind
    /// All causes in one clause, with the main one as its ID.
    package private(set) var cause: Cause
    /// The main cause alone, as a clause.
    package private(set) var brief: String
    /// Nil if writes never wait, or usually don't resume.
    package private(set) var downtime: DowntimeCauses?
    /// That downtime as a clause, if the event fails although writes usually resume.
    package private(set) var usualDowntime: String?
    /// Why no replica takes over, as a clause.
    package private(set) var noFailover: String?
    /// A replica takes over once the reason in `noFailover` has passed.
    package private(set) var isFailoverLate: Bool = false
    /// The words before the cause that say which run it is from.
    private var lead: String = ""
    /// The servers that stay away although the cluster recovers.
    package private(set) var remains: Cause?
    /// The cause of a worse result with as much data as fits, if the size of the dataset is unknown.
    package private(set) var ifFull: Cause?
    /// A run that shows the cause.
    package private(set) var example: FaultRun

    package init(of event: OverviewEvent, in state: ClusterState) {
        self.init(of: event.result, and: event.otherResults, in: state)
    }

    /// - Parameters:
    ///   - others: the results of the other workers or zones that the event can hit.
    ///   - median: the downtime to explain, ns, if it comes from a larger sample than the result has.
    package init(of result: FaultResult, and others: [FaultResult] = [], in state: ClusterState, median: Double? = nil)
    {
        let reader = CauseReader(state.model)
        let median: Double = median ?? result.downtime.p50.value
        let failures: [Cause] = ([result] + others).flatMap { Self.failures(of: $0, state, reader) }
        var distinct: [Cause] = []
        for cause in failures where distinct.count < 2 && !distinct.contains(where: { $0.id == cause.id }) {
            distinct.append(cause)
        }
        if let cause = distinct.joined {
            let harm: Harm? = result.runs.harm
            self.init(.failure, cause, result.runs.first { $0.harm == harm } ?? result.runs[0])
            brief = distinct[0].text
            guard median.isFinite, median > 0, !result.isDown else { return }
            let usual = Self(typicalRunOf: result, median: median, state.model)
            downtime = usual.downtime
            usualDowntime = downtime.map { usual.lead + $0.shortText }
            isFailoverLate = usual.isFailoverLate
            noFailover = usual.noFailover.flatMap { cause.text.contains($0) ? nil : $0 }
        } else if let run = result.runs.first(where: \.isUnfinished) {
            self.init(of: run, in: state.model)
        } else if let slow = Self.slowRun(ifOnlyTailMatters: result, median: median, state.model) {
            self.init(downtimeOf: slow, state.model)
            prepend("in a slow run of \(CauseReader.time(slow.downtime)), ")
        } else {
            self.init(typicalRunOf: result, median: median, state.model)
        }
        if let run = result.failureIfFull, let fullest = state.model.largest {
            ifFull = Self(of: run, in: fullest).cause
        }
    }

    /// The diagnosis of a single run.
    package init(of run: FaultRun, in model: SystemModel) {
        let reader = CauseReader(model)
        if let cause = reader.failure(of: run) {
            self.init(.failure, reader.explained(cause, bySavesIn: run.outcome), run)
            return
        }
        guard run.isUnfinished else {
            self.init(downtimeOf: run, model)
            return
        }
        let absence: Cause? = reader.cause(of: run.outcome.absences(.returning), in: run.outcome)
        self.init(.unfinished, absence ?? Cause(.obstacle(.notYet), "the work is still going on"), run)
        prepend("after \(YearFormat.time(minutes: Double(run.length) / 60e9)), ")
    }

    private init(_ kind: Kind, _ cause: Cause, _ example: FaultRun) {
        self.kind = kind
        self.cause = cause
        self.example = example
        brief = cause.text
    }

    private init(downtimeOf run: FaultRun, times: [Delay.Reason: Double] = [:], _ model: SystemModel) {
        let reader = CauseReader(model, fault: run.fault)
        if let downtime = reader.downtime(of: run.outcome, times: times) {
            let involved: [Cause] = downtime.mainStages.map(\.cause) + [downtime.noFailover].compactMap(\.self)
            self.init(.downtime, involved.reduce(downtime.longest.cause) { $0.joined(with: $1) }, run)
            cause.text = downtime.text
            cause = reader.explained(cause, bySavesIn: run.outcome)
            brief = downtime.longest.cause.text
            self.downtime = downtime
            noFailover = downtime.noFailover?.text
            isFailoverLate = noFailover != nil && run.outcome.promoted && !run.fault.kinds.contains(where: \.isPlanned)
        } else {
            self.init(.harmless, Cause(.harmless, "every slot keeps a master that accepts writes"), run)
        }
        let absences: [Absence] = run.outcome.absences.filter { $0.reason != .notMember }
        if run.isFinal { remains = reader.cause(of: absences, in: run.outcome) }
    }

    private init(typicalRunOf result: FaultResult, median: Double, _ model: SystemModel) {
        let typical: TypicalRun? = TypicalRun(in: result.runs.filter(\.downtime.isFinite), median: median)
        self.init(downtimeOf: typical?.run ?? result.runs[0], times: typical?.stageTimes ?? [:], model)
        if let typical, typical.stageTimes == nil, downtime != nil {
            prepend("runs vary widely; in one of \(CauseReader.time(typical.run.downtime)), ")
        }
        if !result.kind.isPlanned, !isFailoverLate, result.runs.contains(where: \.outcome.promoted) {
            noFailover = noFailover.map { "in a typical run, \($0)" }
        }
    }

    /// The run over the limit that is nearest to the p99, which answers show as the tail.
    /// Nil unless the median is within the limit, and the tail is far beyond it.
    private static func slowRun(ifOnlyTailMatters result: FaultResult, median: Double, _ model: SystemModel)
        -> FaultRun?
    {
        let limit: Double = median == 0 ? 0 : result.kind.defaultLimit(in: model)
        let tail: Double = result.downtime.p99.value
        guard median <= limit, tail > max(limit, 2 * median) else { return nil }
        let slow: [FaultRun] = result.runs.filter { $0.downtime.isFinite && $0.avoidableDowntime > limit }
        let target: Double = min(tail, slow.map(\.downtime).max() ?? tail)
        return slow.min { abs($0.downtime - target) < abs($1.downtime - target) }
    }

    private mutating func prepend(_ words: String) {
        cause.text = words + cause.text
        brief = words + brief
        lead = words + lead
    }

    /// The causes of a result's harms: the one of its verdict first, and then the most frequent.
    private static func failures(of result: FaultResult, _ state: ClusterState, _ reader: CauseReader) -> [Cause] {
        if let defect = reader.defect { return [defect] }
        let harm: Harm? = result.verdict.harm
        if harm == .downAlready, let outage = CurrentDowntime(state) {
            return [Cause(.harm(.downAlready), outage.clause)]
        }
        if harm == .doesNotFit { return [Cause(.harm(.doesNotFit), Harm.doesNotFit.phrase)] }
        // The rules look at the moment of the loss. By the end of a run, Kubernetes may have moved the pods.
        if let cause = causeByRules(of: result, state, reader) { return [cause] }

        // Runs that end alike differ in their victims at most, so the first of them is the example.
        let groups: [[FaultRun]] = Dictionary(grouping: result.runs.filter { $0.harm != nil }, by: Ending.init).map(
            \.value)
        func rank(_ runs: [FaultRun]) -> (Int, Int, Int) {
            (runs[0].harm == harm ? 0 : 1, -runs.count, runs[0].outcome.runNumber)
        }
        var counted: [(cause: Cause, runs: Int)] = []
        for runs in groups.sorted(by: { rank($0) < rank($1) }) {
            guard let failure = reader.failure(of: runs[0]) else { continue }
            let cause: Cause = reader.explained(failure, bySavesIn: runs[0].outcome)
            let index: Int = counted.firstIndex { $0.cause.id == cause.id } ?? counted.count
            if index == counted.count { counted.append((cause, 0)) }
            counted[index].runs += runs.count
        }
        if counted.isEmpty, let harm, harm != .tooSlow { return [Cause(.harm(harm), harm.phrase)] }
        return counted.map { cause, runs in
            var cause: Cause = cause
            // The number of runs differs between commands, and adds nothing if nearly all fail.
            if 10 * runs < 9 * result.runs.count {
                cause.text =
                    "in \(result.hasChosenRuns ? "some" : "\(runs) of \(result.runs.count)") runs, \(cause.text)"
            }
            return cause
        }
    }

    private static func causeByRules(of result: FaultResult, _ state: ClusterState, _ reader: CauseReader) -> Cause? {
        // An operator may restore a lost quorum.
        guard (result.verdict.harm ?? result.runs.harm)?.stopsWrites == true else { return nil }
        for fault in result.faults {
            guard let workers = fault.workers, let harm = state.likeliestHarm(of: fault),
                let situation = state.situations.all.first(where: { state.harm(of: fault, in: $0.situation) == harm }),
                var cause = reader.cause(of: harm, losing: workers, in: situation.situation)
            else { continue }
            let isAssumed: Bool = state.kubernetes != nil && !state.model.evidence.workers.isKnown
            let place: String = isAssumed ? " on the assumed workers" : ""
            if !state.situations.isKnown { cause.text = "with some placements\(place), \(cause.text)" }
            return cause
        }
        return nil
    }

    /// The facts that decide the cause of a run's failure.
    private struct Ending: Hashable {
        let harm: Harm?
        let obstacle: Outcome.Obstacle
        let stuck: Set<Absence.Reason>
        let hindrance: FailoverHindrance.Kind?

        init(_ run: FaultRun) {
            harm = run.harm
            obstacle = run.outcome.obstacle
            stuck = Set(run.outcome.absences(.stuck).map(\.reason))
            hindrance = run.outcome.lastDelay?.hindrance?.kind
        }
    }
}

extension FaultResult {
    /// The keys that the worst run loses, and why, as a clause; nil if no run loses any.
    package func lostKeysClause(in model: SystemModel) -> String? {
        let worst: Outcome? = runs.map(\.outcome).filter { $0.missing.contains(.keys) }.max {
            $0.emptiedShards.count < $1.emptiedShards.count
        }
        return worst.map { CauseReader(model).lostKeys(in: $0).text }
    }
}

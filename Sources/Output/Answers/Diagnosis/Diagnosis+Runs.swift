import Assessment
import Capacity
import ClusterModel
import Results
import Statistics
import Studies
import Survival
import SystemModel
import Wording

/// The only place that explains an event. `CauseReader` explains single runs, and this code chooses the runs.
extension Diagnosis {
    init(of event: OverviewEvent, in state: ClusterState) {
        self.init(of: event.result, and: event.otherResults, in: state)
    }

    /// - Parameters:
    ///   - others: the results of the other workers or zones that the event can hit.
    ///   - median: the downtime to explain, ns, if it comes from a larger sample than the result has.
    init(of result: FaultResult, and others: [FaultResult] = [], in state: ClusterState, median: Double? = nil) {
        let reader = CauseReader(state.model)
        let failures: [Cause] = ([result] + others).flatMap { Self.failures(of: $0, state, reader) }
        var distinct: [Cause] = []
        for cause in failures where distinct.count < 2 && !distinct.contains(where: { $0.id == cause.id }) {
            distinct.append(cause)
        }
        if let cause = distinct.joined {
            self.init(.failure, cause, state.model)
            brief = distinct[0].text
            guard !result.isDown, !result.hangs, result.downtime.p50.value > 0 else { return }
            let usual = Diagnosis(downtimeOf: result, median: median ?? result.downtime.p50.value, state.model)
            downtime = usual.text
            stages = usual.stages
            noFailover = usual.noFailover.flatMap { text.contains($0) ? nil : $0 }
            estimate = usual.estimate
        } else if let run = result.runs.first(where: \.isUnfinished) {
            self.init(of: run, in: state.model)
        } else if let run = result.failureIfFull, let fullest = state.model.fullest {
            self.init(of: run, in: fullest)
            prepend("with as much data as fits, ")
        } else {
            self.init(downtimeOf: result, median: median ?? result.downtime.p50.value, state.model)
        }
    }

    /// The diagnosis of a single run.
    init(of run: FaultRun, in model: SystemModel) {
        let reader = CauseReader(model)
        if let cause = reader.failure(of: run) {
            self.init(.failure, cause, model)
            return
        }
        guard run.isUnfinished else {
            self.init(downtimeOf: run, model)
            return
        }
        let absence: Cause? = reader.cause(of: run.outcome.absences(.returning), in: run.outcome)
        self.init(.unfinished, absence ?? Cause("notYet", "the work is still going on"), model)
        prepend("after \(RolloutResult.time(Double(run.length) / 1e9)), ")
    }

    private init(downtimeOf run: FaultRun, _ model: SystemModel) {
        let reader = CauseReader(model)
        if let downtime = reader.downtime(of: run.outcome) {
            self.init(downtime, model)
        } else {
            self.init(kind: .harmless, cause: "none", text: "every slot keeps a master that accepts writes")
        }
        let absences: [Absence] = run.outcome.absences.filter { $0.reason != .notMember }
        if run.isFinal { remains = reader.cause(of: absences, in: run.outcome)?.text }
    }

    private init(_ kind: Kind, _ cause: Cause, _ model: SystemModel) {
        self.init(kind: kind, cause: cause.id, text: cause.text)
        servers = cause.servers.map(model.name(ofProcess:))
        workers = cause.workers
        settings = cause.settings
    }

    private init(_ downtime: DowntimeCauses, _ model: SystemModel) {
        let main: [Cause] = downtime.mainStages.map(\.cause)
        let involved: [Cause] = main + [downtime.noFailover].compactMap(\.self)
        self.init(.downtime, involved.reduce(downtime.longest.cause) { $0.joined(with: $1) }, model)
        var clauses: [String] = main.map(\.text)
        if clauses.count > 1 { clauses[clauses.count - 1] = "and \(clauses[clauses.count - 1])" }
        text = clauses.joined(separator: ", ")
        brief = downtime.longest.cause.text
        stages = downtime.stages.map { Stage(id: $0.cause.id, time: ($0.time / 1e6).rounded()) }
        noFailover = downtime.noFailover?.text
        estimate = downtime.estimate
    }

    /// Explains the median run, or the slowest if only the slow runs matter.
    private init(downtimeOf result: FaultResult, median: Double, _ model: SystemModel) {
        let limit: Double = median == 0 ? 0 : result.kind.defaultLimit(in: model)
        let ended: [FaultRun] = result.runs.filter(\.downtime.isFinite)
        let typical: FaultRun = Self.typicalRun(in: ended, median: median) ?? result.runs[0]
        let slowest: FaultRun = ended.max { $0.downtime < $1.downtime } ?? typical
        let isTail: Bool =
            result.runs.harm == nil && median <= limit && result.downtime.p99.value > max(limit, 2 * median)
            && slowest.avoidableDowntime > limit
        self.init(downtimeOf: isTail ? slowest : typical, model)
        if isTail { prepend("in the slowest run, ") }
        if !isTail, !result.kind.isPlanned, result.runs.contains(where: \.outcome.promoted) {
            noFailover = noFailover.map { "in a typical run, \($0)" }
        }
    }

    /// A failover and a quick restart can take equally long, so the median run itself may be an unusual one. This is
    /// the run nearest to the median that has the most common main delay of the nearer half.
    private static func typicalRun(in runs: [FaultRun], median: Double) -> FaultRun? {
        let nearest = runs.sorted { abs($0.downtime - median) < abs($1.downtime - median) }.prefix(runs.count / 2 + 1)
        let reasons: [Delay.Reason?] = nearest.map { run in run.outcome.delays.max { $0.time < $1.time }?.reason }
        let counts: [Delay.Reason?: Int] = Dictionary(reasons.map { ($0, 1) }, uniquingKeysWith: +)
        let most: Int? = counts.values.max()
        return zip(nearest, reasons).first { _, reason in counts[reason] == most }?.0
    }

    private mutating func prepend(_ words: String) {
        text = words + text
        brief = words + brief
    }

    /// The causes of a result's harms: the one of its verdict first, and then the most frequent.
    private static func failures(of result: FaultResult, _ state: ClusterState, _ reader: CauseReader) -> [Cause] {
        if let defect = reader.defect { return [defect] }
        let harm: Harm? = result.verdict.harm
        if harm == .downAlready, let outage = CurrentDowntime(state) { return [Cause("downAlready", outage.clause)] }
        if harm == .doesNotFit, let overload = Overload(state.model) { return [Cause("doesNotFit", overload.verdict)] }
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
            guard let cause = reader.failure(of: runs[0]) else { continue }
            let index: Int = counted.firstIndex { $0.cause.id == cause.id } ?? counted.count
            if index == counted.count { counted.append((cause, 0)) }
            counted[index].runs += runs.count
        }
        if counted.isEmpty, let harm, harm != .tooSlow { return [Cause(harm.rawValue, harm.phrase)] }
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
            if !state.situations.isKnown { cause.text = "with some placements, \(cause.text)" }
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
    func lostKeysClause(in model: SystemModel) -> String? {
        let worst: Outcome? = runs.map(\.outcome).filter { $0.missing.contains(.keys) }.max {
            $0.emptiedShards.count < $1.emptiedShards.count
        }
        return worst.map { CauseReader(model).lostKeys(in: $0).text }
    }
}

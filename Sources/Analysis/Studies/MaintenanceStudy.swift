package import Assessment
import ClusterModel
import DiscreteEvent
import Experiments
import Kubernetes
import Runbook
package import Statistics
package import Survival
package import SystemModel

/// The downtime of rolling restarts and drains: in total, in the worst shard and per pod. Each is simulated with and
/// without a failover before each stop, and with and without a PDB.
package struct MaintenanceStudy: Sendable {
    package typealias Work = Maintenance

    package struct Case: Sendable {
        package let work: Work
        /// A preStop hook hands the master's role over.
        package let failoverFirst: Bool
        /// A PDB is added that allows one disruption at a time.
        package let hasBudget: Bool
    }

    /// How a restart or drain ends.
    package enum End: String, Sendable {
        case done
        /// It finishes in no run, and nothing changes any more: a pod is unschedulable, or a PDB blocks an eviction.
        case never = "never done"
        /// Still in progress at the horizon.
        case underWay = "longer than was watched"
        case nobodyReplaced = "nobody is replaced"
    }

    package struct Row: Sendable {
        package let work: Case
        /// The time in which some slot has no master that accepts writes.
        package let anySlot: Durations
        /// The downtime of the worst slots.
        package let worstSlot: Durations
        /// For each pod, the mean downtime of the slots that it served last, ns.
        package let byPod: [Estimate]
        /// For each pod, the mean part of `anySlot` in which it was the last server of the longest-waiting slots, ns.
        /// The values sum to the mean of `anySlot` if the downtime ends in every run.
        package let caused: [Estimate]
        /// Here, recovered also requires that the maintenance has finished.
        package let aftermath: Aftermath
        package let done: Share
        /// From its beginning until a restart's last pod is Ready again, or a drained worker is empty.
        package let length: Durations?
        /// The problems that remain at the end; nil if there are none.
        package let remains: EndState?
        package let end: End
        /// The drained worker had no pod in any run.
        package let evictsNoPod: Bool
        package let drift: Drift?
    }

    package let rows: [Row]
    package let pods: [String]
    package let isComplete: Bool

    package static func cases(_ model: SystemModel) -> [Case] {
        let faults = StandardFaults(model)
        let hasSeveralSets = (faults.model.kubernetes?.roster.sets.count ?? 0) > 1
        let restarts: [Work] = hasSeveralSets ? [.rollingRestart, .restartInTurn] : [.rollingRestart]
        let upgrades: [Work] = SampleSize(model).isLarge ? [] : [.upgrade(workers: faults.occupied)]
        // The controller ignores PDBs, so a rolling restart is the same with one.
        let budgets = faults.model.kubernetes?.hasPDB == true ? [false] : [false, true]
        let works =
            restarts.map { ($0, [false]) } + faults.occupied.map { (.drain(workers: [$0]), budgets) }
            + upgrades.map { ($0, [false]) }
        // Masters that have their own failover hook always use it.
        let hooks = faults.model.kubernetes?.handsOver == true ? [false] : [false, true]
        return works.flatMap { work, budgets in
            budgets.flatMap { budget in
                hooks.map { Case(work: work, failoverFirst: $0, hasBudget: budget) }
            }
        }
    }

    /// The model's servers must be pods.
    package init(_ model: SystemModel, _ effort: Effort) {
        let cases = MaintenanceStudy.cases(model)
        var rows: [Row] = []
        for work in cases {
            guard let row = MaintenanceStudy.row(model, work, effort) else { break }
            rows.append(row)
        }
        self.rows = rows
        let faults = StandardFaults(model)
        pods = (0..<model.shape.nodes).map(faults.name(of:))
        isComplete = rows.count == cases.count
    }

    package static func row(_ model: SystemModel, _ work: Case, _ effort: Effort) -> Row? {
        guard let deployment = model.kubernetes else { return nil }
        let changed = work.hasBudget ? model.withPDBs([deployment.oneAtATime]) : model
        let goal = MaintenanceGoal(work: work.work, deployment: deployment)
        var steps = [Scenario.Step(at: 0, action: work.work.action)]
        if work.failoverFirst { steps.insert(Scenario.Step(at: 0, action: .handOverBeforeStop), at: 0) }
        let scenario = Scenario(
            name: work.work.name, question: work.work.name, parameters: [], timeline: steps,
            horizon: Maintenance.longestHorizon(model) + work.work.waitingTime(model))
        guard let results = watch(changed, scenario, goal, effort) else { return nil }
        guard let anySlot = Durations(results.map(\.outcome.anySlotOutage)),
            let worst = Durations(results.map(\.outcome.worstSlotOutage)),
            let aftermath = Aftermath(
                results.map(\.outcome), hasRecovered: results.map { $0.isDone && $0.outcome.recovered }),
            let done = Share(results.count(where: \.isDone), of: results.count)
        else { return nil }
        let pods = 0..<model.shape.nodes
        let isStuck = results.allSatisfy { $0.isDone || $0.isOver }
        let end: End
        if goal.replacesNoPod {
            end = .nobodyReplaced
        } else if done.count > 0 {
            end = .done
        } else {
            end = isStuck ? .never : .underWay
        }
        return Row(
            work: work, anySlot: anySlot, worstSlot: worst,
            byPod: pods.compactMap { pod in Summary(results.map { $0.byPod[pod] })?.meanEstimate() },
            caused: pods.compactMap { pod in Summary(results.map { $0.caused[pod] })?.meanEstimate() },
            aftermath: aftermath, done: done,
            length: goal.replacesNoPod ? nil : Durations(results.map { $0.doneAt.map(Double.init) ?? .infinity }),
            remains: EndState(results.map(\.remains)),
            end: end,
            evictsNoPod: goal.isDrain && results.allSatisfy { $0.outcome.victims.isEmpty && $0.isDone },
            drift: Drift(results.map(\.situations), in: ClusterState(model)))
    }

    /// The result of one run of a restart or drain.
    private struct RunSummary: Sendable {
        var outcome: Outcome
        var byPod: [Double]
        var caused: [Double]
        var isDone: Bool
        var doneAt: Int64?
        /// The maintenance has finished and the cluster has had time to recover, or nothing changes any more.
        var isOver: Bool
        /// Set for the first runs only.
        var remains: String?
        var situations: (first: Situation, last: Situation?)
    }

    /// Runs every run until it is over.
    private static func watch(
        _ model: SystemModel, _ scenario: Scenario, _ goal: MaintenanceGoal, _ effort: Effort
    ) -> [RunSummary]? {
        let (reader, fresh) = (EndStateReader(model, scenario), MaintenanceObserver(goal, settling: model))
        return effort.map(model, scenario) { simulation, index in
            simulation.recorder.keepsServing = true
            var watch = fresh
            let outcome = simulation.replicate(index, observedBy: &watch, from: -1)
            let horizon = simulation.timeSinceFault
            let changes = simulation.recorder.servingChanges
            var caused = [Double](repeating: 0, count: simulation.processCount)
            for span in UnservedSpan.all(changes, victims: outcome.victims, until: horizon) where span.server >= 0 {
                caused[span.server] += Double(span.until - span.from)
            }
            return RunSummary(
                outcome: outcome, byPod: downtimeByPod(changes, pods: simulation.processCount, until: horizon),
                caused: caused, isDone: goal.isReached(outcome, simulation), doneAt: watch.doneAt,
                isOver: watch.canStop,
                remains: index < EndState.inspectedRuns ? reader.sentence(simulation, outcome) : nil,
                situations: (simulation.firstSituation, simulation.lastSituation))
        }
    }

    /// The downtime of each slot range, ns, attributed to the pod that served it last.
    static func downtimeByPod(_ changes: [ServingChange], pods: Int, until end: Int64) -> [Double] {
        var charged = [Double](repeating: 0, count: pods)
        let parts = (changes.map(\.part).max() ?? -1) + 1
        for part in 0..<parts {
            var (server, since) = (-1, Int64.max)
            for change in changes where change.part == part {
                if change.process >= 0 {
                    if server >= 0, since < change.time {
                        charged[server] += Double(max(change.time, 0) - max(since, 0))
                    }
                    (server, since) = (change.process, .max)
                } else if since == .max {
                    since = change.time
                }
            }
            if server >= 0, since < end { charged[server] += Double(end - max(since, 0)) }
        }
        return charged
    }
}

extension Maintenance {
    package var name: String {
        switch self {
        case .rollingRestart: "rolling restart"
        case .restartInTurn: "rolling restart of one StatefulSet after another"
        case .upgrade: "upgrade of all workers"
        case .drain(let workers): "drain of \(EndStateReader.list(workers))"
        }
    }
}

extension KubernetesDeployment {
    /// Every master hands its role to a replica before it stops, by its own preStop hook.
    package var handsOver: Bool {
        stops.allSatisfy { stop in
            stop.hook.contains { if case .failover = $0 { true } else { false } }
        }
    }
}

extension MaintenanceStudy {
    /// The events of the overview that the study is about.
    package static let events: Set<FaultKind> = Set(FaultKind.allCases.filter(\.isPlanned))

    /// The downtime of a rolling restart before and after a plan or, if that stays the same, of the worst other work.
    package func effect(ofChangeTo changed: SystemModel, _ effort: Effort) -> Measure? {
        let plain = rows.filter { !$0.work.failoverFirst && !$0.work.hasBudget && $0.end == .done }
        let restart = plain.first { $0.work.work == .rollingRestart }
        // The order of evictions decides a drain's downtime, so its median may show nothing.
        let worst = plain.filter { $0.work.work != .rollingRestart }.max { $0.anySlot.p90.value < $1.anySlot.p90.value }
        let measures = [restart, worst].compactMap(\.self).lazy.compactMap { before -> Measure? in
            guard let after = Self.row(changed, before.work, effort) else { return nil }
            let isRestart = before.work.work == .rollingRestart
            let quantile: KeyPath<Durations, Estimate> = isRestart ? \.p50 : \.p90
            return Measure(
                name:
                    "some slot takes no writes during "
                    + (isRestart ? "a rolling restart, p50" : "the \(before.work.work.name), p90"),
                unit: .duration, isBetterWhenSmaller: true, before: before.anySlot[keyPath: quantile],
                after: after.anySlot[keyPath: quantile])
        }
        var first: Measure?
        for measure in measures {
            if measure.effect == .better { return measure }
            first = first ?? measure
        }
        return first
    }
}

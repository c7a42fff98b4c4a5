package import Assessment
import ClusterModel
import Statistics
import SystemModel

/// Finds the repair of a damaged cluster, for `what-if`, `run`, `replay` and the overview.
///
/// Each run lets the damage happen, waits as an operator would, and is then repaired from its own state by a
/// `RepairRun`. The first run also decides whether replicas take over before their masters are brought back. The result
/// has the steps that most runs took.
package struct RepairSearch: Sendable {
    private let damage: Damage
    private let effort: Effort

    /// The time that an operator needs to diagnose the fault, ns after it.
    static let delay: Int64 = 60_000_000_000

    private struct Result: Sendable {
        let steps: [RepairStep]
        let skipped: Set<RepairStep.Action>
        let couldPromoteFirst: Bool
        let stopsWrites: Bool
        let at: Int64
        /// The downtime from the first step on, ns; infinite if writes don't resume.
        let delay: Double
        let outcome: Outcome

        var works: Bool { delay.isFinite }
    }

    package init(_ damage: Damage, _ effort: Effort) {
        self.damage = damage
        self.effort = effort
    }

    /// Nil if none of the runs needs a repair.
    ///
    /// - Parameter runs: the numbers of the runs to repair, of which a few are used.
    package func plan(runs: [Int]) throws(Interrupted) -> RepairPlan? {
        let numbers = Array(runs.prefix(2 * SampleSize(damage.model).pilotRuns))
        guard let number = numbers.first else { return nil }
        var first: Result = try simulate([number], promotesFirst: false, skipping: [])[0]
        var promotesFirst: Bool = false
        // With a drawn placement, the replicas to promote have no names.
        if first.couldPromoteFirst, damage.model.kubernetes.map({ $0.placement != nil }) ?? true {
            let other: Result = try simulate([number], promotesFirst: true, skipping: first.skipped)[0]
            promotesFirst = isBetter(other, than: first)
            if promotesFirst { first = other }
        }
        let others = try simulate(Array(numbers.dropFirst()), promotesFirst: promotesFirst, skipping: first.skipped)
        return plan(of: ([first] + others).filter(needsRepair))
    }

    /// A scenario may keep servers away on purpose, but a real cluster should get all of them back.
    private func needsRepair(_ result: Result) -> Bool {
        result.stopsWrites || !result.steps.isEmpty || !result.outcome.recovered
            || (damage.isObserved && result.outcome.absences.contains { $0.outlook != .returning })
    }

    /// The repair that works, then the one that loses less, then the one that can lose nothing, then the faster one.
    private func isBetter(_ one: Result, than other: Result) -> Bool {
        if one.works != other.works { return one.works }
        let emptied: [Int] = [one, other].map(\.outcome.emptiedShards.count)
        if emptied[0] != emptied[1] { return emptied[0] < emptied[1] }
        // Chance decides about a second of writes.
        let noise: Double = damage.model.underLoad.environment.load * Double(damage.model.shape.masters)
        if abs(one.outcome.writesLost - other.outcome.writesLost) > noise {
            return one.outcome.writesLost < other.outcome.writesLost
        }
        // A server without Kubernetes may be impossible to start, so the commands should not wait for it.
        let startFirst: [Bool] = [one, other].map { if case .start? = $0.steps.first?.action { true } else { false } }
        if startFirst[0] != startFirst[1] { return startFirst[1] }
        let areSafe: [Bool] = [one, other].map { $0.steps.allSatisfy { $0.loss == .none } }
        return areSafe[0] != areSafe[1] ? areSafe[0] : one.delay < other.delay
    }

    // MARK: Runs

    private func simulate(_ numbers: [Int], promotesFirst: Bool, skipping known: Set<RepairStep.Action>)
        throws(Interrupted) -> [Result]
    {
        var scenario: Scenario = damage.scenario
        scenario.horizon = RemoteControl.scenario.horizon
        // An idle cluster loses no writes.
        let results: [Result]? = effort.map(damage.model.underLoad, scenario, numbers: numbers) { simulation, number in
            var skipped: Set<RepairStep.Action> = known
            while true {
                let control = RemoteControl(following: simulation, run: number)
                damage.recreate(control)
                awaitOperator(control)
                let (at, downtime) = (Int64(control.elapsedSeconds.rounded()) * 1_000_000_000, control.downtime)
                let stopsWrites: Bool = simulation.refusesWrites
                var run = RepairRun(control, damage, promotesFirst: promotesFirst, skipping: skipped)
                run.repair()
                let useless: [RepairStep.Action] = run.uselessSteps
                skipped.formUnion(useless)
                guard useless.isEmpty || simulation.isAbandoned else { continue }
                let delay: Double = simulation.refusesWrites ? .infinity : Double(control.downtime - downtime)
                return Result(
                    steps: run.steps, skipped: skipped, couldPromoteFirst: run.couldPromoteFirst,
                    stopsWrites: stopsWrites, at: at, delay: delay, outcome: control.finish())
            }
        }
        guard let results else { throw Interrupted() }
        return results
    }

    /// Waits until the faults are over, something is broken, and Kubernetes has done its part.
    private func awaitOperator(_ control: RemoteControl) {
        let world: ClusterSimulation = control.simulation
        let end: Int64 = damage.scenario.timeline.map { $0.at + ($0.action.duration ?? 0) }.max() ?? 0
        let diagnosis: Int64 = max(Self.delay, 3_000_000 * damage.model.longestNodeTimeout)
        control.advance(seconds: Double(end + diagnosis) / 1e9)
        let deadline: Double = control.elapsedSeconds + RepairRun.longestWait
        while control.elapsedSeconds < deadline, !world.isAbandoned {
            let absences: [Absence] = control.conditions.compactMap(\.absence).filter { $0.reason != .notMember }
            let isBusy: Bool =
                absences.contains { $0.outlook == .returning } || world.hasStoppingServer || world.hasBootingWorker
                || world.hasRestartedServer(within: Self.delay / 3)
            let mayStillBreak: Bool = control.elapsedSeconds * 1e9 < Double(damage.scenario.horizon)
            guard (isBusy && !world.isInLoop) || (mayStillBreak && absences.isEmpty && !world.refusesWrites) else {
                return
            }
            control.advance(seconds: 5)
        }
    }

    // MARK: The result

    private func plan(of results: [Result]) -> RepairPlan? {
        let wording = RepairWording(damage)
        let worded: [[RepairPlan.Step]] = results.map { $0.works ? $0.steps.map(wording.step) : [] }
        let commands: [[[String]]] = worded.map { $0.map(\.commands) }
        func rank(_ index: Int) -> (Int, Int, Int) {
            (worded[index].isEmpty ? 0 : 1, commands.count { $0 == commands[index] }, -index)
        }
        guard let usual = results.indices.max(by: { rank($0) < rank($1) }),
            let recovered = Share(results.count(where: \.works), of: results.count),
            let outage = Durations(results.map(\.outcome.anySlotOutage))
        else { return nil }
        let result: Result = results[usual]
        let alike: [Result] = results.indices.filter { commands[$0] == commands[usual] }.map { results[$0] }
        var steps: [RepairStep] = result.works ? result.steps : []
        // A step can lose writes if it did in any run.
        for index in steps.indices where steps[index].loss != .keys {
            let losses: [RepairPlan.Loss] = alike.compactMap { $0.steps.dropFirst(index).first?.loss }
            steps[index].loss = [.keys, .writes].first(where: losses.contains) ?? .none
        }
        let absences: [Absence] = result.outcome.absences.filter { $0.outlook != .returning && $0.reason != .notMember }
        let cause: String? = CauseReader(damage.namedModel).cause(of: absences, in: result.outcome)?.text
        let hasOtherVictims: Bool = results.contains { $0.outcome.victims != result.outcome.victims }
        let restsOnRoles: Bool = steps.contains { $0.action.dependsOnRoles }
        return RepairPlan(
            steps: steps.map(wording.step), stopsWrites: result.stopsWrites, at: result.at, recovered: recovered,
            outage: outage, delay: result.works ? Durations(alike.map(\.delay))?.p50.value : nil,
            remains: cause ?? (result.works ? nil : result.outcome.obstacle.rawValue),
            abandonedWorkers: Set(steps.flatMap(\.abandonedWorkers)).sorted(),
            emptiedShards: result.outcome.emptiedShards.map { damage.names[$0] },
            isExample: !damage.isObserved
                && ((hasOtherVictims && alike.count < results.count)
                    || (restsOnRoles && damage.model.evidence.roles.source == .assumed))
        )
    }
}

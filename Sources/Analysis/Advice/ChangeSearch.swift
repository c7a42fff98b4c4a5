package import Assessment
import ClusterModel
import Kubernetes
import RedisCluster
import Statistics
import Survival
package import SystemModel

/// Finds the change that improves a scenario's figure most, using the forecast's random numbers.
package struct ChangeSearch {
    /// The result of one run.
    package struct End: Sendable {
        /// The cluster has recovered.
        package var hasRecovered: Bool
        /// Recovered with nothing missing: no replica, pod or eviction.
        package var isFullyRecovered: Bool
        /// The time in which some slot has no master that accepts writes, ns; infinite if it does not end.
        package var outage: Double

        package init(hasRecovered: Bool, isFullyRecovered: Bool, outage: Double) {
            self.hasRecovered = hasRecovered
            self.isFullyRecovered = isFullyRecovered
            self.outage = outage
        }

        init(_ outcome: Outcome) {
            self.init(
                hasRecovered: outcome.recovered, isFullyRecovered: outcome.recovered && outcome.missing.isEmpty,
                outage: outcome.anySlotOutage)
        }
    }

    /// The most serious problem, which the search tries to improve.
    private enum Goal: CaseIterable {
        case well, whole, outage

        func measure(_ before: [End], _ after: [End]) -> Measure? {
            guard let one = estimate(before), let other = estimate(after) else { return nil }
            return switch self {
            case .well:
                Measure(name: "all is well again", unit: .share, isBetterWhenSmaller: false, before: one, after: other)
            case .whole:
                Measure(
                    name: "nothing is missing at the end", unit: .share, isBetterWhenSmaller: false, before: one,
                    after: other)
            case .outage:
                Measure(
                    name: "some slot takes no writes, p50", unit: .duration, isBetterWhenSmaller: true, before: one,
                    after: other)
            }
        }

        private func estimate(_ ends: [End]) -> Estimate? {
            switch self {
            case .well: Share(ends.count(where: \.hasRecovered), of: ends.count)?.estimate
            case .whole: Share(ends.count(where: \.isFullyRecovered), of: ends.count)?.estimate
            case .outage: Durations(ends.map(\.outage))?.p50
            }
        }
    }

    /// A downtime below this is not worth reducing, ns.
    private static let negligible = 100e6
    /// Runs per change: enough to distinguish always from never, and one second from ten.
    package static let least = 12
    private static let most = 40
    /// The search may use 25 % as many runs as the forecast, and up to `few` runs in any case, since these are quick.
    private static let part = 4
    private static let few = 4 * least

    private let model: SystemModel
    private let scenario: Scenario
    private let before: [End]
    /// The total number of runs that all changes may use.
    private let budget: Int
    private let reader: ChangeReader?
    private var homes: [DataDirectory]?

    /// - Parameters:
    ///   - before: the forecast's runs, in order.
    ///   - homes: where the servers keep nodes.conf; without them a claim is proposed, but not written into files.
    package init(
        _ model: SystemModel, _ scenario: Scenario, before: [End], homes: [DataDirectory]? = nil,
        reader: ChangeReader? = nil
    ) {
        self.model = model
        self.homes = homes
        self.reader = reader
        self.scenario = scenario
        self.before = before
        budget = max(before.count / ChangeSearch.part, min(before.count, ChangeSearch.few))
    }

    /// For a question that covers more than this scenario and takes many times as long. Nil if interrupted.
    package init?(_ model: SystemModel, _ scenario: Scenario, reader: ChangeReader? = nil, _ effort: Effort) {
        let count = min(effort.replications, ChangeSearch.most)
        guard count >= ChangeSearch.least, let outcomes = effort.outcomes(model, scenario, count: count) else {
            return nil
        }
        self.model = model
        self.reader = reader
        self.scenario = scenario
        before = outcomes.map(End.init)
        budget = 3 * count
    }

    /// Nil if nothing helps beyond chance, or if the runs are too few to tell.
    package func best(_ effort: Effort) -> BestChange? {
        guard budget >= ChangeSearch.least, let goal else { return nil }
        let candidates = Array(proposals(for: goal).prefix(budget / ChangeSearch.least))
        guard !candidates.isEmpty else { return nil }
        let each = min(ChangeSearch.most, budget / candidates.count)
        var tried: [(Proposal, BestChange)] = []
        for proposal in candidates {
            guard let outcomes = effort.outcomes(proposal.model, scenario, count: each) else { return nil }
            if let change = change(proposal, goal, outcomes.map(End.init)) { tried.append((proposal, change)) }
        }
        // The advisor simulates every standard fault twice, which would take a large cluster longer than the question.
        let isLarge = SampleSize(model).isLarge
        let advisor = Advisor(Assessment(ClusterState(model), effort), reader: reader, runs: isLarge ? 1 : nil)
        return try? advisor.bestHarmless(of: tried, needsGain: goal == .outage && isOneGracefulStop && !isLarge)
    }

    /// A deletion, a restart or a drain, whose downtime `advise` measures too.
    private var isOneGracefulStop: Bool { scenario.timeline.map(\.action.impact) == [.gracefulStop] }

    /// Nil if the change improves the figure by making something else worse.
    private func change(_ proposal: Proposal, _ goal: Goal, _ after: [End]) -> BestChange? {
        let isHarmful = Goal.allCases.prefix { $0 != goal }.contains {
            $0.measure(before, after)?.effect == .worse
        }
        guard !isHarmful, let measure = goal.measure(before, after) else { return nil }
        var change = BestChange(title: proposal.title, measure: measure, apply: proposal.apply)
        // Its many steps are left to `advise`.
        if proposal.kind == .ownClaims {
            change = BestChange(title: proposal.title, measure: measure)
        } else if [.handOver, .dataBeforeNext, .safeDrain, .spareWorker].contains(proposal.kind) {
            change = BestChange(title: proposal.title, measure: measure, apply: proposal.apply, command: nil)
        }
        change.trial = trial(proposal.model, proposal.names, scenario, after)
        return change
    }

    private func trial(
        _ model: SystemModel, _ names: [String]?, _ scenario: Scenario, _ ends: [End]
    ) -> BestChange.Trial? {
        guard let outage = Durations(ends.map(\.outage))?.p50.value else { return nil }
        let order = ends.indices.sorted { (ends[$0].outage, $0) < (ends[$1].outage, $1) }
        return BestChange.Trial(
            model: model, scenario: scenario, names: names, replication: order[order.count / 2], outage: outage)
    }

    private var goal: Goal? {
        if before.contains(where: { !$0.hasRecovered }) { return .well }
        if before.contains(where: { !$0.isFullyRecovered }) { return .whole }
        guard let outage = Durations(before.map(\.outage)) else { return nil }
        return outage.p50.value > ChangeSearch.negligible ? .outage : nil
    }

    // MARK: Candidate changes

    /// The proposals that fit the scenario, the most promising first.
    private func proposals(for goal: Goal) -> [Proposal] {
        let actions = scenario.timeline.map(\.action)
        let runsHooks = actions.contains { $0.impact == .gracefulStop }
        let isRollout = actions.contains { if case .rollingRestart = $0 { true } else { false } }
        let drained = actions.flatMap(\.drainedWorkers)
        let isAboutEvictions = !drained.isEmpty && goal != .whole
        let usual = StandardFaults(model).deployment?.files.map { DataDirectory(directory: $0.directory, volume: nil) }
        let all = Proposals(ClusterState(model), homes: homes ?? usual ?? [], reader: reader)
        let first: [Proposal.Kind] = [
            .connection, .lazyFlush, .handOver, .dataBeforeNext, .safeDrain, .ownClaims, .spareWorker,
        ]
        let fitting = all.all.filter { proposal in
            guard proposal.insteadOf == nil else { return false }
            switch proposal.kind {
            case .connection, .ownClaims, .lazyFlush: return true
            case .handOver: return runsHooks
            case .dataBeforeNext: return isRollout || isAboutEvictions && all.faults.deployment?.hasPDB == true
            case .safeDrain: return isAboutEvictions
            // Pods stay bound to a dead worker, however many other workers there are.
            case .spareWorker: return false
            case .disruptionBudget, .nodeTimeout, .moreProcessor: return false
            case .minReplicas: return model.conf.minReplicasToWrite > 0
            // Placement decides whether a fault is survived. A newly added worker would be the only one that keeps its
            // power.
            case .anotherWorker, .anotherWorkerThenReplicas:
                return !hitsEveryMachine && canEnumeratePlacements && goal == .well
            default: return canEnumeratePlacements && goal == .well
            }
        }
        let spare = goal == .outage ? nil : drained.first.flatMap(all.spareWorker)
        let leading = fitting.filter { first.contains($0.kind) }
        return leading + [spare].compactMap(\.self) + fitting.filter { !first.contains($0.kind) }
    }

    private var hitsEveryMachine: Bool {
        let hit = scenario.timeline.map(\.action).filter { $0.impact == .poweredOff }.flatMap(\.machines)
        return Set(hit).isSuperset(of: StandardFaults(model).machines)
    }

    /// With an unknown placement, all placements of many pods would have to be enumerated; `advise` does that.
    private var canEnumeratePlacements: Bool {
        guard let deployment = StandardFaults(model).deployment else { return true }
        return deployment.placement != nil || model.shape.nodes <= 12
    }
}

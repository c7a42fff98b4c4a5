package import Assessment
import RedisCluster
import Statistics
import Survival
import SystemModel
import Wording

/// Decides which changes help a cluster. Every command that recommends a change asks it.
///
/// A proposal is first compared on the faults that it targets. Only one that is about to be advised is compared on all
/// the others too.
package final class Advisor {
    package let before: Assessment
    /// Nil if changes are not ranked by the downtime that they save in a year.
    package let year: YearOutlook?
    let homes: [DataDirectory]
    private let processor: CPUProposal?
    let reader: ChangeReader?
    /// The model includes earlier steps. The reader knows only the original files, so it only validates changes.
    var followsOtherSteps = false
    /// Runs per fault in a comparison, and in one whose result is promising but not yet proven.
    private let runs: (usual: Int, most: Int)

    /// - Parameters:
    ///   - homes: where the servers keep nodes.conf, by set of the roster; without them no claim is proposed.
    ///   - processor: a CPU limit that lets servers load faster, if there is one.
    ///   - reader: reads the model's files again with a change in them.
    ///   - runs: per fault in a comparison. By default it does not depend on the effort, so that all commands agree.
    package init(
        _ before: Assessment, homes: [DataDirectory] = [], processor: CPUProposal? = nil, reader: ChangeReader? = nil,
        runs: Int? = nil, year: YearOutlook? = nil
    ) {
        self.year = year
        (self.before, self.homes, self.processor, self.reader) = (before, homes, processor, reader)
        let size = SampleSize(before.model)
        self.runs = (runs ?? size.comparisons, runs ?? (size.isLarge ? 1 : 4) * size.comparisons)
    }

    var model: SystemModel { before.model }

    /// Everything that could be changed, whether or not it helps.
    package var proposals: [Proposal] {
        Proposals(before.state, homes: homes, processor: processor, reader: followsOtherSteps ? nil : reader).all
    }

    // MARK: One proposal

    /// Compares a proposal on the faults that it targets and, if it helps with these, on all others.
    package func judge(_ proposal: Proposal) throws(Interrupted) -> JudgedProposal {
        try complete(try judgeOnTargets(proposal))
    }

    /// Compares a proposal on all faults, even if it helps with none of them.
    func judgeOnAll(_ proposal: Proposal) throws(Interrupted) -> JudgedProposal {
        try withFailbackIfNeeded(proposal) { proposal throws(Interrupted) in
            let judged = JudgedProposal(proposal: proposal, measures: [], after: before.assessing(proposal.model))
            return try compare(judged, on: Comparison.kinds)
        }
    }

    /// A change that would let maintenance undo today's safety is judged together with the failback job.
    func judgeOnTargets(_ proposal: Proposal) throws(Interrupted) -> JudgedProposal {
        var judged = try withFailbackIfNeeded(proposal, judge: compareOnTargets)
        if proposal.insteadOf == nil { judged.year = year?.after(proposal.kind, judged.after) }
        return judged
    }

    private func withFailbackIfNeeded(
        _ proposal: Proposal, judge: (Proposal) throws(Interrupted) -> JudgedProposal
    ) throws(Interrupted) -> JudgedProposal {
        let judged = try judge(proposal)
        guard judged.tradeOffs.contains(where: \.measuresDrift), let job = FailbackProposal(before.state) else {
            return judged
        }
        return try judge(job.added(to: proposal))
    }

    private func compareOnTargets(_ proposal: Proposal) throws(Interrupted) -> JudgedProposal {
        let (before, after) = (baseline(of: proposal), before.assessing(proposal.model))
        var judged = JudgedProposal(proposal: proposal, measures: [], after: after)
        let (kinds, comparison) = (proposal.kind.targets, Comparison(before: before, after: after, runs: runs.usual))
        // The protocol's rules dismiss many changes without a simulation.
        judged.measures = comparison.exactMeasures(of: kinds)
        noteNewlyFatal(&judged, before.state)
        let isPointless = proposal.kind.onlyMovesServers && !after.state.hasFewerFatalLosses(than: before.state)
        if isPointless || judged.verdict == .harms && proposal.kind != .connection { return judged }
        let extra = try ExtraMeasures(model: model, effort: before.effort.with(replications: runs.usual)).of(proposal)
        judged.measures = try comparison.measures(of: kinds) + extra
        if judged.verdict == .useless, runs.most > runs.usual, judged.measures.contains(where: \.isPromising) {
            judged.measures = try Comparison(before: before, after: after, runs: runs.most).measures(of: kinds) + extra
        }
        return judged
    }

    private func baseline(of proposal: Proposal) -> Assessment { proposal.insteadOf.map(before.assessing) ?? before }

    func complete(_ judged: JudgedProposal) throws(Interrupted) -> JudgedProposal {
        guard judged.isAdvised, !judged.isComplete, judged.proposal.insteadOf == nil else { return judged }
        return try compare(judged, on: Comparison.kinds.filter { !judged.proposal.kind.targets.contains($0) })
    }

    func compare(_ judged: JudgedProposal, on kinds: [FaultKind]) throws(Interrupted) -> JudgedProposal {
        var judged = judged
        judged.measures += try Comparison(before: before, after: judged.after, runs: runs.usual).measures(of: kinds)
        noteNewlyFatal(&judged, before.state)
        try checkFiles(of: &judged)
        judged.isComplete = true
        return judged
    }

    /// Writes the change into the user's files, and notes what applying them costs.
    func checkFiles(of judged: inout JudgedProposal) throws(Interrupted) {
        let (files, later) = (judged.proposal.files, judged.proposal.filesAfterSteps)
        if files.restartsPods {
            judged.proposal.rolloutDowntime = try before.results(of: .rollingRestart, runs: runs.usual).worst?.downtime
                .p50.value
        }
        guard let reader else { return }
        if !later.isEmpty { judged.proposal.linesAfterSteps = reader(later).lines }
        guard !files.isEmpty else { return }
        let reading = reader(files)
        judged.proposal.fileLines = reading.lines
        // The original files lack the new workers, so their pods would seem to have no room.
        guard !followsOtherSteps || judged.proposal.kind != .workerPerPod else { return }
        judged.problems += reading.problems()
    }

    /// A change must not make a safe worker or zone fatal. The exception is a change of roles that makes every worker
    /// safe, and only moves the fatal zone.
    private func noteNewlyFatal(_ judged: inout JudgedProposal, _ now: ClusterState) {
        let then = judged.after.state
        // A repair is not blamed for problems that the missing server was hiding.
        guard judged.proposal.kind != .connection, now.situations.isKnown, then.situations.isKnown else { return }
        let (old, new) = (now.fatalLosses, then.fatalLosses)
        let existing = Set(now.losses.map(\.placeName)).subtracting(old.map(\.placeName))
        let added = new.filter { existing.contains($0.placeName) }
        let spared = old.filter { fault in !new.contains { $0.placeName == fault.placeName } }
        let sparedZones = spared.filter { $0.kind == .loseZone }
        func clause(_ added: [Fault], _ spared: [Fault]) -> String {
            "the loss of \(Phrase.list(added.map(\.placeName), "or")) becomes fatal"
                + (spared.isEmpty ? "" : ", instead of \(Phrase.list(spared.map(\.placeName)))")
        }
        let makesWorkersSafe = spared.contains { $0.kind == .loseWorker } && new.allSatisfy { $0.kind == .loseZone }
        if !added.isEmpty, judged.proposal.kind.isFree, makesWorkersSafe, added.count <= sparedZones.count {
            judged.tradeOff = clause(added, sparedZones)
        } else {
            judged.problems = added.map { clause([$0], spared) }
        }
    }

    /// The best of the given changes that harms nothing else; nil if there is none.
    ///
    /// - Parameters:
    ///   - tried: each proposal with its effect on the caller's own question.
    ///   - needsGain: the advisor must find the change helpful too, because it measures the same figure.
    func bestHarmless(of tried: [(Proposal, BestChange)], needsGain: Bool) throws(Interrupted) -> BestChange? {
        var left = tried
        while var best = BestChange.best(of: left.map(\.1)),
            let index = left.firstIndex(where: { $0.1.title == best.title })
        {
            let proposal = left.remove(at: index).0
            let judged = needsGain ? try judge(proposal) : try judgeOnAll(proposal)
            guard needsGain ? judged.isAdvised : judged.verdict != .harms else { continue }
            (best.price, best.proposal) = (judged.tradeOffs.first, judged.proposal)
            best.title = judged.proposal.title
            if !best.apply.isEmpty { best.apply = judged.proposal.apply }
            return best
        }
        return nil
    }
}

extension ClusterState {
    /// The loss of each worker, and of each zone or rack with several workers.
    fileprivate var losses: [Fault] { faults(of: .loseWorker) + domains.map(Fault.loseDomain) }

    /// The losses that are fatal with the roles that the simulation uses.
    fileprivate var fatalLosses: [Fault] { losses.filter { likeliestHarm(of: $0) != nil } }

    fileprivate func hasFewerFatalLosses(than other: ClusterState) -> Bool {
        func risks(_ state: ClusterState) -> [Double] {
            let all = [state.faults(of: .loseWorker), state.domains.map(Fault.loseDomain)]
            return all.map { 1 - state.survivalProbability(of: $0) }
                + all.map { $0.reduce(0) { $0 + 1 - state.survivalProbability(of: [$1]) } }
        }
        return zip(risks(self), risks(other)).contains { $0 < $1 - 1e-9 }
    }
}

extension Proposal.Kind {
    /// The faults that this kind of change is meant to help with.
    var targets: [FaultKind] {
        switch self {
        case .replicasElsewhere, .mastersElsewhere, .anotherWorker, .anotherWorkerThenReplicas, .requiredAntiAffinity,
            .setPerShard, .zoneSpread:
            [.loseWorker, .loseZone]
        case .anotherReplica, .minReplicas: [.loseWorker, .loseZone, .freeze]
        case .connection, .ownClaims: [.loseWorker, .loseZone, .deletePod]
        case .nodeTimeout: [.freeze]
        case .moreProcessor: [.deletePod]
        case .handOver: [.deletePod, .rollingRestart, .drain]
        case .dataBeforeNext: [.rollingRestart, .drain]
        case .lazyFlush: [.deletePod, .rollingRestart]
        case .disruptionBudget: [.drain, .upgradeWorkers]
        case .safeDrain: [.drain, .upgradeWorkers]
        case .spareWorker: [.loseWorker, .loseZone, .drain]
        case .failback, .hostnameSpread, .workerPerPod, .failoverFirst, .moreMemory: []
        }
    }

    /// The kinds of change that are still needed if earlier steps have made part of this one.
    var remainders: [Proposal.Kind] { self == .safeDrain ? [.disruptionBudget, .dataBeforeNext] : [] }

    /// These come first: no other fix lasts while servers can't connect or lose their identity.
    var isFundamental: Bool { self == .connection || self == .ownClaims }

    /// It only needs commands to the servers.
    fileprivate var isFree: Bool { self == .mastersElsewhere || self == .replicasElsewhere }

    /// It can only help by making fewer losses fatal, which the protocol's rules decide without a simulation.
    var onlyMovesServers: Bool { targets == [.loseWorker, .loseZone] }

    /// It changes where servers run or which of them are masters.
    var changesLayout: Bool { onlyMovesServers || self == .anotherReplica }

    /// Its benefit only shows over a year.
    var hasOnlyYearlyBenefit: Bool { targets.isEmpty }
}

import RedisCluster
package import Statistics
package import Survival
package import SystemModel

/// A loss of fault tolerance that an event leaves behind. Roles or pods have moved, so that a worker or zone has become
/// "fatal": the cluster would have survived its loss before the event, but no longer does.
package struct Drift: Sendable {
    /// Why the loss of a worker or zone is fatal.
    package enum Reason: Sendable, Hashable {
        /// It has so many of all masters that the others have no quorum.
        case masters(Int, of: Int)
        /// It has every server of a shard.
        case wholeShard
        case other
    }

    /// `loseWorker` or `loseZone`.
    package let kind: FaultKind
    /// The worker or zone; nil if it differs between runs.
    package let domain: String?
    /// The most frequent reason.
    package let reason: Reason
    /// The runs that end with a fatal worker or zone and did not begin with one.
    package let share: Share
    /// The runs that still end that way after the failback job has run, or `share` if there is no such job.
    package let lasting: Share

    /// In some run, the drift remains after the failback job, which periodically moves master roles back.
    package var isLasting: Bool { lasting.count > 0 }

    /// A drift that the job always repairs is still reported if this fraction of the runs has it.
    private static let notableFraction = 0.2

    /// The worse of the drifts for workers and for zones. Nil if there is none, or if it affects under 20 % of the runs
    /// and the failback job always repairs it.
    package init?(_ runs: [(first: Situation, last: Situation?)], in state: ClusterState) {
        let drifts = [FaultKind.loseWorker, .loseZone].compactMap { Drift(runs, of: $0, in: state) }
        guard let worst = drifts.max(by: { ($0.lasting.count, $0.share.count) < ($1.lasting.count, $1.share.count) }),
            worst.isLasting || worst.share.value >= Self.notableFraction
        else { return nil }
        self = worst
    }

    /// The drift for workers or for zones; nil if no run has one.
    ///
    /// - Parameter runs: the placement and roles at the start and at the end of each run.
    package init?(_ runs: [(first: Situation, last: Situation?)], of kind: FaultKind, in state: ClusterState) {
        func losses(in situation: Situation) -> [Fault] {
            guard kind == .loseWorker else { return state.domains.map(Fault.loseDomain) }
            // All workers without a server are alike.
            let used = Set<String?>(situation.workers + state.servers.map(\.worker.value))
            let spare: String? = state.workers.first { !used.contains($0) }
            return state.workers.filter { used.contains($0) || $0 == spare }.map(Fault.loseWorker)
        }
        var cache: [(situation: Situation, fatal: Fault?)] = []
        func fatalLoss(in situation: Situation) -> Fault? {
            if let cached = cache.first(where: { $0.situation == situation }) { return cached.fatal }
            cache.append((situation, losses(in: situation).first { state.harm(of: $0, in: situation) != nil }))
            return cache.last?.fatal
        }
        var drifted: [(loss: Fault, reason: Reason)] = []
        var lastingRuns = 0
        for (first, last) in runs {
            guard let last, fatalLoss(in: first) == nil, let loss = fatalLoss(in: last) else { continue }
            drifted.append((loss, Reason(loss, in: last)))
            if fatalLoss(in: state.afterFailback(last)) != nil { lastingRuns += 1 }
        }
        let reasons = drifted.map(\.reason)
        let commonest = reasons.max { one, other in reasons.count { $0 == one } < reasons.count { $0 == other } }
        guard let commonest, let share = Share(drifted.count, of: runs.count),
            let lastingFraction = Share(lastingRuns, of: runs.count)
        else { return nil }
        self.kind = kind
        reason = commonest
        self.share = share
        self.lasting = lastingFraction
        domain = Set(drifted.map(\.loss)).count == 1 ? drifted[0].loss.domainName : nil
    }
}

extension Drift.Reason {
    fileprivate init(_ loss: Fault, in situation: Situation) {
        let workers = loss.workers ?? []
        let remainder = situation.losing { situation.workers[$0].map(workers.contains) ?? false }
        if !remainder.hasMajority {
            self = .masters(remainder.mastersLost.count, of: situation.shards.count)
        } else {
            self = remainder.shardsWithoutCopy.isEmpty ? .other : .wholeShard
        }
    }
}

extension ClusterState {
    /// The roles once the failback job has run. They are unchanged without one, or while a server is missing.
    package func afterFailback(_ drifted: Situation) -> Situation {
        guard model.environment.operations.failback != nil, allowsFailback else { return drifted }
        // `FailbackPlan` takes indices, with -1 for a server without a worker or a worker without a zone.
        let workerIndices = drifted.workers.map { $0.flatMap(workers.firstIndex) ?? -1 }
        guard drifted.masters.allSatisfy({ workerIndices[$0] >= 0 }) else { return drifted }
        let separation = model.reassignsReplicas ? Rearrangement(separating: drifted, domains: zones) : nil
        let situation = separation?.result ?? drifted
        func canFailOver(_ replica: Int) -> Bool {
            workerIndices[replica] >= 0 && !servers[replica].conf.value.replicaNoFailover
        }
        // A shard lists its master first.
        let shards = situation.shards.map { shard in shard.filter { $0 == shard[0] || canFailOver($0) } }
        let plan = FailbackPlan(
            shards: shards, masters: situation.masters, workerOfServer: workerIndices,
            zoneOfWorker: workers.map { worker in zones.firstIndex { $0.workers.contains(worker) } ?? -1 })
        return plan.promotions.reduce(situation) { $0.promoting($1) }
    }

    /// The failback job does nothing while a server is down or out of sync, or a slot is being migrated.
    package var allowsFailback: Bool {
        servers.indices.allSatisfy { server in
            [.ready, .cannotTakeOver(.noFailover)].contains(servers[server].health.value)
                && model.servers[server].importsFrom.value.isEmpty
        }
    }
}

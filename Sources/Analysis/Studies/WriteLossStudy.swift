package import Assessment
import ClusterModel
import DiscreteEvent
import Randomness
import RedisCluster
package import Statistics
package import SystemModel

/// Lost acknowledged writes for each fault, with and without the usual protections: min-replicas-to-write, and clients
/// that WAIT for a replica.
package struct WriteLossStudy: Sendable {
    package enum Protection: String, Sendable, CaseIterable {
        case none
        case minReplicas
        /// min-replicas-to-write with a maximum lag of 2 s instead of 10 s.
        case minReplicasSoon
        case wait

        package var name: String {
            switch self {
            case .none: "nothing"
            case .minReplicas: "min-replicas-to-write 1"
            case .minReplicasSoon: "the same, min-replicas-max-lag 2"
            case .wait: "WAIT 1 after each write"
            }
        }
    }

    /// The result of one fault under one protection.
    package struct Row: Sendable {
        package let fault: String
        package let protection: Protection
        /// The writes lost per fault. With WAIT, only those for which it returned 1 count.
        package let lost: Estimate
        package let lostP99: Estimate
        /// The fraction of faults that lose any write.
        package let anyLost: Share
        /// The fraction of runs that lose a shard's whole dataset, for example because its servers shared a worker.
        package let wholeShard: Share
        /// How long some slot's writes are refused, or can't be confirmed, ns; infinite if that does not end.
        package let unavailable: Durations
    }

    package let rows: [Row]
    /// Writes per second and master.
    package let load: Double
    /// The latency that WAIT 1 adds to a write in a healthy cluster, ns.
    package let waitLatency: (p50: Double, p99: Double)
    package let isComplete: Bool

    /// The number of runs needed, with `each` runs per case.
    package static func runCount(_ model: SystemModel, each: Int) -> Int {
        // Four protections need only three simulations: `none` and `wait` are measured in the same runs.
        faults(model).count * 3 * each
    }

    /// - Parameter load: writes per second and master, above 0.
    package init(_ model: SystemModel, load: Double, _ effort: Effort) {
        let modelUnderLoad = model.configured { $0.environment.load = load }
        let faults = WriteLossStudy.faults(modelUnderLoad)
        var rows: [Row] = []
        for fault in faults {
            guard let faultRows = WriteLossStudy.rows(modelUnderLoad, fault, effort) else { break }
            rows += faultRows
        }
        self.rows = rows
        self.load = load
        waitLatency = WriteLossStudy.latency(modelUnderLoad, seed: effort.seed)
        isComplete = rows.count == faults.count * Protection.allCases.count
    }

    /// The faults that can fail over a master before its replica has all acknowledged writes.
    static func faults(_ model: SystemModel) -> [Scenario] {
        let standard = StandardFaults(model)
        let timeout = model.conf.nodeTimeout * 1_000_000
        let freezeDuration = 3 * timeout
        var faults = [
            standard.lose(.masters(count: 1), named: "a master"),
            standard.scenario(
                "a master hangs for \(freezeDuration / 1_000_000_000) s",
                .freeze(.masters(count: 1), duration: freezeDuration)),
        ]
        for worker in standard.workers where standard.workers.count > 1 {
            faults.append(standard.crash(worker))
            faults.append(
                standard.scenario(
                    "cut off \(worker) for 1 min",
                    .dropPackets(.node(worker), PacketDrop(hasClientsInside: true), duration: 60_000_000_000),
                    horizon: standard.horizon + 60_000_000_000))
        }
        return faults
    }

    /// One row per protection; nil if interrupted.
    private static func rows(_ model: SystemModel, _ fault: Scenario, _ effort: Effort) -> [Row]? {
        // The model's own redis.conf may ask for one of the protections: the baseline has none.
        let unprotected = model.configured { $0.conf.minReplicasToWrite = 0 }
        let withMinReplicas = model.configured { $0.conf.minReplicasToWrite = 1 }
        let withShortLag = withMinReplicas.configured { $0.conf.minReplicasMaxLagSeconds = 2 }
        guard let baselineRuns = observe(unprotected, fault, effort),
            let minReplicasRuns = observe(withMinReplicas, fault, effort),
            let shortLagRuns = observe(withShortLag, fault, effort)
        else { return nil }
        guard let shardLoss = wholeShards(model, fault, baselineRuns.map(\.outcome)) else { return nil }
        return [
            row(
                fault, .none, shardLoss, baselineRuns.map(\.outcome.writesLost),
                baselineRuns.map(\.outcome.anySlotOutage)),
            row(
                fault, .minReplicas, shardLoss, minReplicasRuns.map(\.outcome.writesLost),
                minReplicasRuns.map(\.outcome.anySlotOutage)),
            row(
                fault, .minReplicasSoon, shardLoss, shortLagRuns.map(\.outcome.writesLost),
                shortLagRuns.map(\.outcome.anySlotOutage)),
            row(
                fault, .wait, shardLoss, baselineRuns.map(\.outcome.confirmedWritesLost),
                baselineRuns.map(\.unconfirmed)),
        ].compactMap(\.self)
    }

    /// The fraction of runs that lose all data of a shard. A permanently lost worker takes its volumes with it, except
    /// those on NFS.
    private static func wholeShards(_ model: SystemModel, _ fault: Scenario, _ outcomes: [Outcome]) -> Share? {
        let losesWorkerForever = fault.timeline.contains { step in
            if case .crashNode(_, duration: nil) = step.action { true } else { false }
        }
        let shards = (0..<model.shape.masters).map { [$0] + model.shape.replicas(of: $0) }
        let losesVolumes = losesWorkerForever && !model.isOnNFS
        func losesShard(_ outcome: Outcome) -> Bool {
            if outcome.missing.contains(.keys) { return true }
            return losesVolumes && shards.contains { $0.allSatisfy(outcome.victims.contains) }
        }
        return Share(outcomes.count(where: losesShard), of: outcomes.count)
    }

    private static func row(
        _ fault: Scenario, _ protection: Protection, _ wholeShard: Share, _ lost: [Double], _ unavailable: [Double]
    ) -> Row? {
        guard let summary = Summary(lost), let anyLost = Share(lost.count { $0 >= 1 }, of: lost.count),
            let durations = Durations(unavailable)
        else { return nil }
        return Row(
            fault: fault.name, protection: protection, lost: summary.meanEstimate(),
            lostP99: summary.tailEstimate, anyLost: anyLost, wholeShard: wholeShard, unavailable: durations)
    }

    /// Simulates the fault; nil if interrupted. `unconfirmed` is the time in ns for which WAIT would fail for some
    /// slot, and is infinite if WAIT still fails at the end of the run.
    private static func observe(
        _ model: SystemModel, _ fault: Scenario, _ effort: Effort
    ) -> [(outcome: Outcome, unconfirmed: Double)]? {
        effort.map(model, fault) { simulation, index in
            var observer = ConfirmationObserver()
            let outcome = simulation.replicate(index, observedBy: &observer, from: 0)
            return (outcome, observer.isUnconfirmed ? .infinity : observer.total)
        }
    }

    /// The round trip between a master and a replica on another worker, plus one iteration of the replica's loop. WAIT
    /// sends REPLCONF GETACK at once, and a replica answers at once (replication.c). Pending stream data is sent first.
    private static func latency(_ model: SystemModel, seed: UInt64) -> (p50: Double, p99: Double) {
        var rng = RandomStream(seed: seed, runNumber: 0, purpose: .network, entity: 0)
        let isSpread = StandardFaults(model).workers.count > 1
        let oneWay = isSpread ? model.environment.network.betweenHosts : model.environment.network.withinHost
        let handling = model.environment.process.packetCost
        let samples = (0..<10_000).map { _ in
            Double(oneWay.sample(&rng) + oneWay.sample(&rng) + handling.sample(&rng) + handling.sample(&rng))
        }
        guard let summary = Summary(samples) else { return (0, 0) }
        return (summary.quantile(0.5), summary.quantile(0.99))
    }
}

/// The time in which no replica would confirm a write to some slots, because they are unserved or have no replica.
private struct ConfirmationObserver: WorldObserver {
    /// The sampling interval, ns.
    static let step: Int64 = 50_000_000
    /// The time accumulated so far, ns.
    private(set) var total = 0.0
    private(set) var isUnconfirmed = false

    mutating func observe(at time: Int64, _ world: ClusterSimulation) -> Int64? {
        isUnconfirmed = (0..<world.slotPieceCount).contains { part in
            let server = world.server(ofPart: part)
            let isUnserved: Bool = server < 0
            return isUnserved || !world.hasReplicaInSync(server, at: time)
        }
        if isUnconfirmed { total += Double(ConfirmationObserver.step) }
        return time + ConfirmationObserver.step
    }
}

extension WriteLossStudy {
    /// The change that saves the most writes in the costliest fault; nil if no gain is significant.
    package var bestChange: BestChange? {
        let baselineRows = rows.filter { $0.protection == .none }
        guard let worst = baselineRows.max(by: { $0.lost.value < $1.lost.value }), worst.lost.value > 0 else {
            return nil
        }
        return BestChange.best(
            of: rows.filter { $0.fault == worst.fault && $0.protection != .none }.map { row in
                BestChange(
                    title: row.protection.title,
                    measure: Measure(
                        name: "acknowledged writes lost (\(worst.fault))", unit: .amount,
                        before: worst.lost, after: row.lost),
                    apply: row.protection.directives.map { "\($0)    # in redis.conf, or with CONFIG SET" })
            })
    }
}

extension WriteLossStudy.Protection {
    fileprivate var title: String {
        self == .minReplicasSoon ? "min-replicas-to-write 1 with min-replicas-max-lag 2" : name
    }

    fileprivate var directives: [String] {
        switch self {
        case .none, .wait: []
        case .minReplicas: ["min-replicas-to-write 1"]
        case .minReplicasSoon: ["min-replicas-to-write 1", "min-replicas-max-lag 2"]
        }
    }
}

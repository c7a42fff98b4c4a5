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

    package struct Row: Sendable {
        package let fault: String
        package let protection: Protection
        /// The writes lost per fault. With WAIT, only those for which it returned 1 count.
        package let lost: Estimate
        package let lostP99: Estimate
        /// The fraction of faults that lose any write.
        package let anyLost: Share
        /// All servers of some shard were on the lost worker.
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
        // One run shows both the loss without protection and the writes that WAIT would have saved.
        faults(model).count * 3 * each
    }

    /// - Parameter load: writes per second and master, above 0.
    package init(_ model: SystemModel, load: Double, _ effort: Effort) {
        let loaded = model.configured { $0.environment.load = load }
        let faults = WriteLossStudy.faults(loaded)
        var rows: [Row] = []
        for fault in faults {
            guard let found = WriteLossStudy.rows(loaded, fault, effort) else { break }
            rows += found
        }
        self.rows = rows
        self.load = load
        waitLatency = WriteLossStudy.latency(loaded, seed: effort.seed)
        isComplete = rows.count == faults.count * Protection.allCases.count
    }

    /// Faults that can depose a master that has acknowledged something.
    static func faults(_ model: SystemModel) -> [Scenario] {
        let standard = StandardFaults(model)
        let timeout = model.conf.nodeTimeout * 1_000_000
        let freeze = 3 * timeout
        var faults = [
            standard.lose(.masters(count: 1), named: "a master"),
            standard.scenario(
                "a master hangs for \(freeze / 1_000_000_000) s", .freeze(.masters(count: 1), duration: freeze)),
        ]
        for worker in standard.workers where standard.workers.count > 1 {
            faults.append(standard.crash(worker))
            faults.append(
                standard.scenario(
                    "cut off \(worker) for 1 min", .cutNode(.node(worker), duration: 60_000_000_000),
                    horizon: standard.horizon + 60_000_000_000))
        }
        return faults
    }

    private static func rows(_ model: SystemModel, _ fault: Scenario, _ effort: Effort) -> [Row]? {
        // The model's own redis.conf may ask for one of the protections: the baseline has none.
        let unprotected = model.configured { $0.conf.minReplicasToWrite = 0 }
        let withMinReplicas = model.configured { $0.conf.minReplicasToWrite = 1 }
        let withShortLag = withMinReplicas.configured { $0.conf.minReplicasMaxLagSeconds = 2 }
        guard let plain = observe(unprotected, fault, effort), let refused = observe(withMinReplicas, fault, effort),
            let soon = observe(withShortLag, fault, effort)
        else { return nil }
        guard let whole = wholeShards(model, fault, plain.map(\.outcome)) else { return nil }
        return [
            row(fault, .none, whole, plain.map(\.outcome.writesLost), plain.map(\.outcome.anySlotOutage)),
            row(fault, .minReplicas, whole, refused.map(\.outcome.writesLost), refused.map(\.outcome.anySlotOutage)),
            row(fault, .minReplicasSoon, whole, soon.map(\.outcome.writesLost), soon.map(\.outcome.anySlotOutage)),
            row(fault, .wait, whole, plain.map(\.outcome.confirmedWritesLost), plain.map(\.unconfirmed)),
        ].compactMap(\.self)
    }

    /// A permanently lost worker takes its volumes with it, except those on NFS.
    private static func wholeShards(_ model: SystemModel, _ fault: Scenario, _ outcomes: [Outcome]) -> Share? {
        let isGone = fault.timeline.contains { step in
            if case .crashNode(_, duration: nil) = step.action { true } else { false }
        }
        let shards = (0..<model.shape.masters).map { [$0] + model.shape.replicas(of: $0) }
        let canBeLost = isGone && !model.isOnNFS
        func losesShard(_ outcome: Outcome) -> Bool {
            if outcome.missing.contains(.keys) { return true }
            return canBeLost && shards.contains { $0.allSatisfy(outcome.victims.contains) }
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
            lostP99: summary.quantileEstimate(0.99), anyLost: anyLost, wholeShard: wholeShard, unavailable: durations)
    }

    private static func observe(
        _ model: SystemModel, _ fault: Scenario, _ effort: Effort
    ) -> [(outcome: Outcome, unconfirmed: Double)]? {
        effort.map(model, fault) { simulation, index in
            var watch = ConfirmationObserver()
            let outcome = simulation.replicate(index, observedBy: &watch, from: 0)
            return (outcome, watch.isUnconfirmed ? .infinity : watch.total)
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
    static let step: Int64 = 50_000_000
    private(set) var total = 0.0
    private(set) var isUnconfirmed = false

    mutating func observe(at time: Int64, _ world: ClusterSimulation) -> Int64? {
        isUnconfirmed = (0..<world.slotPieceCount).contains { part in
            let server = world.server(ofPart: part)
            return server < 0 || !world.hasReplicaInSync(server, at: time)
        }
        if isUnconfirmed { total += Double(ConfirmationObserver.step) }
        return time + ConfirmationObserver.step
    }
}

extension WriteLossStudy {
    /// The change that saves the most writes in the costliest fault; nil if no gain is significant.
    package var bestChange: BestChange? {
        let plain = rows.filter { $0.protection == .none }
        guard let worst = plain.max(by: { $0.lost.value < $1.lost.value }), worst.lost.value > 0 else { return nil }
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

import Assessment
import ClusterModel
import Kubernetes
import RedisCluster
import SystemModel
import Wording

/// Describes the state at the end of a run: which slots are affected, and until when, as in "Slots 0-5460 refuse writes
/// until node1 is back". The causes come from a `CauseReader`.
struct EndStateReader: Sendable {
    private let causes: CauseReader
    private var model: SystemModel { causes.model }

    init(_ model: SystemModel) { causes = CauseReader(model) }

    /// Nil if the cluster has recovered and no server is missing. Permanent data loss is reported first.
    func sentence(_ simulation: ClusterSimulation, _ outcome: Outcome) -> String? {
        let lostKeys: String? =
            outcome.missing.contains(.keys) ? "\(causes.lostKeys(in: outcome).text.capitalizedFirst)." : nil
        let sentences: [String] = [lostKeys, worstProblemSentence(simulation, outcome)].compactMap(\.self)
        return sentences.isEmpty ? nil : sentences.joined(separator: " ")
    }

    /// The worst problem other than lost keys: slots without a master, then missing replicas, pods and drains.
    private func worstProblemSentence(_ simulation: ClusterSimulation, _ outcome: Outcome) -> String? {
        if let defect = model.defect, defect.separatesServers { return "The cluster never forms: \(defect.rawValue)." }
        let shards = simulation.slotPieces.enumerated().map { part, piece in
            let server = simulation.server(ofPart: part)
            // After a resharding, the slots may belong to a different shard.
            let originalMaster = piece.holder.map { model.shape.master(of: $0) ?? $0 } ?? piece.master
            return Shard(
                slots: model.initialState.realSlots(of: piece.slots), master: server < 0 ? nil : server,
                servers: [originalMaster] + model.shape.replicas(of: originalMaster))
        }
        if !outcome.servesAgain { return outageSentence(shards, outcome) }
        let absence: String? = causes.cause(of: outcome.absences, in: outcome)?.text
        let masters: [Int] = simulation.mastersWithoutReplica
        let withoutReplica: [Shard] = shards.filter { $0.master.map(masters.contains) ?? false }
        if !withoutReplica.isEmpty {
            let cause: String = absence.map { ": \($0)" } ?? ""
            return "\(Shard.displayName(withoutReplica, of: shards)) have no replica at the end\(cause)."
        }
        if let absence, outcome.missing.contains(.pod) || !outcome.recovered { return "\(absence)." }
        if outcome.missing.contains(.successor) {
            let chains = (0..<model.shape.nodes).compactMap { server in
                simulation.intermediateSource(of: server).map { (replica: server, source: $0) }
            }
            if let chain = chains.first {
                let replica = model.name(ofProcess: chain.replica)
                let source = model.name(ofProcess: chain.source)
                return "\(replica) replicates from \(source), which is now a replica itself, so it can't be promoted. "
                    + "To fix this, run CLUSTER REPLICATE on \(replica) with the node ID of \(source)'s master."
            }
        }
        return outcome.missing.contains(.drain)
            ? "kubectl drain hangs: the PodDisruptionBudget blocks an eviction." : nil
    }

    /// Slots that have always moved together.
    private struct Shard {
        var slots: [ClosedRange<Int>]
        /// The server that accepts their writes.
        var master: Int?
        /// The shard that had them last, as the cluster was created: its master, then its replicas.
        var servers: [Int]

        /// "Slots 0-5460 and 10923-16383", or how many masters they belong to.
        static func displayName(_ shards: [Shard], of all: [Shard]) -> String {
            var ranges: [(slots: ClosedRange<Int>, owner: Int)] = []
            let owned = shards.flatMap { shard in shard.slots.map { (slots: $0, owner: shard.owner) } }
            for range in owned.sorted(by: { $0.slots.lowerBound < $1.slots.lowerBound }) {
                if let last = ranges.last, last.owner == range.owner,
                    last.slots.upperBound + 1 == range.slots.lowerBound
                {
                    ranges[ranges.count - 1].slots = last.slots.lowerBound...range.slots.upperBound
                } else {
                    ranges.append((range.slots, range.owner))
                }
            }
            guard ranges.count <= 4 else {
                return "The slots of \(Set(shards.map(\.owner)).count) of \(Set(all.map(\.owner)).count) masters"
            }
            return "Slots \(Phrase.list(ranges.map { "\($0.slots.lowerBound)-\($0.slots.upperBound)" }))"
        }

        var owner: Int { master ?? servers[0] }
    }

    // MARK: Slots without a master

    private func outageSentence(_ shards: [Shard], _ outcome: Outcome) -> String {
        let cause: String = causes.missingRecovery(in: outcome).text
        let unserved: [Shard] = shards.filter { $0.master == nil }
        if unserved.isEmpty { return "The cluster has not recovered at the end: \(cause)." }
        let away: [Int] = outcome.absences(.keptAway).map(\.server)
        let gone: [Shard] = unserved.filter { $0.servers.allSatisfy(away.contains) }
        guard let first = gone.first, outcome.lastDelay?.hindrance?.kind.lacksVoters != true else {
            return "\(Shard.displayName(unserved, of: shards)) refuse writes at the end: \(cause)."
        }
        let remedies: [String] = [awaitedWorkersText(of: gone, outcome), operatorRemedy(of: first, outcome)].compactMap(
            \.self)
        let untilClause = remedies.isEmpty ? "" : " until \(Phrase.list(remedies, "or"))"
        let otherShards = Set(gone.map(\.owner)).count > 1 ? " The same applies to the other affected shards." : ""
        let otherSlots =
            unserved.count > gone.count && model.conf.requireFullCoverage
            ? " All other slots refuse writes too (cluster-require-full-coverage)." : ""
        return
            "\(Shard.displayName(gone, of: shards)) refuse writes\(untilClause): \(cause).\(otherShards)\(otherSlots)"
    }

    /// A pod can be deleted by force if other workers can mount its volume.
    private func operatorRemedy(of shard: Shard, _ outcome: Outcome) -> String? {
        let isMovable: Bool = shard.servers.contains { server in
            guard let home = outcome.workers[server], outcome.lostWorkers.contains(home),
                causes.transientPlace(of: \.identity, server: server) == nil,
                let decision = causes.decision(for: server, in: outcome)
            else { return false }
            return decision.nodes.contains {
                $0.feasible && !(outcome.lostWorkers + outcome.drainedWorkers).contains($0.node)
            }
        }
        return isMovable ? "its pods are force-deleted" : nil
    }

    /// Which workers would bring the slots back; nil if none is awaited.
    private func awaitedWorkersText(of shards: [Shard], _ outcome: Outcome) -> String? {
        let onLostHosts: [Absence] = outcome.absences.filter { $0.reason == .workerLost }
        let lost: [String] = outcome.lostWorkers + onLostHosts.compactMap { outcome.workers[$0.server] }
        var awaited: [[String]] = []
        for shard in shards {
            let workers = Set(shard.servers.compactMap { outcome.workers[$0] }).intersection(lost).sorted()
            if !awaited.contains(workers) { awaited.append(workers) }
        }
        // Any one of a shard's workers is enough for it.
        if awaited.count == 1 { return awaited[0].isEmpty ? nil : "\(Phrase.list(awaited[0], "or")) is back" }
        guard awaited.allSatisfy({ $0.count == 1 }), awaited.count <= 4 else {
            return "one \(causes.workerNoun) of each shard is back"
        }
        return "\(Phrase.list(awaited.map { $0[0] }.sorted())) are back"
    }
}

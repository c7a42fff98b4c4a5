import Kubernetes
package import Survival
import SystemModel

/// Faults that are expected to have the same result, such as the losses of workers that each hold one master and one
/// replica. To save time, they share one series of runs: run `n` simulates `simulated[n % simulated.count]`.
package struct FaultClass: Sendable {
    /// The faults in this class.
    package let members: [Fault]
    /// The faults that the runs inflict: the members, or something equivalent.
    let simulated: [Fault]
}

extension ClusterState {
    /// Groups the faults of one kind into classes.
    package func classes(of kind: FaultKind) -> [FaultClass] {
        let faults = faults(of: kind)
        if case .master(let masterFault, _) = faults.first { return classesOfMasters(masterFault) }
        guard situations.isKnown else {
            guard faults.contains(where: \.isDomainLoss) else { return classesOfUnplaced(faults) }
            return grouped(faults, by: signature).map(classOfUnplacedDomains)
        }
        guard SampleSize(model).isHuge else {
            return grouped(faults, by: signature).map { FaultClass(members: $0, simulated: $0.map(equivalent)) }
        }
        // A huge cluster has time for only a few runs, so these go to the workers with the most masters.
        let ranked = faults.map { (fault: $0, signature: signature($0)) }
            .sorted { $0.signature.masters > $1.signature.masters }
        return grouped(ranked, by: \.signature.withoutCounts).map { group in
            FaultClass(members: group.map(\.fault), simulated: group.map { equivalent($0.fault) })
        }
    }

    /// The groups of elements with equal keys, in the order of their first elements.
    private func grouped<Element, Key: Hashable>(_ elements: [Element], by key: (Element) -> Key) -> [[Element]] {
        var groups: [[Element]] = []
        var indices: [Key: Int] = [:]
        for element in elements {
            let index = indices[key(element), default: groups.count]
            if index == groups.count {
                indices[key(element)] = index
                groups.append([])
            }
            groups[index].append(element)
        }
        return groups
    }

    /// Replaces the loss of a zone with one worker by the loss of that worker, so that the two can share runs.
    private func equivalent(_ fault: Fault) -> Fault {
        guard fault.kind == .loseZone, let workers = fault.workers, workers.count == 1 else { return fault }
        return .loseWorker(workers[0])
    }

    // MARK: Workers and zones

    /// The properties of a lost worker or zone that decide the result. Faults with equal signatures form a class.
    private struct DomainSignature: Hashable {
        var harm: Harm?
        /// How many of its servers have each signature.
        var servers: [ServerSignature: Int] = [:]
        var workers: [WorkerSignature: Int] = [:]

        var masters: Int { servers.filter(\.key.isMaster).values.reduce(0, +) }

        /// A coarser signature, which records the kinds of servers and workers but not how many there are.
        var withoutCounts: DomainSignature {
            DomainSignature(harm: harm, servers: servers.mapValues { _ in 1 }, workers: workers.mapValues { _ in 1 })
        }
    }

    private struct WorkerSignature: Hashable {
        /// It is the NFS server, or runs the control plane or the operator.
        let hostsSharedService: Bool
        let isCloudInstance: Bool
    }

    private struct ServerSignature: Hashable {
        let isMaster: Bool
        /// The state of each server of its shard that the fault does not hit.
        let survivorStates: [String]
        let state: String
    }

    private func signature(_ fault: Fault) -> DomainSignature {
        var signature = DomainSignature(harm: likeliestHarm(of: fault))
        let hitWorkers = Set(fault.workers ?? [])
        for node in kubernetes?.objects.nodes ?? [] where hitWorkers.contains(node.name) {
            let hostsSharedService =
                node.isControlPlane
                || [kubernetes?.nfsServerNode, kubernetes?.clusterOperator?.worker].contains(node.name)
            let worker = WorkerSignature(hostsSharedService: hostsSharedService, isCloudInstance: node.isCloudInstance)
            signature.workers[worker, default: 0] += 1
        }
        func isHit(_ server: Int) -> Bool { servers[server].worker.value.map(hitWorkers.contains) ?? false }
        for shard in situations.likeliest.shards {
            for server in shard where isHit(server) {
                let serverSignature = ServerSignature(
                    isMaster: server == shard[0], survivorStates: shard.filter { !isHit($0) }.map(state).sorted(),
                    state: state(of: server))
                signature.servers[serverSignature, default: 0] += 1
            }
        }
        return signature
    }

    /// A grouping key, never shown: the facts that set a server apart from a healthy one with the common configuration.
    private func state(of server: Int) -> String {
        let record = model.servers[server]
        let revision = (model.outdatedRevision(of: server) == nil ? "" : "outdated") + load(of: server)
        guard record.health.value != .ready || record.writeRefusal.value != nil || !record.directives.isEmpty else {
            return revision
        }
        let directives = record.directives.map { "\($0.key) \($0.value.value)" }.sorted()
        return "\(record.health.value) \(record.writeRefusal.value as Any) \(directives) \(revision)"
    }

    /// A grouping key for the load of a server's shard. Shards with more than half of the data and the writes of the
    /// busiest one count as equal, unless their resyncs end differently.
    private func load(of server: Int) -> String {
        let load = model.load(ofShard: model.shape.master(of: server) ?? server)
        let hasFewWrites = model.shardLoads.contains { $0.relativeWrites > 2 * load.relativeWrites }
        let hasLittleData = model.shardLoads.contains { $0.snapshotBytes > 2 * load.snapshotBytes }
        return " \(hasFewWrites) \(hasLittleData) \(load.resyncFailure?.rawValue ?? "")"
    }

    /// The fault with the highest score. Equal scores can differ by rounding errors, and the first of them still wins.
    private func best(of faults: [Fault], by score: (Fault) -> Double) -> (fault: Fault, score: Double) {
        let tolerance = 1e-9
        let scored = faults.map { (fault: $0, score: score($0)) }
        return scored.dropFirst().reduce(scored[0]) { $0.score + tolerance < $1.score ? $1 : $0 }
    }

    private func probabilityOfHittingMaster(_ fault: Fault) -> Double {
        let hit = Set(fault.workers ?? [])
        return situations.probability { situation in
            situation.masters.contains { situation.workers[$0].map(hit.contains) == true }
        }
    }

    /// The class of similar zones or racks in a cluster whose placement is unknown. Each run draws its own placement,
    /// so all runs can lose the same one, as those of `run` do. It is the riskiest, or the likeliest to have a master.
    private func classOfUnplacedDomains(_ faults: [Fault]) -> FaultClass {
        let riskiest = best(of: faults) { 1 - survivalProbability(of: [$0]) }
        let lost: Fault =
            riskiest.score > 1e-9 ? riskiest.fault : best(of: faults, by: probabilityOfHittingMaster).fault
        return FaultClass(members: faults, simulated: [equivalent(lost)])
    }

    /// The single class of a cluster whose placement is unknown. Each run draws its own placement, so a fault on one
    /// worker represents the same fault on any worker.
    private func classesOfUnplaced(_ faults: [Fault]) -> [FaultClass] {
        guard let first = faults.first else { return [] }
        guard first.workers != nil else { return [FaultClass(members: faults, simulated: faults)] }
        guard first.kind.isLasting else {
            // A fault that ends, such as maintenance, is simulated on the worker that most likely has a master.
            return [FaultClass(members: faults, simulated: [best(of: faults, by: probabilityOfHittingMaster).fault])]
        }
        // A fixed worker is often empty in a drawn placement. So unless losing it is fatal in at least half of the
        // placements, each run loses a worker that has a master in that run.
        let riskiest = best(of: faults) { 1 - survivalProbability(of: [$0]) }
        let simulated = riskiest.score >= 0.5 ? equivalent(riskiest.fault) : .loseWorkerOfMaster
        return [FaultClass(members: faults, simulated: [simulated])]
    }

    // MARK: Masters

    /// Groups the running masters by the state of their shards' servers, and by their side in a slot migration.
    private func classesOfMasters(_ masterFault: Fault.MasterFault) -> [FaultClass] {
        let migrationSources = Set(servers.flatMap(\.blockingImports.value))
        // A shard lists its master first.
        let runningShards = situations.likeliest.shards.enumerated().filter { _, shard in
            model.servers[shard[0]].health.value != .down
        }
        let groups = grouped(runningShards) { shardIndex, shard in
            shard.map(state) + [
                "\(migrationSources.contains(shardIndex)) \(servers[shardIndex].blockingImports.value.isEmpty)"
            ]
        }
        // Shards that differ at all are hit in turn, the one with the most writes first.
        guard groups.count > 1 || model.shardLoads.contains(where: { $0 != model.shardLoads[0] }) else {
            let anyMaster = Fault.master(masterFault, nil)
            return [FaultClass(members: [anyMaster], simulated: [anyMaster])]
        }
        func rank(_ shardIndex: Int) -> (Double, Int) { (-model.load(ofShard: shardIndex).relativeWrites, shardIndex) }
        let classes = groups.map { group in
            group.sorted { rank($0.offset) < rank($1.offset) }.map { _, shard in Fault.master(masterFault, shard[0]) }
        }
        return classes.map { FaultClass(members: $0, simulated: $0) }
    }
}

extension Fault {
    fileprivate var isDomainLoss: Bool { if case .loseDomain = self { true } else { false } }
}

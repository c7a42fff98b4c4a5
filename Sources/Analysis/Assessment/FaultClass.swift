import Kubernetes
package import Survival
import SystemModel

/// Faults that are expected to have the same result, such as the losses of workers that each hold one master and one
/// replica. They share one series of runs, which takes them in turn.
package struct FaultClass: Sendable {
    /// The faults in this class.
    package let members: [Fault]
    /// The faults that the runs inflict: the members, or something equivalent.
    let simulated: [Fault]
}

extension ClusterState {
    package func classes(of kind: FaultKind) -> [FaultClass] {
        let faults = faults(of: kind)
        if case .master(let what, _) = faults.first { return classesOfMasters(what) }
        guard situations.isKnown || faults.contains(where: \.isDomainLoss) else { return classesOfUnplaced(faults) }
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

    /// A zone with one worker is lost when that worker is.
    private func equivalent(_ fault: Fault) -> Fault {
        guard fault.kind == .loseZone, let workers = fault.workers, workers.count == 1 else { return fault }
        return .loseWorker(workers[0])
    }

    // MARK: Workers and zones

    private struct DomainSignature: Hashable {
        var harm: Harm?
        /// How many of its servers have each signature.
        var servers: [ServerSignature: Int] = [:]
        var workers: [WorkerSignature: Int] = [:]

        var masters: Int { servers.reduce(0) { $0 + ($1.key.isMaster ? $1.value : 0) } }

        /// Only the kinds of servers and workers.
        var withoutCounts: DomainSignature {
            DomainSignature(harm: harm, servers: servers.mapValues { _ in 1 }, workers: workers.mapValues { _ in 1 })
        }
    }

    private struct WorkerSignature: Hashable {
        /// It is the NFS server or runs the control plane.
        let isSpecial: Bool
        let isCloudInstance: Bool
    }

    private struct ServerSignature: Hashable {
        let isMaster: Bool
        /// The servers of its shard that are elsewhere, and their state.
        let others: [String]
        let state: String
    }

    private func signature(_ fault: Fault) -> DomainSignature {
        var signature = DomainSignature(harm: likeliestHarm(of: fault))
        let hit = Set(fault.workers ?? [])
        for node in kubernetes?.objects.nodes ?? [] where hit.contains(node.name) {
            let isSpecial = node.isControlPlane || node.name == kubernetes?.nfsServerNode
            signature.workers[
                WorkerSignature(isSpecial: isSpecial, isCloudInstance: node.isCloudInstance), default: 0] += 1
        }
        func isHit(_ server: Int) -> Bool { servers[server].worker.value.map(hit.contains) ?? false }
        for shard in situations.likeliest.shards {
            for server in shard where isHit(server) {
                let own = ServerSignature(
                    isMaster: server == shard[0], others: shard.filter { !isHit($0) }.map(state).sorted(),
                    state: state(of: server))
                signature.servers[own, default: 0] += 1
            }
        }
        return signature
    }

    /// The facts that set a server apart from a healthy one with the common configuration.
    private func state(of server: Int) -> String {
        let record = model.servers[server]
        let revision = model.outdatedRevision(of: server) == nil ? "" : "outdated"
        guard record.health.value != .ready || record.writeRefusal.value != nil || !record.directives.isEmpty else {
            return revision
        }
        let directives = record.directives.map { "\($0.key) \($0.value.value)" }.sorted()
        return "\(record.health.value) \(record.writeRefusal.value as Any) \(directives) \(revision)"
    }

    /// Each run draws its own placement, so simulating one fault covers all of them.
    private func classesOfUnplaced(_ faults: [Fault]) -> [FaultClass] {
        guard let first = faults.first else { return [] }
        guard first.workers != nil else { return [FaultClass(members: faults, simulated: faults)] }
        func best(by score: (Fault) -> Double) -> (fault: Fault, score: Double) {
            // Sums of exact probabilities differ in their last digits.
            faults.map { ($0, score($0)) }.max { $0.1 + 1e-9 < $1.1 } ?? (first, 0)
        }
        guard !first.kind.isPlanned else {
            let likeliest = best { fault in
                situations.probability { way in way.masters.contains { way.workers[$0] == fault.workers?.first } }
            }
            return [FaultClass(members: faults, simulated: [likeliest.fault])]
        }
        // A worker that is picked beforehand is often empty.
        let riskiest = best { 1 - survivalProbability(of: [$0]) }
        let simulated = riskiest.score >= 0.5 ? equivalent(riskiest.fault) : .loseWorkerOfMaster
        return [FaultClass(members: faults, simulated: [simulated])]
    }

    // MARK: Masters

    private func classesOfMasters(_ what: Fault.MasterFault) -> [FaultClass] {
        let sources = Set(servers.flatMap(\.blockingImports.value))
        let running = situations.likeliest.shards.enumerated().filter { model.servers[$1[0]].health.value != .down }
        let groups = grouped(running) { number, shard in shard.map(state) + ["\(sources.contains(number))"] }
        let classes = groups.count > 1 ? groups.map { $0.map { Fault.master(what, $1[0]) } } : [[.master(what, nil)]]
        return classes.map { FaultClass(members: $0, simulated: $0) }
    }
}

extension Fault {
    fileprivate var isDomainLoss: Bool { if case .loseDomain = self { true } else { false } }
}

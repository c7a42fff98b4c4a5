import Randomness
import RedisCluster
import SystemModel

/// Resolves a step's targets when it runs, using the roles at that moment.
extension ClusterSimulation {
    /// A step's targets, drawn once: one group, or one for each side of a network fault.
    func targetGroups(of action: Action) -> [[Int]] { action.targets.map { resolve($0) } }

    /// All of the groups' processes, each once, in the order of their first mention.
    static func distinct(_ groups: [[Int]]) -> [Int] {
        var found: [Int] = []
        for p in groups.joined() where !found.contains(p) { found.append(p) }
        return found
    }

    func resolve(_ target: Target) -> [Int] {
        switch target {
        case .process(let index): index < count ? [index] : []
        case .pod(let name): pods?.number(ofPod: name).map { [$0] } ?? []
        case .masters(let wanted):
            draw(wanted, from: liveProcesses { isMasterWithSlots($0) })
        case .replicas(let wanted): draw(wanted, from: liveProcesses { nodes[$0].isReplica })
        case .shard:
            draw(1, from: liveProcesses { isMasterWithSlots($0) })
                .flatMap { [$0] + replicas(of: $0) }
        case .replicasOf(let other): resolve(other).flatMap { replicas(of: $0) }
        case .sameAs(let step): step < faults.targets.count ? faults.targets[step] : []
        case .successorOf(let step): successors(ofStep: step)
        case .node(let name): processes(onHost: name)
        case .workerOf(let other): processesOnWorkers(of: resolve(other))
        case .all: Array(0..<count)
        case .union(let targets): ClusterSimulation.distinct(targets.map { resolve($0) })
        }
    }

    /// The slot ranges that any of the processes owns in its own view.
    func partsOwned(by targets: [Int]) -> [Int] {
        availability.servers.indices.filter { part in
            targets.contains { nodes[$0].isMaster && nodes[$0].owners[part] == ClusterNode.myself }
        }
    }

    /// The current masters of the slot ranges (parts) that the targets of an earlier step had. Empty if no replica has
    /// taken over yet and the old master is down.
    private func successors(ofStep step: Int) -> [Int] {
        guard step < faults.parts.count else { return [] }
        return ClusterSimulation.distinct([faults.parts[step].compactMap(currentMaster)])
    }

    /// The master that accepts the part's writes; if there is none, the running claimant with the highest config epoch.
    private func currentMaster(ofPart part: Int) -> Int? {
        if availability.servers[part] >= 0 { return availability.servers[part] }
        return (0..<count).filter { p in
            processes[p].state == .running && nodes[p].isMaster && nodes[p].owners[part] == ClusterNode.myself
        }.max { ownEntry(of: $0).configEpoch < ownEntry(of: $1).configEpoch }
    }

    private func liveProcesses(_ condition: (Int) -> Bool) -> [Int] {
        (0..<count).filter { processes[$0].isAlive && condition($0) }
    }

    private func draw(_ wanted: Int, from candidates: [Int]) -> [Int] { faults.rng.draw(wanted, from: candidates) }

    /// The processes that believe themselves replicas of `master`.
    func replicas(of master: Int) -> [Int] {
        let id = processes[master].nodeID
        return (0..<count).filter { p in
            let source = nodes[p].master
            return nodes[p].isReplica && source != noPeer && nodes[p].table.peers[Int(source)].id == id
        }
    }

    private func processesOnWorkers(of servers: [Int]) -> [Int] {
        (0..<count).filter { p in worker(of: p) >= 0 && servers.contains { worker(of: $0) == worker(of: p) } }
    }

    /// The names of the workers that a step hits, given the processes that its target resolved to.
    func workers(of target: Target, _ resolved: [Int]) -> [String] {
        guard case .workerOf = target, let pods else { return target.workers }
        return resolved.map { pods.workers[pods.worker(of: $0)].name }
    }

    private func processes(onHost name: String) -> [Int] {
        switch model.deployment {
        case .processes(let deployment):
            guard let host = deployment.hosts.firstIndex(of: name) else { return [] }
            return (0..<count).filter { network.host(of: $0) == host }
        case .kubernetes:
            return pods?.numbers(onWorker: name) ?? []
        }
    }
}

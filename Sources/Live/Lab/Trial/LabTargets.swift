import Randomness
import SystemModel

/// Selects a step's targets by the current roles: the simulator's rule (ClusterModel/Faults/Targets.swift), on real
/// servers.
struct LabTargets {
    /// The role of each server.
    var roles: [LabCluster.Role]
    var isRunning: [Bool]
    /// The servers of each host, by name; empty if there is only one host.
    var hosts: [(name: String, processes: [Int])]
    /// The targets of earlier steps.
    var pastTargets: [[Int]]
    /// The slots that those targets had at the time.
    var pastTargetSlots: [[ClosedRange<Int>]] = []

    func resolve(_ target: Target, _ rng: inout RandomStream) -> [Int] {
        let running = roles.indices.filter { isRunning[$0] }
        let masters = running.filter { roles[$0].isMaster && roles[$0].ownsSlots }
        switch target {
        case .process(let index): return roles.indices.contains(index) ? [index] : []
        case .pod: return []
        case .masters(let count): return rng.draw(count, from: masters)
        case .replicas(let count): return rng.draw(count, from: running.filter { !roles[$0].isMaster })
        case .shard: return rng.draw(1, from: masters).flatMap { [$0] + replicas(of: $0) }
        case .replicasOf(let other): return resolve(other, &rng).flatMap { replicas(of: $0) }
        case .sameAs(let step): return pastTargets.indices.contains(step) ? pastTargets[step] : []
        case .successorOf(let step): return successors(ofStep: step)
        case .node(let name): return hosts.first { $0.name == name }?.processes ?? []
        case .workerOf(let other):
            let servers = resolve(other, &rng)
            return hosts.filter { $0.processes.contains(where: servers.contains) }.flatMap(\.processes)
        case .all: return Array(roles.indices)
        case .union(let targets): return targets.flatMap { resolve($0, &rng) }
        }
    }

    private func successors(ofStep step: Int) -> [Int] {
        guard pastTargetSlots.indices.contains(step) else { return [] }
        return roles.indices.filter { process in
            isRunning[process] && roles[process].isMaster
                && roles[process].slots.contains { range in pastTargetSlots[step].contains(where: range.overlaps) }
        }
    }

    private func replicas(of master: Int) -> [Int] {
        roles.indices.filter { !roles[$0].isMaster && roles[$0].master == master }
    }
}

extension LabCluster {
    /// The possible targets at this moment.
    func targets(pastTargets: [[Int]], slots: [[ClosedRange<Int>]]) async throws -> LabTargets {
        var roles = try await currentRoles()
        // A stopped server serves no slots, whatever the others still believe.
        for server in servers where !server.answers { roles[server.index].slots = [] }
        return LabTargets(
            roles: roles, isRunning: servers.map { $0.process != nil }, hosts: hosts, pastTargets: pastTargets,
            pastTargetSlots: slots
        )
    }
}

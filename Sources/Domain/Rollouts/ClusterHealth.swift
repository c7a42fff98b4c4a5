import RedisCluster
import SystemModel
import Wording

/// The place of a server in the cluster. A shard is named by its first slot, which a failover does not change.
package struct ShardRole: Sendable, Equatable, Codable {
    package var shard: Int
    package var isMaster: Bool
}

/// The health checks that a rollout makes before it begins and between its steps.
extension ObservedCluster {
    /// The roles of the servers that answer, and that own slots or follow a master that does.
    package var roles: [String: ShardRole] {
        var firstSlotByMaster: [NodeName: Int] = [:]
        for case let status? in servers.lazy.map(\.status) {
            firstSlotByMaster[status.id] = status.slots.map(\.lowerBound).min()
        }
        var roles: [String: ShardRole] = [:]
        for server in servers {
            guard let status = server.status, let shard = firstSlotByMaster[status.shardMasterID] else { continue }
            roles[server.name] = ShardRole(shard: shard, isMaster: status.master == nil)
        }
        return roles
    }

    /// The first reason why it is not safe to take one of these servers away; nil if all run, are in sync, and agree on
    /// each other's roles.
    static func problem(among servers: [Server]) -> String? {
        var members: [NodeName: (name: String, master: NodeName?)] = [:]
        for server in servers {
            if let problem = server.problem { return problem }
            if let status = server.status { members[status.id] = (server.name, status.master) }
        }
        for server in servers {
            guard let status = server.status else { continue }
            if let master = status.master, members[master] == nil || members[master]?.master != nil {
                return "\(server.name) follows no master of the cluster"
            }
            // The count includes the server itself.
            var knownServerCount = 1
            for peer in status.peers {
                guard let member = members[peer.id] else { continue }
                knownServerCount += 1
                if !peer.isReachable { return "\(server.name) does not reach \(member.name)" }
                if peer.master != member.master { return "\(server.name) has not learnt the role of \(member.name)" }
            }
            if knownServerCount < servers.count {
                return "\(server.name) knows only \(knownServerCount) of \(servers.count) servers"
            }
        }
        return nil
    }

    /// Describes a server that uses more than `room` bytes, which is all that it could use after a restart. Nil if all
    /// fit, or if there is no limit.
    func overflow(beyond room: Double?) -> String? {
        guard let room, let oversized = servers.first(where: { Double($0.status?.usedMemory ?? 0) > room }) else {
            return nil
        }
        return
            "\(oversized.name) uses more than the \(Phrase.bytes(room)) that its maxmemory and memory limit would allow"
    }

    /// Some pods are outdated, and at least one up-to-date pod has a server that answers.
    var hasStartedRollout: Bool {
        servers.contains { $0.pod?.isOutdated == true }
            && servers.contains { $0.pod?.isOutdated == false && $0.status != nil }
    }

    /// The masters that answer own all slots, and accept writes.
    package var isWritable: Bool {
        let masters = servers.compactMap(\.status).filter { $0.ownsSlots && $0.isClusterOK }
        return masters.flatMap(\.slots).reduce(0) { $0 + $1.count } == SlotLayout.slotCount
    }
}

extension ObservedCluster.Server {
    /// Why it gave no answer; nil if it did.
    var noAnswerReason: String? {
        if case .failure(let failure) = reply { "\(name) does not answer: \(failure)" } else { nil }
    }

    /// Why it is not healthy, by its own pod and reply; nil if it is.
    var problem: String? {
        if pod?.isTerminating == true { return "\(name) is terminating" }
        guard let status else { return noAnswerReason }
        if !status.isClusterOK { return "cluster_state is not ok on \(name)" }
        if status.master != nil, !status.isInSync { return "\(name) is not in sync with its master" }
        if status.isMigrating { return "\(name) has an open slot migration" }
        return pod?.isReady == false ? "\(name) is not Ready" : nil
    }
}

/// The checks that a live cluster still matches the one for which the plan was made.
extension RolloutPlan {
    /// Describes the first server whose node ID differs from `nodeIDs`, which is keyed by server name. Nil if all
    /// servers that answer match.
    package func mismatch(with cluster: ObservedCluster, nodeIDs: [String: String]) -> String? {
        for server in cluster.servers {
            guard let planned = nodeIDs[server.name], let id = server.status?.id.text, id != planned else { continue }
            return "this is not the planned cluster: \(server.name) has node ID \(id), and the plan is for \(planned)"
        }
        return nil
    }

    /// Why the plan must not begin on this cluster; nil if it may.
    package func objection(to cluster: ObservedCluster) -> String? {
        if let refusal { return refusal }
        guard change?.isInstallation != true else { return nil }
        if let mismatch = replicaCountMismatch(in: cluster) { return mismatch }
        // The remaining checks need the servers' answers.
        guard unverifiable == nil else { return nil }
        let planned = existingServers
        let ids = Dictionary(planned.map { ($0.name, $0.nodeID) }) { _, last in last }.compactMapValues(\.self)
        if let mismatch = mismatch(with: cluster, nodeIDs: ids) { return mismatch }
        let observedServers = planned.compactMap { cluster[$0.name] }
        let needsAnswers: Bool = precondition != .none || change != nil
        if observedServers.allSatisfy({ $0.status == nil }), needsAnswers,
            let noAnswerReason = observedServers.first?.noAnswerReason
        {
            return "no server answers, so check the address, the password and TLS: \(noAnswerReason)"
        }
        switch precondition {
        case .none: return nil
        case .writable: return cluster.isWritable ? nil : "the cluster is down: run this with --recover first"
        case .healthy where curesResyncs == true && cluster.isWritable: break
        case .healthy:
            if let problem = ObservedCluster.problem(among: observedServers) {
                return "the cluster is not healthy: \(problem)"
            }
        }
        if let peerCount = observedServers.first?.status?.peers.count(where: \.isReachable),
            peerCount + 1 != planned.count
        {
            return "the cluster has \(peerCount + 1) servers, and the plan is for \(planned.count)"
        }
        if let overflow = cluster.overflow(beyond: newRoom) { return overflow }
        for case .drainShards(let count, let leaving) in steps {
            if let shortage = cluster.shortage(keeping: count, leaving: leaving) { return shortage }
        }
        let actualMinReplicas = observedServers.compactMap { $0.status?.settings[Self.minReplicas].flatMap { Int($0) } }
            .max()
        if let actualMinReplicas, let assumed = minReplicasToWrite, actualMinReplicas > assumed {
            return "the servers have min-replicas-to-write \(actualMinReplicas), so the plan could stop writes for "
                + "longer than forecast; make it again with --set min-replicas-to-write=\(actualMinReplicas)"
        }
        return roleChange(in: cluster)
    }

    /// The servers that run before the plan begins.
    private var existingServers: [Server] { servers.filter { !$0.isNew } }

    private func replicaCountMismatch(in cluster: ObservedCluster) -> String? {
        let planned = existingServers
        for name in workloads {
            let count = planned.count { $0.workload == name }
            let workload = cluster.workloads.first { $0.name == name }
            guard count > 0, workload?.replicas != count else { continue }
            guard let workload else { return "\(name) does not exist in this namespace" }
            return "\(name) has \(workload.replicas) replicas, and the plan is for \(count)"
        }
        return nil
    }

    /// Describes a role that has changed since the plan was made, if any step depends on the roles.
    private func roleChange(in cluster: ObservedCluster) -> String? {
        let changed = existingServers.first { server in
            guard let master = server.master, let status = cluster[server.name]?.status else { return false }
            return cluster[master]?.status?.id != status.shardMasterID
        }
        guard let changed, steps.contains(where: \.assumesRoles) else { return nil }
        return "the role of \(changed.name) has changed since the plan was made; make a new plan"
    }
}

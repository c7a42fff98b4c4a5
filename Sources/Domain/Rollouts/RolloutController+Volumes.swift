import RedisCluster

/// Larger volumes, and servers that come back on empty ones. A step returns the next decision, or nil once it is
/// complete.
extension RolloutController {
    /// How long a mounted file system may take to grow before its pod is restarted instead. The kubelet grows it when
    /// it next syncs the pod, which it does every 60 to 90 s.
    private static let onlineExpansionSeconds: Double = 240

    /// How long Kubernetes may repeat a failed expansion before the rollout stops.
    private static let expansionRetrySeconds: Double = 60

    mutating func expandClaims() -> RolloutDecision? {
        func first(_ state: ObservedCluster.ClaimState) -> String? { members.first { $0.pod?.claims == state }?.name }
        if let decision = stopForFailedExpansion() { return decision }
        // A request can't be lowered again, so the other claims follow only once one volume has grown.
        expandedServers.formUnion(members.filter { $0.pod?.claims == .growingVolume }.map(\.name))
        let hasGrownVolume =
            first(.growingFileSystem) != nil
            || members.contains { $0.pod?.claims == .ready && expandedServers.contains($0.name) }
        if let server = first(.tooSmall), hasGrownVolume || first(.growingVolume) == nil {
            expandedServers.insert(server)
            return .perform(.expandClaims(of: server))
        }
        if let server = first(.growingVolume) {
            return .wait("the volume of \(server) has not grown yet (see kubectl describe pvc)")
        }
        guard let server = first(.growingFileSystem) else { return awaitHealth() }
        expansionStart = expansionStart ?? now
        guard hasPassed(Self.onlineExpansionSeconds, since: expansionStart) else {
            return .wait("the file system of \(server) has not grown yet")
        }
        return restart(server)
    }

    /// Some drivers can't expand a volume that is in use. Restarting its pod does not help, because the StatefulSet
    /// creates the next one at once.
    private mutating func stopForFailedExpansion() -> RolloutDecision? {
        for server in members {
            guard case .failedToGrow(let message, let isFinal) = server.pod?.claims else { continue }
            let failure = "the volume of \(server.name) does not grow: \(message)"
            expansionFailureStart = expansionFailureStart ?? now
            guard isFinal || hasPassed(Self.expansionRetrySeconds, since: expansionFailureStart) else {
                return .wait(failure)
            }
            return .stop(
                "\(failure)\nIf the storage can't expand a volume that is in use, go back with --undo, and plan new "
                    + "volumes instead, in another StorageClass or one without allowVolumeExpansion.")
        }
        expansionFailureStart = nil
        return nil
    }

    /// A server with a new volume has a new node ID, and knows no other server.
    mutating func rejoinEmptyServer() -> RolloutDecision? {
        for server in members where server.pod?.isTerminating == false {
            if server.pod?.claims == .missing { return .perform(.deletePod(server.name, if: .always)) }
            guard let status = server.status else { continue }
            if let decision = rejoin(server.name, status) { return decision }
        }
        return nil
    }

    /// If the server has a new node ID, this has the cluster forget the old one, and makes the server a replica in its
    /// former shard. It stays in `progress.emptied` until it has received the data.
    private mutating func rejoin(_ server: String, _ status: ServerStatus) -> RolloutDecision? {
        let oldID = progress.nodeIDs[server].flatMap(NodeName.init) ?? status.id
        if oldID != status.id, progress.emptied?.contains(server) != true {
            let hasJoined = members.contains { $0.status?.peer(status.id) != nil }
            if !hasJoined, status.ownsSlots || status.hasKeys {
                return .stop(
                    "the new volume of \(server) has the data of an earlier server; if no one needs that data, "
                        + "empty the volume and delete the pod")
            }
            progress.emptied = (progress.emptied ?? []) + [server]
        }
        guard progress.emptied?.contains(server) == true else { return nil }
        // With cluster-replica-validity-factor 0, a replica without any data could win an election.
        let hasData = status.hasReceivedData
        if !hasData, let decision = barFromElections(server) { return decision }
        if oldID != status.id {
            let role = progress.roles[server] ?? progress.original.roles[server]
            guard let master = role.flatMap({ Self.master(of: $0.shard, cluster.roles) }) else {
                return .wait("the shard of \(server) has no master")
            }
            if let decision = awaitAnswers() ?? forget(oldID) ?? attach(server, toShardOf: master) { return decision }
            progress.nodeIDs[server] = status.id.text
            progress.rejoined = (progress.rejoined ?? []) + [server]
        }
        if hasData { progress.emptied?.removeAll { $0 == server } }
        return nil
    }
}

/// The waits and shortcuts that keep a rollout from stalling the applications' clients.
extension RolloutController {
    /// How long to wait for a server to correct its own address after a CLUSTER MEET.
    private static let addressCorrectionSeconds: Double = 3
    private static let secondsBetweenMeetings: Double = 60

    /// Notes when each replaced pod is Ready again, if clients find the servers by name.
    mutating func noteArrivals() {
        guard plan.nameCacheSeconds != nil else { return }
        for server in cluster.servers {
            if server.pod?.isReady != true || server.pod?.isTerminating == true {
                noteDeparture(of: server.name)
            } else if progress.clientAccess?.away.remove(server.name) != nil {
                progress.clientAccess?.arrivals[server.name] = now
            }
        }
    }

    mutating func noteDeparture(of server: String) {
        guard plan.nameCacheSeconds != nil else { return }
        var access = progress.clientAccess ?? RolloutProgress.ClientAccess()
        access.away.insert(server)
        progress.clientAccess = access
    }

    /// Returns nil once clients can reach the replica that is about to become a master.
    mutating func awaitClientAccess(to replica: String, from master: String) -> RolloutDecision? {
        if let seconds = plan.nameCacheSeconds, !hasPassed(seconds, since: progress.clientAccess?.arrivals[replica]) {
            return .wait("DNS caches may still have the old address of \(replica)")
        }
        guard plan.correctsOwnAddresses == true, status(of: replica)?.hasOldOwnAddress == true else { return nil }
        var access = progress.clientAccess ?? RolloutProgress.ClientAccess()
        guard hasPassed(Self.secondsBetweenMeetings, since: access.meetings[replica]) else {
            let isOverdue = hasPassed(Self.addressCorrectionSeconds, since: access.meetings[replica])
            if isOverdue { return nil }
            return .wait("\(replica) still gives clients its old address")
        }
        // A server learns its own address only from a MEET that it receives.
        access.meetings[replica] = now
        progress.clientAccess = access
        return .perform(.meet([master], other: replica))
    }

    /// Every handover redirects the clients again. So a replaced master does not get its role back if the roles are
    /// safe without that, and no worker has more masters than intended.
    mutating func keepNewMastersIfSafe() {
        guard let domains = plan.faultDomains, !progress.isUndoing, awaitHealth() == nil,
            !steps[progress.step...].contains(where: \.assumesRoles)
        else { return }
        let actual = cluster.roles
        let formerMasters = progress.roles.filter { $0.value.isMaster && actual[$0.key]?.isMaster == false }.keys
        let areReplaced = formerMasters.allSatisfy { cluster[$0]?.pod?.isOutdated == false }
        guard !formerMasters.isEmpty, areReplaced else { return }
        let hasIntendedShards = actual.mapValues(\.shard) == progress.roles.mapValues(\.shard)
        let isOnKnownWorkers = members.allSatisfy { $0.pod?.worker.map(domains.workers.contains) == true }
        guard hasIntendedShards, isOnKnownWorkers, RoleLayout(cluster, domains: domains.groups).isSafe,
            mostMastersOnOneWorker(actual) <= mostMastersOnOneWorker(progress.roles)
        else { return }
        progress.roles = actual
    }

    private func mostMastersOnOneWorker(_ roles: [String: ShardRole]) -> Int {
        var counts: [String?: Int] = [:]
        for server in members where roles[server.name]?.isMaster == true { counts[server.pod?.worker, default: 0] += 1 }
        return counts.values.max() ?? 0
    }
}

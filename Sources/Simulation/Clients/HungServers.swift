import ClusterModel

/// The frozen or unreachable servers for whose replies clients wait. The observer polls them once for all clients.
final class HungServers {
    private var servers: [(process: Int, life: UInt32)] = []

    /// Returns false, and does not watch the server, if it is merely slow or has paused its writes.
    func watch(_ link: ClientLinks.Link, _ world: ClusterSimulation, at time: Int64) -> Bool {
        guard world.timeUntilAnswer(of: link.process, at: time) == nil else { return false }
        let server = (process: link.process, life: link.life)
        if !servers.contains(where: { $0 == server }) { servers.append(server) }
        return true
    }

    /// Returns whether a watched server runs again, or has closed its connections.
    func removeResumed(_ world: ClusterSimulation, at time: Int64) -> Bool {
        let count = servers.count
        servers.removeAll { process, life in
            !world.isConnected(to: process, life: life, at: time)
                || world.timeUntilAnswer(of: process, at: time) != nil
                || world.write(toPart: 0, at: process, time: time) != .silence
        }
        return servers.count < count
    }
}

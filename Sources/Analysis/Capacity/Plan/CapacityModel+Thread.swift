package import Clients
import ClusterModel
import DiscreteEvent
import RedisCluster
package import SystemModel

/// The main thread of each server, and the input of the load simulation.
extension CapacityModel {
    /// A new connection takes turns of its own: to be accepted, to be set up, and to be closed.
    private static let turnsPerConnection: Double = 3

    /// Whether TLS is added to default costs. Measured and stated costs include it.
    package var assumesTLSCosts: Bool { directives.tlsPort > 0 && demand.server.turnTime == nil }

    /// Clients that connect for a few round trips have more connections as the load grows.
    var opensConnectionsOnDemand: Bool { demand.reconnects * demand.pipelining >= 0.05 }

    /// The costs of the thread, with a value for each one that the workload leaves open.
    var threadCosts: Demand.Server {
        var costs: Demand.Server = demand.server
        let connection: Double = directives.tlsPort > 0 ? EventLoopCosts.tlsConnection : EventLoopCosts.connection
        costs.connectionTime = costs.connectionTime ?? connection * costs.requestTime
        costs.turnTime = costs.turnTime ?? EventLoopCosts.turn * costs.requestTime
        if assumesTLSCosts {
            costs.requestTime *= EventLoopCosts.tlsRequest
            costs.byteTime += EventLoopCosts.tlsByteTime
        }
        return costs
    }

    /// - Parameter connections: 0 if they are unknown.
    func serverThread(connections: Double) -> ServerThread {
        let server: Demand.Server = threadCosts
        let commandTime: Double = server.commandTime + demand.reconnects * (server.connectionTime ?? 0)
        let turns: Double = 1 + Self.turnsPerConnection * min(1, demand.reconnects * demand.pipelining)
        var thread = ServerThread(
            turnTime: turns * (server.turnTime ?? 0),
            // It grows linearly with the connections, and doubles at `connectionsAtHalf`.
            requestTime: server.requestTime * (1 + connections / server.connectionsAtHalf),
            readTime: commandTime + (bytes.readRequest + bytes.readReply) * server.byteTime,
            writeTime: commandTime + bytes.write * server.byteTime)
        thread.pipelining = demand.pipelining
        thread.slowCommands = demand.slowCommands
        if connections > 0, !opensConnectionsOnDemand { thread.connections = max(1, connections.rounded()) }
        if sharesConnections == true {
            let bytesPerTrip = demand.pipelining * max(1, bytes.readRequest)
            thread.tripsPerConnection = max(1, (EventLoopCosts.bytesPerRead / bytesPerTrip).rounded(.down))
        }
        return thread
    }

    /// The cores that serverCron and the cluster bus take.
    var housekeeping: Double {
        LoadSetup.housekeeping(
            of: model.environment.process, hz: Double(model.conf.hz), packetsPerSecond: bus.packetsPerSecond)
    }

    /// The mean duration of an fsync, in seconds.
    private var fsyncTime: Double { demand.server.fsyncTime > 0 ? demand.server.fsyncTime : commitSeconds.whole }

    func threadUse(_ server: ClusterSite.Server, reads: Double, writes: Double, connections: Double)
        -> ServerUse.Thread
    {
        var thread = serverThread(connections: connections)
        // A replica reads its master's stream in large pieces, so its writes have no round-trip cost.
        let clientWrites = server.isMaster ? writes : 0
        let otherCores = housekeeping + (writes - clientWrites) * thread.writeTime
        if !server.isMaster { thread.slowCommands = [] }
        let syncsEveryWrite = model.conf.appendOnly && model.conf.appendFsync == .always
        return ServerUse.Thread(
            leastCores: otherCores + thread.leastCores(reads: reads, writes: clientWrites),
            cores: otherCores + thread.cores(reads: reads, writes: clientWrites),
            waiting: syncsEveryWrite ? thread.leastWaiting(reads: reads, writes: clientWrites, fsyncTime: fsyncTime) : 0
        )
    }

    /// The setup for a load simulation at the busiest master; nil if there is no master.
    ///
    /// - Parameter rewriting: the number of servers whose child process writes a snapshot throughout. With 0, the
    ///   master's snapshots and rewrites count for the part of the time in which they run.
    package func loadSetup(_ amounts: Demand, rewriting: Int = 0) -> LoadSetup? {
        let serverUses = uses(amounts)
        guard
            let busiest = serverUses.filter(\.server.isMaster).max(by: { $0.reads + $0.writes < $1.reads + $1.writes })
        else { return nil }
        return loadSetup(of: busiest, among: serverUses, connections: amounts.connections.value, rewriting: rewriting)
    }

    func loadSetup(of master: ServerUse, among uses: [ServerUse], connections: Double, rewriting: Int) -> LoadSetup {
        let loads = ([master] + uses.filter { $0.server != master.server }).map { use in
            let moment = busiestMoment(of: use.server, reads: use.reads, writes: use.writes)
            return LoadSetup.Server(reads: use.server.isMaster ? moment.reads : 0, writes: moment.writes)
        }
        var storage = StorageSettings(model)
        if rewriting > 0, directives.skipsFsyncDuringChild { storage.appendFsync = .no }
        if demand.server.fsyncTime > 0 {
            storage.measuredSync = demand.server.fsyncTime * 1e9
            // Only the shape of this distribution counts for the AOF.
            let median: Double = max(1, storage.disk.sync.quantile(0.5))
            if let fsyncSpread { storage.disk.sync = .lognormal(p50: median, p99: median * max(1.01, fsyncSpread)) }
        }
        var setup = LoadSetup(
            servers: loads, thread: serverThread(connections: connections), bytesPerWrite: bytes.stream,
            storage: storage, process: model.environment.process, hz: Double(model.conf.hz),
            packetsPerSecond: bus.packetsPerSecond, rewriting: rewriting, snapshotRate: demand.server.snapshotRate,
            coreLimit: site.coreLimit)
        setup.speedVariation = demand.server.speedVariation ?? EventLoopCosts.speedVariation
        if rewriting == 0 {
            setup.children = LoadSetup.Children(
                perSecond: master.forksPerSecond, seconds: master.memory.childSeconds, forkPause: master.forkPause)
        }
        return setup
    }
}

extension ServerUse {
    /// The forks for snapshots and rewrites of the AOF.
    var forksPerSecond: Double { (files.snapshotsPerDay + files.rewritesPerDay) / 86_400 }
}

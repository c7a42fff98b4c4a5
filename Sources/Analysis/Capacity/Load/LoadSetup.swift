import DiscreteEvent
package import RedisCluster
package import SystemModel

/// The input of a load simulation: the busiest master and all servers that share its storage. In seconds and bytes.
package struct LoadSetup: Sendable {
    /// A server and its load per second.
    package struct Server: Sendable, Equatable {
        package var reads: Double
        package var writes: Double
        /// Servers with the same number share a disk if files are local.
        package var host: Int

        package init(reads: Double, writes: Double, host: Int) {
            self.reads = reads
            self.writes = writes
            self.host = host
        }
    }

    /// Client latency is reported for the first server.
    package var servers: [Server]
    /// The mean number of commands in one round trip.
    package var pipelining: Double
    /// The CPU time of a round trip without its commands, including the overhead of many connections.
    package var requestTime: Double
    /// The CPU time of one read command and of one write command, including that for their bytes.
    package var readTime: Double
    package var writeTime: Double
    /// Bytes of the AOF for a write; 0 without one.
    package var bytesPerWrite: Double
    package var appendFsync: RedisConf.AppendFsync
    package var appendOnly: Bool
    package var onNFS: Bool
    /// `everysec` counts from each server's last fsync instead of in wall-clock seconds.
    package var timesFromLastFsync = false
    package var slowCommands: [Demand.SlowCommand] = []
    package var environment: Environment
    package var hz: Double
    /// Bus messages that a server reads in a second.
    package var packetsPerSecond: Double
    /// The number of servers whose child process writes a snapshot or rewrites the AOF throughout the run.
    package var rewriting: Int
    /// Bytes per second that each of those children writes.
    package var snapshotRate: Double
    /// The CPU limit of each server's container, in cores; nil without a limit.
    package var coreLimit: Double?

    package init(
        servers: [Server], pipelining: Double, requestTime: Double, readTime: Double, writeTime: Double,
        bytesPerWrite: Double, appendFsync: RedisConf.AppendFsync, appendOnly: Bool, onNFS: Bool,
        environment: Environment, hz: Double, packetsPerSecond: Double, rewriting: Int, snapshotRate: Double,
        coreLimit: Double? = nil
    ) {
        self.servers = servers
        self.pipelining = pipelining
        self.requestTime = requestTime
        self.readTime = readTime
        self.writeTime = writeTime
        self.bytesPerWrite = bytesPerWrite
        self.appendFsync = appendFsync
        self.appendOnly = appendOnly
        self.onNFS = onNFS
        self.environment = environment
        self.hz = hz
        self.packetsPerSecond = packetsPerSecond
        self.rewriting = rewriting
        self.snapshotRate = snapshotRate
        self.coreLimit = coreLimit
    }

    /// Utilisation of the busiest master's main thread at `factor` times its load; 1 is fully busy.
    package func utilisation(factor: Double) -> Double {
        let server = servers[0]
        let roundTrips = (server.reads + server.writes) / pipelining
        let requestUtilisation = roundTrips * requestTime + server.reads * readTime + server.writes * writeTime
        let slowCommandUtilisation = (server.reads + server.writes) * slowCommands.reduce(0) { $0 + $1.share * $1.time }
        return factor * (requestUtilisation + slowCommandUtilisation) + housekeeping
    }

    /// Each slow command with its part of the time that requests wait for the thread, the largest first. The wait grows
    /// with the square of a command's time (Pollaczek-Khinchine).
    package var causesOfWait: [(command: Demand.SlowCommand, fraction: Double)] {
        let tripTime = requestTime + pipelining * max(readTime, writeTime)
        func weight(of command: Demand.SlowCommand) -> Double { command.share * command.time * command.time }
        let total = slowCommands.map(weight).reduce(tripTime * tripTime / pipelining, +)
        return slowCommands.filter { weight(of: $0) > 0 }
            .map { (command: $0, fraction: weight(of: $0) / total) }
            .sorted { $0.fraction > $1.fraction }
    }

    /// The fraction of the thread's time that serverCron and the cluster bus take.
    package var housekeeping: Double {
        (hz * environment.process.tickCost.mean + packetsPerSecond * environment.process.packetCost.mean) / 1e9
    }
}

/// The result of one load run.
package struct LoadOutcome: Sendable, Equatable {
    package var latency = LatencyHistogram()
    /// Requests that exceeded the client timeout.
    package var failed = 0
    /// Simulated seconds.
    package var seconds = 0.0
    /// Commits (fsyncs of any server or child) that reached the storage.
    package var commits = 0
    /// The longest time during which the busiest master answered no request, ns.
    package var longestFreeze: Int64 = 0
    /// The fraction of time that the storage spent on commits, 0 ... 1.
    package var storageBusy = 0.0

    package var failedShare: Double { latency.count == 0 ? 0 : Double(failed) / Double(latency.count) }
    package var commitsPerSecond: Double { seconds > 0 ? Double(commits) / seconds : 0 }
}

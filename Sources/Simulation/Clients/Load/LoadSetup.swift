package import ClusterModel
import DiscreteEvent
import RedisCluster
package import SystemModel

/// The input of a load simulation: the busiest master and all servers that share its storage. In seconds and bytes.
package struct LoadSetup: Sendable, Equatable {
    /// A server and its load per second.
    package struct Server: Sendable, Equatable {
        package var reads: Double
        package var writes: Double

        package init(reads: Double, writes: Double) {
            self.reads = reads
            self.writes = writes
        }
    }

    /// The child processes that write the first server's snapshots and rewrite its AOF.
    package struct Children: Sendable, Equatable {
        package var perSecond = 0.0
        /// How long each runs, and how long its fork stops the server.
        package var seconds = 0.0
        package var forkPause = 0.0

        package init(perSecond: Double = 0, seconds: Double = 0, forkPause: Double = 0) {
            self.perSecond = perSecond
            self.seconds = seconds
            self.forkPause = forkPause
        }

        /// The fraction of the time in which one runs.
        package var fraction: Double { min(1, perSecond * seconds) }
    }

    /// Something that stops the first server now and then, too rarely for a short simulation to show it.
    package struct Pause {
        package var perSecond: Double
        package var seconds: Double
    }

    /// Client latency is reported for the first server.
    package var servers: [Server]
    package var thread: ServerThread
    /// Bytes of the AOF for a write; 0 without one.
    package var bytesPerWrite: Double
    /// Its loads are set for each run, from `servers`.
    package var storage: StorageSettings
    /// The coefficient of variation of the threads' speed.
    package var speedVariation = 0.0
    /// A run that is cut short includes the slowest moment of a whole one, which decides the highest load.
    package var includesSlowestMoment: Bool = false
    package var children = Children()
    package var process: Environment.Process
    package var hz: Double
    /// Bus messages that a server reads in a second, in steps of `packetStep`.
    package var packetsPerSecond: Double
    /// The number of servers whose child process writes a snapshot or rewrites the AOF throughout the run.
    package var rewriting: Int
    /// Bytes per second that each of those children writes.
    package var snapshotRate: Double
    /// The CPU limit of each server's container, in cores; nil without a limit.
    package var coreLimit: Double?

    package init(
        servers: [Server], thread: ServerThread, bytesPerWrite: Double, storage: StorageSettings,
        process: Environment.Process, hz: Double, packetsPerSecond: Double, rewriting: Int, snapshotRate: Double,
        coreLimit: Double? = nil
    ) {
        self.servers = servers
        self.thread = thread
        self.bytesPerWrite = bytesPerWrite
        self.storage = storage
        self.process = process
        self.hz = hz
        self.packetsPerSecond = (packetsPerSecond / Self.packetStep).rounded(.up) * Self.packetStep
        self.rewriting = rewriting
        self.snapshotRate = snapshotRate
        self.coreLimit = coreLimit
    }

    /// So many messages a second take about 0.1 % of a core. Clusters that differ by less share their runs.
    private static let packetStep: Double = 20
    /// A run lasts at least this long, unless it is cut short to bound its cost.
    package static let secondsOfWholeRun: Double = 20
    /// A command that takes at least this long counts as a `Pause`, s.
    package static let shortestPause = 0.1

    /// The cores that serverCron and the cluster bus take.
    package static func housekeeping(of process: Environment.Process, hz: Double, packetsPerSecond: Double) -> Double {
        (hz * process.tickCost.mean + packetsPerSecond * process.packetCost.mean) / 1e9
    }

    /// The multiple of its load at which the first server's thread uses all the CPU time that it can get; nil without
    /// requests.
    package var saturatingFactor: Double? {
        let requestCores = thread.leastCores(reads: servers[0].reads, writes: servers[0].writes)
        let cores = min(1, coreLimit ?? 1)
        let housekeeping = Self.housekeeping(of: process, hz: hz, packetsPerSecond: packetsPerSecond)
        return requestCores > 0 ? max(cores / 100, cores - housekeeping) / requestCores : nil
    }

    /// The same without the servers that can't delay the first, because each has a disk of its own.
    package var withoutUnrelatedServers: LoadSetup {
        guard !storage.onNFS else { return self }
        var alone: LoadSetup = self
        alone.servers = [servers[0]]
        alone.rewriting = min(1, rewriting)
        return alone
    }

    /// Whether a child can delay the server after its fork: through the CPU limit, or through the storage.
    package var sharesResourcesWithChild: Bool {
        (coreLimit ?? .infinity) < 2 || (storage.onNFS && storage.appendOnly && storage.appendFsync != .no)
    }

    /// The forks, and the long commands at `factor` times the load.
    package func pauses(factor: Double) -> [Pause] {
        let requests = factor * (servers[0].reads + servers[0].writes)
        let commands = thread.slowCommands.filter { $0.time >= Self.shortestPause }.map {
            Pause(perSecond: requests * $0.share, seconds: $0.time / min(1, coreLimit ?? 1))
        }
        return commands + [Pause(perSecond: children.perSecond, seconds: children.forkPause)]
    }
}

/// The result of one load run.
package struct LoadOutcome: Sendable, Equatable {
    package var latency = LatencyHistogram()
    /// The simulated round trips.
    package var requests = 0
    /// Simulated seconds.
    package var seconds = 0.0
    /// Commits (fsyncs of any server or child) that reached the storage.
    package var commits = 0
    /// The longest time during which the busiest master answered no request, ns.
    package var longestFreeze: Int64 = 0
    /// The fraction of time that the storage spent on commits, 0 ... 1.
    package var storageBusy = 0.0

    package var commitsPerSecond: Double { seconds > 0 ? Double(commits) / seconds : 0 }
}

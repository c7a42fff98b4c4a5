import Glibc
package import SystemModel

/// The sizes that one server needs for a workload, with its `headroom` and rounded up, in bytes and cores.
///
/// They apply to every server, because any replica may become the master of the busiest shard.
package struct ServerSizes: Sendable, Equatable {
    /// The peak memory use.
    package private(set) var memoryRequest: Double
    /// The peak of a server that has filled `maxMemory`, so that writes are refused before it is OOM-killed. It allows
    /// for slower forks, during which more pages are copied, and for a fork during the measured peak.
    package private(set) var memoryLimit: Double
    package let maxMemory: Double
    /// `repl-backlog-size`, and the limit of a replica's output buffer; nil without replicas.
    package let backlog: Double?
    package let replicaBuffer: Double?
    /// Nil if the server writes no files, or never rewrites its AOF.
    package let volume: Double?
    package let cores: Double
    /// The state in which memory peaks.
    package let peak: MemoryState

    /// The backlog allows a partial resync after a disconnection of this many seconds, the default `repl-timeout`.
    package static let backlogSeconds = 60.0
    /// Probes, hooks and the container runtime count against the limit too.
    private static let smallestLimit = 64 * mebibyte
    private static let mebibyte: Double = 0x1p20
    private static let gibibyte: Double = 0x1p30

    /// The margin on time: forks and full resyncs may take this many times as long as forecast. The default speeds are
    /// those of a normal core, and are less certain than measured ones.
    package static func slowdown(_ server: Demand.Server) -> Double {
        // The speeds from a live cluster include the margin.
        if server.ratesIncludeCPULimit { return 1 }
        return server.snapshotRate == Demand.Server().snapshotRate ? 1.5 : 1.2
    }

    /// The model's own backlog and buffer limit count as minimums.
    ///
    /// - Parameter amounts: the workload, spread over the model's shards.
    package init(_ model: CapacityModel, for amounts: Demand, backlogSeconds: Double = Self.backlogSeconds) {
        let padded = amounts.withHeadroom
        let slowdown = Self.slowdown(model.demand.server)
        var configured = model
        if model.model.shape.isReplicated {
            let uses = model.uses(amounts)
            let backlog = Self.rounded(uses.largest(\.memory.streamPerSecond) * backlogSeconds)
            // A server ignores a buffer limit below its backlog.
            let buffer = max(backlog, Self.rounded(model.uses(padded).largest(\.memory.resyncBuffer) * slowdown))
            self.backlog = backlog
            replicaBuffer = buffer
            configured = model.withAtLeast(backlog: backlog, replicaBuffer: buffer)
        } else {
            backlog = nil
            replicaBuffer = nil
        }
        let uses = configured.uses(amounts)
        let paddedUses = configured.uses(padded)
        let used = paddedUses.largest(\.memory.used)
        let withMargin = paddedUses.largest { $0.usedMemory(withHeadroom: amounts.headroom) }
        let neededMaxMemory = Self.rounded(withMargin + paddedUses.largest(\.memory.keyspace.previousTables), steps: 64)
        // A cache fills any `maxmemory`, so its own is never raised.
        maxMemory =
            configured.evictsEnough(paddedUses) ? min(neededMaxMemory, model.directives.maxMemory) : neededMaxMemory
        memoryRequest = Self.rounded(paddedUses.largest(\.largest.resident))
        let slowPeak = paddedUses.largest { $0.memory.slowed(by: slowdown).largestToPlanFor }
        let excess = paddedUses.largest(\.memory.peaks.excess) * (1 + amounts.headroom)
        let untilFull = (maxMemory - used) * model.demand.server.fragmentation
        memoryLimit = max(
            Self.smallestLimit, Self.rounded(slowPeak + (excess > 0 ? max(excess, untilFull) : untilFull)))
        peak = uses.max { $0.largest.resident < $1.largest.resident }?.largest.state ?? .steady
        let files = paddedUses.largest(\.files.peak)
        let volumeGibibytes = (files / Self.gibibyte).rounded(.up)
        volume = files > 0 && files.isFinite ? volumeGibibytes * Self.gibibyte : nil
        let tenthsOfCore = (uses.largest(\.mainThread.leastCores) * 10).rounded(.up)
        cores = max(0.1, tenthsOfCore / 10)
    }

    /// These sizes with a request and a limit that people would order.
    package var orderable: ServerSizes {
        var sizes: ServerSizes = self
        sizes.memoryRequest = Self.orderable(memoryRequest)
        sizes.memoryLimit = Self.orderable(memoryLimit)
        return sizes
    }

    /// Rounds up to 128Mi, 192Mi, 256Mi, 384Mi and so on, and to whole GiB from 2 GiB.
    package static func orderable(_ bytes: Double) -> Double {
        min(rounded(bytes, steps: 2), (bytes / gibibyte).rounded(.up) * gibibyte)
    }

    /// Rounds up to whole MiB, with this many steps between two powers of two.
    package static func rounded(_ bytes: Double, steps: Double = 32) -> Double {
        let step = max(mebibyte, exp2(floor(log2(max(bytes, 1)))) / steps)
        return (max(bytes, 1) / step).rounded(.up) * step
    }
}

extension ServerUse {
    /// Measured memory that is not keys does not grow with the workload, so it gets its margin here.
    func usedMemory(withHeadroom headroom: Double) -> Double {
        max(memory.used + memory.observed.counted * headroom, memory.peaks.counted)
    }
}

extension [ServerUse] {
    /// The largest value of any server; 0 without servers.
    func largest(_ value: (ServerUse) -> Double) -> Double { map(value).max() ?? 0 }
}

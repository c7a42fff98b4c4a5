import RedisCluster
import Statistics
import SystemModel

/// The snapshots and AOF rewrites of a server, in the form that the simulator takes.
extension CapacityModel {
    /// The bytes per second that a server's storage can write; nil for a local or block volume of unknown speed.
    private var knownStorageBandwidth: Double? {
        let isKnown: Bool = model.isOnNFS || demand.source(of: "hardware.storageBandwidth") != nil
        return isKnown ? demand.hardware.storageBandwidth : nil
    }

    /// The time that a child needs to write a file of this size, if no other child shares its disk.
    func secondsToSave(_ bytes: Double) -> Double {
        let speed: Double = speeds.server.snapshotRate
        guard demand.hardware.storageBandwidth < speed else { return bytes / speed }
        return bytes / (knownStorageBandwidth ?? speed)
    }

    /// - Parameters:
    ///   - isRoutine: whether the servers fork by themselves, which takes a dataset of known size.
    ///   - memoryLimit: nil if no fork can exceed it.
    func children(of server: ServerUse, isRoutine: Bool, memoryLimit: Double?) -> ChildLoad {
        var load = ChildLoad()
        load.incremental = directives.incrementalFsyncs
        load.skipsFsync = directives.skipsFsyncDuringChild
        load.speed = speeds.server.snapshotRate
        load.forkPause = server.forkPause
        load.diskBandwidth = demand.hardware.storageBandwidth
        load.isLimitedByDisk = knownStorageBandwidth != nil
        if let memoryLimit {
            let memory: ServerMemory = server.memory
            load.streamLimit = min(
                memory.streamUntilChildExceeds(memoryLimit), memory.streamUntilMeasuredForkExceeds(memoryLimit))
        }
        guard isRoutine, server.files.snapshot > 0 else { return load }
        load.snapshotPause = directives.savePoints.compactMap { $0.period(writes: server.writes) }.min()
        if server.files.rewritesPerDay > 0 { load.rewritePause = 86_400 / server.files.rewritesPerDay }
        return load
    }
}

extension ServerMemory {
    /// The bytes of writes since a fork with which the server exceeds a memory limit; -1 if it does without any.
    fileprivate func streamUntilChildExceeds(_ limit: Double) -> Double {
        func exceeds(after stream: Double) -> Bool {
            var memory: ServerMemory = self
            memory.childSeconds = streamPerSecond > 0 ? stream / streamPerSecond : 0
            return memory.stack(.snapshot).resident > limit
        }
        let most: Double = 1e15
        guard exceeds(after: most) else { return .infinity }
        guard !exceeds(after: 0) else { return -1 }
        return Bisection.first(in: 1...most, within: 1.001, where: exceeds(after:)) ?? .infinity
    }

    /// The same for a fork that copies as much as the last measured one, at an even rate.
    fileprivate func streamUntilMeasuredForkExceeds(_ limit: Double) -> Double {
        let headroom: Double = limit - max(stack(.steady).resident, peaks.resident)
        guard peaks.copied > max(0, headroom) else { return .infinity }
        let stream: Double = streamPerSecond * childSeconds * headroom / peaks.copied
        return stream > 0 ? stream : -1
    }
}

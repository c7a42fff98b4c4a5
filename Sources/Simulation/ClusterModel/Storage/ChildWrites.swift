import Kubernetes
import RedisCluster
import SystemModel

/// The file that a forked child is writing. It grows at a constant rate between events.
struct ChildWrite: BitwiseCopyable {
    let kind: ChildKind
    /// A step of the scenario has asked for it.
    let isRequested: Bool
    /// The time of the fork, and the replication offset at that time.
    let began: Int64
    let offset: Int64
    /// The bytes that the child flushes at once.
    let flushBytes: Double
    /// The progress at which it exits: the size of the file, and the equivalent of the wait for a large last flush.
    let goal: Double
    fileprivate var written: Double
    fileprivate var time: Int64
    /// In bytes per second.
    fileprivate(set) var rate: Double = 0
    /// It could write faster than the disk, so it always has a flush in the disk's queue.
    fileprivate var waitsForDisk: Bool = false

    /// - Parameter time: the present, which is after `began` for a child that is running when the run begins.
    init(
        _ kind: ChildKind, of bytes: Double, _ load: ChildLoad, isRequested: Bool, began: Int64, offset: Int64,
        at time: Int64
    ) {
        self.kind = kind
        self.isRequested = isRequested
        self.began = began
        self.offset = offset
        self.time = time
        flushBytes = load.flushBytes(of: kind, writing: bytes)
        goal = bytes + (load.incremental.contains(kind) ? 0 : flushBytes * min(1, load.speed / load.diskBandwidth))
        written = min(load.speed, load.isLimitedByDisk ? load.diskBandwidth : .infinity) * Double(time - began) / 1e9
    }

    func progress(at now: Int64) -> Double { written + rate * Double(max(0, now - time)) / 1e9 }

    /// The bytes of its last flush that the disk has yet to write.
    fileprivate func queuedBytes(at now: Int64, bandwidth: Double) -> Double {
        let progress: Double = progress(at: now)
        guard rate > 0, progress >= flushBytes else { return 0 }
        if waitsForDisk { return flushBytes }
        let secondsSinceFlush: Double = progress.truncatingRemainder(dividingBy: flushBytes) / rate
        return max(0, flushBytes - secondsSinceFlush * bandwidth)
    }
}

/// A disk or an NFS server whose queue can be long enough to block the servers that use it.
struct CrowdedDisk {
    let servers: [Int]
    /// The bytes per second that it writes, and the part of them that all AOFs take.
    let bandwidth: Double
    let appended: Double
}

/// Children compete with each other and with the AOFs for a disk, which serves its requests in order. So an fsync of
/// the AOF waits for the flushes that children have begun before it.
extension Storage {
    /// Shorter fsyncs never block a server under `everysec`, and only add to the latency under `always`; seconds.
    static let harmlessFsync: Double = 0.8

    /// Whether children can delay an fsync by `harmlessFsync`, if those of all servers on a disk run at once.
    static func mayBeCrowded(_ model: SystemModel) -> Bool {
        let disks: Int =
            switch model.deployment {
            case _ where model.isOnNFS: 1
            case .processes(let deployment): deployment.hosts.count
            case .kubernetes(let deployment): deployment.objects.nodes.count
            }
        let serversOnDisk: Int = (model.shape.nodes - 1) / max(1, disks) + 1
        return model.shardLoads.contains { shard in
            let children: ChildLoad = shard.children
            let flushes: [Double] = ChildKind.allCases.filter { children.pause(between: $0) != nil }.map {
                children.flushBytes(of: $0, writing: shard.snapshotBytes)
            }
            let stream: Double = model.environment.load * shard.relativeWrites * shard.bytesPerWrite
            let appended: Double = children.isLimitedByDisk ? stream * Double(serversOnDisk) : 0
            return flushes.contains {
                Double(serversOnDisk) * $0 >= harmlessFsync * (children.diskBandwidth - appended)
            }
        }
    }

    /// Divides a disk among the children of the servers that use it.
    ///
    /// - Parameter appending: those of the servers that write an AOF.
    /// - Returns: whether fsyncs on it can now take long enough to be simulated.
    mutating func shareDisk(of servers: [Int], appending: [Int], _ load: ChildLoad, now: Int64) -> Bool {
        let writers: [Int] = servers.filter { childWrites[$0] != nil }
        let appended: Double =
            load.isLimitedByDisk ? appending.reduce(0) { $0 + loads[$1].bytesPerNanosecond * 1e9 } : 0
        // The AOFs take what they need, but no more than an even share each.
        let evenShare: Double = load.diskBandwidth / Double(max(1, writers.count + appending.count))
        let share: Double = max(evenShare, (load.diskBandwidth - appended) / Double(max(1, writers.count)))
        var queue: Double = 0
        var threshold: Double = Self.harmlessFsync
        for p in writers {
            guard var write = childWrites[p] else { continue }
            write.written = write.progress(at: now)
            write.time = now
            write.waitsForDisk = load.isLimitedByDisk && share < load.speed
            write.rate = usableAfter(p, now) > now ? 0 : (write.waitsForDisk ? share : load.speed)
            childWrites[p] = write
            queue += write.flushBytes
            if write.isRequested { threshold = Double(ClusterSimulation.longWait) / 1e9 }
        }
        crowdedDisks.removeAll { $0.servers.contains(where: servers.contains) }
        guard appends, queue > 0, queue >= threshold * (load.diskBandwidth - appended) else { return false }
        crowdedDisks.append(CrowdedDisk(servers: servers, bandwidth: load.diskBandwidth, appended: appended))
        return true
    }

    /// A server with a child that crowds the disk of `p`, preferably `p` itself; nil if there is none.
    func childCrowdingDisk(of p: Int) -> Int? {
        guard let disk = crowdedDisks.first(where: { $0.servers.contains(p) }) else { return nil }
        return childWrites[p] != nil ? p : disk.servers.first { childWrites[$0] != nil }
    }

    /// The time by which children delay an fsync of this many bytes, ns.
    func waitForChildren(_ p: Int, bytes: Int, at time: Int64) -> Int64 {
        guard let disk = crowdedDisks.first(where: { $0.servers.contains(p) }) else { return 0 }
        let queued: Double = disk.servers.reduce(0) {
            $0 + (childWrites[$1]?.queuedBytes(at: time, bandwidth: disk.bandwidth) ?? 0)
        }
        guard queued > 0 else { return 0 }
        let others: Double = max(0, disk.appended - loads[p].bytesPerNanosecond * 1e9)
        let bandwidth: Double = max(disk.bandwidth - others, disk.bandwidth / Double(disk.servers.count))
        return Int64(min((queued + Double(bytes)) / bandwidth, 86_400) * 1e9)
    }
}

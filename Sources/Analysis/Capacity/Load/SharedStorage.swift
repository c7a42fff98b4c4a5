import DiscreteEvent
import Randomness
import SystemModel

/// The storage that the servers' files are synced to: one NFS server, or each host's disk.
struct SharedStorage {
    /// Time to take in a byte: 1 MiB without an fsync's round trips took 3.8 ms on a real NFS server (measured).
    static let nanosecondsPerByte = 3.3
    /// Bytes sent per round trip of a large write (measured on the same server).
    static let windowBytes = 640.0 * 1024

    /// Upper bound for one request, ns. It keeps extreme settings within 64 bits.
    private static let longest = 1e13

    private let onNFS: Bool
    private let environment: Environment
    private var processor = Facility()
    private var disks: [Facility]
    private(set) var commits = 0
    /// Nanoseconds of work of the disks so far.
    private(set) var busyTime: Int64 = 0

    init(_ setup: LoadSetup) {
        onNFS = setup.onNFS
        environment = setup.environment
        let hosts = (setup.servers.map(\.host).max() ?? 0) + 1
        disks = [Facility](repeating: Facility(), count: setup.onNFS ? 1 : hosts)
    }

    var diskCount: Int { disks.count }

    /// The time at which `bytes`, flushed by a server on `host` at `time`, are durable, ns.
    mutating func flush(_ bytes: Double, host: Int, at time: Int64, _ rng: inout RandomStream) -> Int64 {
        commits += 1
        guard onNFS else {
            let service = Self.bounded(Double(environment.disk.sync.sample(&rng)))
            busyTime += service
            return disks[host].offer(arrival: time, service: service).finish
        }
        let nfs = environment.nfs
        let rtt = Self.bounded(Double(nfs.rtt.sample(&rng)))
        let windows = (max(0, bytes - 1) / Self.windowBytes).rounded(.down)
        let service = Self.bounded(Double(nfs.service.sample(&rng)) + bytes * Self.nanosecondsPerByte)
        let arrival = time + rtt / 2 + Self.bounded(windows * Double(rtt))
        var done = processor.offer(arrival: arrival, service: service).finish
        if nfs.export == .sync {
            let commit = Self.bounded(Double(nfs.commit.sample(&rng)))
            busyTime += commit
            done = disks[0].offer(arrival: done, service: commit).finish
        }
        return done + rtt - rtt / 2
    }

    /// The same for a measured time in seconds, which includes the wait for the other servers. It varies as the fsyncs
    /// of a disk do, and follows the data that children have written.
    mutating func flush(takingOnAverage seconds: Double, host: Int, at time: Int64, _ rng: inout RandomStream)
        -> Int64
    {
        commits += 1
        let sync = environment.disk.sync
        let relative = sync.mean > 0 ? Double(sync.sample(&rng)) / sync.mean : 1
        return max(time, processor.freeAt, disks[onNFS ? 0 : host].freeAt) + Self.bounded(relative * seconds * 1e9)
    }

    private static func bounded(_ nanoseconds: Double) -> Int64 { Int64(min(nanoseconds, longest)) }
}

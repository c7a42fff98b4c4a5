import DiscreteEvent
import Randomness
import SystemModel

/// The exclusive lock that a server keeps on its nodes.conf for its whole life (clusterLockConfig): flock, which NFS
/// turns into a byte-range lock on the server. It keeps a second server off the volume, and sometimes a legitimate
/// restart too.
///
/// The locks that a dead client leaves behind, and their duration, were measured with knfsd and Linux 6.1.
struct NodesConfLock {
    /// The server's reply to a request for the lock.
    enum Verdict: Equatable {
        case granted
        /// EWOULDBLOCK: "already used by a different Redis Cluster node", and the process exits.
        case refused
        /// open() or the mount does not return before that instant; then the lock is free.
        case hangs(until: Int64)
    }

    private enum State {
        /// Free from that instant on; until then its last holder is still closing its files.
        case free(from: Int64)
        case held
        /// The holder's client is unresponsive: its host is dead, or cut off.
        case silent
    }

    private var state = State.free(from: 0)
    /// The host that holds it, or held it last.
    private(set) var host: Int16 = -1
    /// The holder created the file. A client that opened an existing file may have been given a read delegation.
    private(set) var createdFile = true
    /// When the server forgets a silent client; `never` for version 3, which has no leases.
    private(set) var leaseEnds: Int64 = 0
    /// The silent holder's process still runs, and will resume writing when it is reachable again.
    private(set) var holderStillRuns = false
    /// The holder has renamed another file over the one it locked: the lock does not protect the new one.
    private var isOnReplacedFile = false

    /// True while a silent client's state is kept: a restarted server waits for it to reclaim.
    func awaitsClient(at time: Int64) -> Bool {
        if case .silent = state { return time < leaseEnds }
        return false
    }

    mutating func take(by host: Int16, createdFile: Bool) {
        state = .held
        self.host = host
        self.createdFile = createdFile
        holderStillRuns = false
        isOnReplacedFile = false
    }

    /// A save by rename (7.2): from now on the lock is on a file without a name.
    mutating func leaveReplacedFile() { isOnReplacedFile = true }

    /// The holder ended; its kernel has released the lock at `time`.
    mutating func release(at time: Int64) { state = .free(from: time) }

    /// The holder's host is unreachable from `time` on.
    mutating func fallSilent(at time: Int64, stillRuns: Bool, _ settings: Environment.NFS, _ rng: inout RandomStream) {
        guard case .held = state else { return }
        let lease = settings.lease.sample(&rng)
        state = .silent
        holderStillRuns = stillRuns
        leaseEnds = settings.version == .v41 ? time + lease : ClusterSimulation.never
    }

    /// The silent host is up again. In version 3 its statd tells the server, which drops the old locks.
    mutating func hostReturned(
        at time: Int64, _ settings: Environment.NFS, _ rng: inout RandomStream
    ) {
        guard case .silent = state, settings.version == .v3 else { return }
        leaseEnds = time + settings.notification.sample(&rng)
    }

    /// A server on the host `requester` asks for the lock.
    mutating func request(
        by requester: Int16, at time: Int64, _ settings: Environment.NFS, _ rng: inout RandomStream
    ) -> Verdict {
        if isOnReplacedFile { return .granted }
        switch state {
        case .free(let from): return from <= time ? .granted : .refused
        case .held: return .refused
        case .silent:
            if time >= leaseEnds { return .granted }
            // The holder's own host has rebooted, and waits until the NFS server has dropped its old state.
            if requester == host, !holderStillRuns { return hang(until: time + settings.reclaim.sample(&rng)) }
            if settings.version == .v3 || createdFile { return .refused }
            // The NFS server first tries to recall the silent client's delegation.
            return hang(until: time + settings.recall.sample(&rng))
        }
    }

    private mutating func hang(until end: Int64) -> Verdict {
        state = .free(from: end)
        return .hangs(until: end)
    }
}

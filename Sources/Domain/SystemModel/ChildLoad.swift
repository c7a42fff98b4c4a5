/// The file that a forked child writes. The raw values appear in scenario files.
package enum ChildKind: String, Sendable, CaseIterable, BitwiseCopyable {
    case snapshot, rewrite

    package var noun: String { self == .snapshot ? "snapshot" : "AOF rewrite" }
    package var command: String { self == .snapshot ? "BGSAVE" : "BGREWRITEAOF" }
    /// The directive that makes the child flush its file in small parts.
    package var incrementalFsyncDirective: String {
        self == .snapshot ? "rdb-save-incremental-fsync" : "aof-rewrite-incremental-fsync"
    }
}

/// The forks of one shard's servers for snapshots and AOF rewrites. Units are bytes and seconds.
package struct ChildLoad: Sendable, Equatable {
    /// The part of its file after which a child flushes it (REDIS_AUTOSYNC_BYTES).
    package static let incrementalFlush: Double = 4_194_304

    /// The time from the end of one snapshot to the start of the next, and the same for rewrites; nil if the servers
    /// start none by themselves.
    package var snapshotPause: Double?
    package var rewritePause: Double?
    /// The kinds of children that flush their file every few megabytes.
    package var incremental: [ChildKind] = ChildKind.allCases
    /// `no-appendfsync-on-rewrite`: the AOF is not synced while any child runs.
    package var skipsFsync: Bool = false
    /// The bytes per second that a child writes if the disk keeps up.
    package var speed: Double = 60e6
    /// The time for which fork() blocks the server.
    package var forkPause: Double = 0
    /// The amount of the replication stream, since the fork, at which the copied pages take the server over its memory
    /// limit. It is negative if the fork alone does.
    package var streamLimit: Double = .infinity
    /// The bytes per second that the disk, or the NFS server, can write.
    package var diskBandwidth: Double = 125e6
    /// False for a disk of unknown speed, which is taken to keep up with the children and the AOF.
    package var isLimitedByDisk: Bool = false

    package init() {}

    package func pause(between kind: ChildKind) -> Double? { kind == .snapshot ? snapshotPause : rewritePause }

    /// The bytes that a child flushes at once. Without incremental fsyncs, that is everything that the kernel leaves
    /// unwritten for 30 s (vm.dirty_expire_centisecs).
    package func flushBytes(of kind: ChildKind, writing bytes: Double) -> Double {
        max(1, min(bytes, incremental.contains(kind) ? Self.incrementalFlush : 30 * speed))
    }
}

package import RedisCluster
package import SystemModel

/// The files of one server, in bytes, and how they grow.
package struct FileUse: Sendable, Equatable {
    /// A snapshot of the dataset, and the AOF's base after a rewrite.
    package let snapshot: Double
    /// The size at which an AOF rewrite starts; infinite if the AOF is never rewritten.
    package let largestAppendOnly: Double
    /// The snapshot file kept next to the AOF.
    package let kept: Double
    /// The peak during an AOF rewrite: the old base and incremental files, the new base, and concurrent writes.
    package let rewritePeak: Double
    /// The peak while a snapshot is written, or received by a replica: the old and the new file coexist.
    package let snapshotPeak: Double
    /// Bytes of the AOF per second.
    package let growth: Double
    /// 0 if nothing is rewritten.
    package let rewritesPerDay: Double
    package let snapshotsPerDay: Double
    /// The average bytes per second written to storage, including rewrites and snapshots.
    package let written: Double

    /// The files just before a rewrite. An AOF that is never rewritten counts with its base.
    var atRest: Double { (largestAppendOnly.isFinite ? largestAppendOnly : snapshot) + kept }

    package var peak: Double { max(rewritePeak, snapshotPeak) }

    /// - Parameters:
    ///   - stream: bytes written per second.
    ///   - writes: writes per second.
    ///   - receivesCopies: whether replicas store the snapshot of a full resync as a file and keep it.
    package init(
        snapshot: Double, stream: Double, writes: Double, conf: RedisConf, directives: SizingDirectives,
        childSeconds: Double, receivesCopies: Bool
    ) {
        let savePoints = directives.savePoints
        self.snapshot = snapshot
        growth = conf.appendOnly ? stream : 0
        if !conf.appendOnly {
            largestAppendOnly = 0
        } else if directives.rewritePercentage == 0 {
            largestAppendOnly = .infinity
        } else {
            largestAppendOnly = max(directives.rewriteMinimum, snapshot * (1 + directives.rewritePercentage / 100))
        }
        let hasSnapshotFile = !savePoints.isEmpty || receivesCopies
        kept = hasSnapshotFile ? snapshot : 0
        rewritePeak = conf.appendOnly ? largestAppendOnly + snapshot + growth * childSeconds + kept : kept
        snapshotPeak = hasSnapshotFile ? largestAppendOnly + kept + snapshot : largestAppendOnly

        let secondsPerDay = 86_400.0
        let bytesBetweenRewrites = largestAppendOnly - snapshot
        let isRewritten = growth > 0 && bytesBetweenRewrites.isFinite && bytesBetweenRewrites > 0
        rewritesPerDay = isRewritten ? growth * secondsPerDay / bytesBetweenRewrites : 0
        if let savePeriod = savePoints.compactMap({ $0.period(writes: writes) }).min() {
            // A snapshot can't start before the previous one has ended.
            snapshotsPerDay = secondsPerDay / max(savePeriod, childSeconds)
        } else {
            snapshotsPerDay = 0
        }
        written = growth + (rewritesPerDay + snapshotsPerDay) * snapshot / secondsPerDay
    }
}

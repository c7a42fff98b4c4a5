import Capacity
import InputFields
import RedisCluster
import SystemModel

/// The speeds at which the servers save and load their data, from the duration of their last snapshot or AOF rewrite.
struct SnapshotSpeed {
    /// Each server, with the bytes of its snapshot.
    let servers: [(info: InfoReply, snapshot: Double)]
    let version: ServerVersion

    /// INFO counts whole seconds, so a shorter snapshot shows no speed.
    private static let minSeconds = 3.0
    /// A smaller snapshot that takes so long has waited for its storage.
    private static let minBytes = 1e6
    /// A resync near its breaking point runs under more writes than the last snapshot did. On Redis 7.0, a child that
    /// needed 18.5 s without writes needed 22 to 27 s there.
    private static let slowdown = 1.2
    /// The lowest speed that is ever reported, in bytes per second.
    private static let minRate = 1e4

    /// A diskless transfer to a replica counts as a snapshot too, and may have waited for the network or the replica
    /// (rdb.c, backgroundSaveDoneHandler). Only snapshots to a file count in `rdb_saves`.
    private func slowestSecondsPerByte(countingTransfers: Bool) -> Double? {
        servers.compactMap { info, snapshot -> Double? in
            let mayBeTransfer = (info.amount("sync_full") ?? 0) > (info.amount("rdb_saves") ?? 0)
            var fields = ["aof_last_rewrite_time_sec"]
            if countingTransfers || !mayBeTransfer { fields.append("rdb_last_bgsave_time_sec") }
            let seconds = fields.compactMap(info.amount).max() ?? 0
            return seconds >= Self.minSeconds && snapshot >= Self.minBytes ? seconds / snapshot : nil
        }.max()
    }

    func add(to draft: inout DemandDraft) {
        guard let slowest = slowestSecondsPerByte(countingTransfers: true),
            !draft.isSet("server.snapshotRate", "server.loadRate")
        else { return }
        let bytes = SnapshotBytes.perKey(draft.demand)
        let usual = SnapshotWork(draft.demand, directives: SizingDirectives(), version: version)
        // A snapshot that seems much faster than usual was probably taken when there was less data.
        let saving = Self.slowdown * max(slowest * bytes, usual.secondsToSave / 4)
        draft.setMeasured("server.snapshotRate", \.server.snapshotRate, max(Self.minRate, bytes / saving), .bandwidth)
        draft.setMeasured("server.ratesIncludeCPULimit", text: "true") { $0.server.ratesIncludeCPULimit = true }
        // INFO does not show the time to load, so a core that saves slowly is taken to load as slowly.
        guard let slowestToFile = slowestSecondsPerByte(countingTransfers: false) else { return }
        let coreSlowdown = max(1, slowestToFile * bytes / usual.secondsToSave)
        let loadRate = max(Self.minRate, bytes / (usual.secondsToLoad * Self.slowdown * coreSlowdown))
        draft.setMeasured(
            "server.loadRate", text: QuantityUnit.bandwidth.text(loadRate), source: "guess: from the snapshot's speed"
        ) { $0.server.loadRate = loadRate }
    }
}

import RedisCluster
import SystemModel

/// The course of a full resync, and the buffers that hold the writes meanwhile (replication.c).
package struct FullResync: Sendable {
    /// Seconds from the fork until the replica applies the replication stream again; 0 without replicas.
    package var seconds = 0.0
    /// The lifetime of the master's child in seconds. With diskless sync, it waits for the network and the replica.
    package var childSeconds = 0.0
    /// The last part of `seconds`, in which the replica loads the received file.
    let loadingSeconds: Double
    /// The part before that, in which the replica frees the data that it loaded at its start.
    private(set) var freeingSeconds = 0.0
    /// The bytes of the stream that the replica buffers itself, because it receives them in parallel with the snapshot
    /// (`repl-rdb-channel`, and Valkey's `dual-channel-replication-enabled`).
    let bufferOnReplica: Double
    /// The bytes of the stream that the master buffers before it disconnects the replica.
    ///
    /// Socket buffers can hold some megabytes more, which the forecast does not count on.
    let bufferOnMaster: Double
    /// The replica keeps its old dataset until the new one is loaded (`repl-diskless-load swapdb`).
    ///
    /// A Redis 8.8 replica peaked at 2.3 times its steady memory. The forecast allows for three copies.
    let keepsOldDataset: Bool
    /// The replica forks right after loading: to rewrite its AOF (restartAOFAfterSYNC), or because a save point is due.
    ///
    /// It applies the missed writes meanwhile, so on Redis it runs out of memory before its master does. Valkey 9.1
    /// reuses the received file instead, which the forecast does not count on.
    let replicaForks: Bool

    /// The writes that may accumulate during the resync, in bytes; infinite without a limit.
    var bufferCapacity: Double { bufferOnReplica + bufferOnMaster }

    /// - Parameters:
    ///   - snapshot: the snapshot size in bytes.
    ///   - stream: bytes per second of the replication stream.
    ///   - freeing: seconds to free the dataset on the main thread.
    ///   - demand: the workload, with the speeds that this resync gets.
    init(
        snapshot: Double, stream: Double, freeing: Double, _ demand: Demand, model: SystemModel,
        directives: SizingDirectives
    ) {
        let conf = model.conf
        func zeroAsUnlimited(_ bytes: Double) -> Double { bytes > 0 ? bytes : .infinity }
        let hard = zeroAsUnlimited(directives.replicaBufferHard)
        let replicaLimit = directives.fullSyncBuffer > 0 ? directives.fullSyncBuffer : hard
        bufferOnReplica = conf.disklessSync && conf.usesRDBChannel ? replicaLimit : 0
        // Since 7.0 the hard limit is at least the backlog (networking.c, checkClientOutputBufferLimits).
        let sharesBacklog = model.engine.version.major >= 7
        bufferOnMaster = min(
            max(hard, sharesBacklog ? Double(conf.replicationBacklogBytes) : 0),
            zeroAsUnlimited(directives.replicaBufferSoft) + stream * directives.replicaBufferSoftSeconds)
        keepsOldDataset = conf.disklessLoad == .swapDatabase
        replicaForks = conf.appendOnly || !directives.savePoints.isEmpty

        // The durations of the phases, in seconds. Phases that overlap take as long as the slowest of them.
        let storing = model.isOnNFS ? snapshot / demand.hardware.storageBandwidth : 0
        let saving = snapshot / demand.server.snapshotRate
        let loading = snapshot / demand.server.loadRate
        // A restarted server has loaded its files, so on-empty-db does not apply to it.
        let loadsFromSocket = conf.disklessLoad != .disabled && conf.disklessLoad != .onEmptyDatabase
        // A stream that is sent in parallel shares the link with the snapshot, until the replica's buffer is full.
        // TCP leaves the snapshot at least half of the link.
        let link = demand.hardware.workerBandwidth
        let snapshotBandwidth = max(link - stream, link / 2)
        let transfer = min(snapshot / snapshotBandwidth, (snapshot + bufferOnReplica) / link)
        let sending = max(transfer, loadsFromSocket ? loading : storing)
        loadingSeconds = loadsFromSocket ? 0 : loading
        childSeconds = saving
        guard model.shape.isReplicated else { return }
        childSeconds = max(saving, conf.disklessSync ? sending : storing)
        if replicaForks, !conf.replicaLazyFlush, !keepsOldDataset { freeingSeconds = freeing }
        seconds = freeingSeconds + childSeconds + (conf.disklessSync ? 0 : sending) + loadingSeconds
    }
}

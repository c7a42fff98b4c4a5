import RedisCluster
import SystemModel

/// The aspects of a full resync that affect the memory of the master and the replica (replication.c).
package struct FullResync: Sendable {
    /// Seconds until the replica applies the replication stream again; 0 without replicas.
    package var seconds = 0.0
    /// The lifetime of the master's child in seconds. With diskless sync, it waits for the network and the replica.
    package var childSeconds = 0.0
    /// The replica receives the stream in parallel with the snapshot and buffers it (`repl-rdb-channel`, and Valkey's
    /// `dual-channel-replication-enabled`).
    let buffersOnReplica: Bool
    /// The replica keeps its old dataset until the new one is loaded (`repl-diskless-load swapdb`).
    let keepsOldDataset: Bool
    /// The replica forks right after loading: to rewrite its AOF (restartAOFAfterSYNC), or because a save point is due.
    /// Valkey 9.1 can reuse the received file as its AOF instead, which is not modelled.
    let replicaForks: Bool

    /// - Parameters:
    ///   - snapshot: the snapshot size in bytes.
    ///   - demand: the workload, with speeds throttled to the container's CPU limit.
    init(snapshot: Double, _ demand: Demand, model: SystemModel, directives: SizingDirectives) {
        let conf = model.conf
        buffersOnReplica = conf.disklessSync && conf.usesRDBChannel
        keepsOldDataset = conf.disklessLoad == .swapDatabase
        replicaForks = conf.appendOnly || !directives.savePoints.isEmpty
        childSeconds = snapshot / demand.server.snapshotRate
        guard model.shape.isReplicated else { return }
        seconds = DatasetTimes.fullResyncSeconds(of: snapshot, demand)
        guard conf.disklessSync else { return }
        childSeconds = max(childSeconds, snapshot / demand.hardware.workerBandwidth)
        if conf.disklessLoad != .disabled { childSeconds = max(childSeconds, snapshot / demand.server.loadRate) }
    }
}

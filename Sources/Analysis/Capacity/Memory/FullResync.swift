import RedisCluster
import SystemModel

/// The course of a full resync, as far as it affects the memory of the master and the replica (replication.c).
package struct FullResync: Sendable {
    /// Seconds until the replica applies the replication stream again; 0 without replicas.
    package var seconds = 0.0
    /// Seconds for which the master's child lives. If it writes to a socket, it waits for the network and the replica.
    package var childSeconds = 0.0
    /// The replica receives the stream beside the snapshot and buffers it (`repl-rdb-channel`, and Valkey's
    /// `dual-channel-replication-enabled`).
    let buffersOnReplica: Bool
    /// The replica keeps its old dataset until the new one is loaded (`repl-diskless-load swapdb`).
    let keepsOldDataset: Bool
    /// The replica forks right after loading: to rewrite its AOF (restartAOFAfterSYNC), or because a save point is due.
    /// Valkey 9.1 can reuse the received file as its AOF instead, which is not modelled.
    let replicaForks: Bool

    /// - Parameters:
    ///   - snapshot: its size in bytes.
    ///   - demand: with the speeds that the container's CPU limit allows.
    init(snapshot: Double, _ demand: Demand, model: SystemModel, directives: SizingDirectives) {
        let conf = model.conf
        buffersOnReplica = conf.disklessSync && conf.copiesOnOwnConnection
        keepsOldDataset = conf.disklessLoad == .swapDatabase
        replicaForks = conf.appendOnly || !directives.savePoints.isEmpty
        childSeconds = snapshot / demand.server.snapshotRate
        guard model.shape.isReplicated else { return }
        seconds = DatasetTimes.fullCopySeconds(of: snapshot, demand)
        guard conf.disklessSync else { return }
        childSeconds = max(childSeconds, snapshot / demand.hardware.workerBandwidth)
        if conf.disklessLoad != .disabled { childSeconds = max(childSeconds, snapshot / demand.server.loadRate) }
    }
}

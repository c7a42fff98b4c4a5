import DiscreteEvent
package import RedisCluster
package import SystemModel

/// The volumes of a cluster, and the writes that their AOFs get.
package struct StorageSettings: Sendable, Equatable {
    package struct Load: Sendable, Equatable {
        /// Per second.
        package var writes: Double
        package var bytesPerWrite: Double

        package init(writes: Double, bytesPerWrite: Double) {
            self.writes = writes
            self.bytesPerWrite = bytesPerWrite
        }

        /// The rate at which the AOF grows. The bound keeps sizes within 64 bits.
        var bytesPerNanosecond: Double { min(writes * bytesPerWrite / 1e9, 1000) }
    }

    package var onNFS: Bool
    package var appendOnly: Bool
    package var appendFsync: RedisConf.AppendFsync
    package var nfs: Environment.NFS
    package var disk: Environment.Disk
    /// `everysec` counts from each server's last fsync instead of in wall-clock seconds.
    package var countsFromLastFsync: Bool = false
    /// The measured mean time of an fsync of the AOF, ns. It replaces the latencies of the storage.
    package var measuredSync: Double?
    /// The scenario stalls a disk, so that its fsyncs must be simulated.
    var mayStall: Bool = false
    /// By server.
    package var loads: [Load] = []

    package init(onNFS: Bool, appendOnly: Bool, appendFsync: RedisConf.AppendFsync, environment: Environment) {
        self.onNFS = onNFS
        self.appendOnly = appendOnly
        self.appendFsync = appendFsync
        nfs = environment.nfs
        disk = environment.disk
    }

    /// Each server has the writes of the shard that it belongs to at the start.
    package init(_ model: SystemModel) {
        self.init(
            onNFS: model.isOnNFS, appendOnly: model.conf.appendOnly, appendFsync: model.conf.appendFsync,
            environment: model.environment)
        countsFromLastFsync = model.engine.rules.countsAppendMilliseconds
        loads = (0..<model.shape.nodes).map { server in
            let shard = model.load(ofShard: model.shape.master(of: server) ?? server)
            return Load(writes: model.environment.load * shard.relativeWrites, bytesPerWrite: shard.bytesPerWrite)
        }
    }
}

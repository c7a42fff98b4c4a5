import ClusterModel
import DiscreteEvent
import RedisCluster
import Statistics
import SystemModel

@testable import Capacity
@testable import Clients

/// Load studies of servers with known costs.
enum PlainLoad {
    /// One master without files and with negligible housekeeping. A request takes 10 µs.
    static func setup(
        reads: Double, writes: Double = 0, servers: Int = 1, appendFsync: RedisConf.AppendFsync? = nil,
        commit: Distribution = .constant(1e6)
    ) -> LoadSetup {
        var environment = Environment()
        environment.process.tickCost = .constant(1000)
        environment.process.packetCost = .constant(0)
        environment.nfs.rtt = .constant(200_000)
        environment.nfs.service = .constant(30_000)
        environment.nfs.commit = commit
        let server = LoadSetup.Server(reads: reads, writes: writes)
        return LoadSetup(
            servers: [LoadSetup.Server](repeating: server, count: servers),
            thread: ServerThread(turnTime: 0, requestTime: 8e-6, readTime: 2e-6, writeTime: 2e-6), bytesPerWrite: 100,
            storage: StorageSettings(
                onNFS: true, appendOnly: appendFsync != nil, appendFsync: appendFsync ?? .no, environment: environment),
            process: environment.process, hz: 10, packetsPerSecond: 0,
            rewriting: 0, snapshotRate: 60e6)
    }

    static func study(_ setup: LoadSetup, latency: Double = 0.005, runCount: Int = 4) -> LoadStudy {
        var expectations = Demand.Expectations()
        expectations.latency = latency
        return LoadStudy(setup, expectations: expectations, seed: 1, runCount: runCount)
    }
}

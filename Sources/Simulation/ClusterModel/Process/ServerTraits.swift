import RedisCluster
import SystemModel

/// A server's record in the form that the simulation needs. It holds for a whole run.
struct ServerTraits {
    private(set) var conf: RedisConf
    let isDown: Bool
    /// It is a replica that never gets a link to its master.
    private(set) var hasNoLink = false
    private(set) var hasNoData = false
    /// As a master it answers every write with an error.
    let refusesWrites: Bool
    /// Masters, by process, whose failover makes this one refuse writes.
    let importsFrom: [Int]

    init(of server: Int, in model: SystemModel) {
        let record = model.servers[server]
        conf = model.conf(of: server)
        isDown = record.health.value == .down
        refusesWrites = model.writeRefusal(of: server) != nil
        importsFrom = model.blockingImports(of: server)
        guard case .cannotTakeOver(let replicaProblem) = record.health.value, server >= model.shape.masters else {
            return
        }
        hasNoLink = true
        hasNoData = replicaProblem == .neverSynced
        if !replicaProblem.isOnlyStaleData { conf.replicaNoFailover = true }
    }
}

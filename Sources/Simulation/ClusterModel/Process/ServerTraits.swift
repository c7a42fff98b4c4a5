import RedisCluster
import SystemModel

/// A server's version, settings and known problems, from the model. They hold until its pod gets another revision.
struct ServerTraits {
    private(set) var conf: RedisConf
    let engine: Engine
    private(set) var format: DataFormat
    /// It has lost the settings of CONFIG SET.
    private(set) var hasRestarted: Bool = false
    /// Its pod runs an older revision than the template.
    let isOutdated: Bool
    /// It is down before the run begins.
    let isDown: Bool
    /// It is a replica that never gets a link to its master.
    private(set) var hasNoLink = false
    /// It is a replica that has never synchronised.
    private(set) var hasNoData = false
    /// As a master it answers every write with an error.
    let refusesWrites: Bool

    /// - Parameter isUpdated: its pod has the current template, even if the model says that it is outdated.
    init(of server: Int, in model: SystemModel, isUpdated: Bool = false) {
        let record = model.servers[server]
        let outdated = isUpdated ? nil : model.outdatedRevision(of: server)
        conf = outdated?.conf ?? model.updatedConf(of: server)
        engine = outdated?.engine ?? model.engine
        isOutdated = outdated != nil
        format = outdated?.dataFormat ?? DataFormat(engine.version, conf: conf, options: model.formatOptions)
        isDown = record.health.value == .down
        refusesWrites = model.writeRefusal(of: server) != nil
        // The rest applies only to replicas, which are numbered after the masters.
        guard case .cannotTakeOver(let replicaProblem) = record.health.value, server >= model.shape.masters else {
            return
        }
        hasNoLink = true
        hasNoData = replicaProblem == .neverSynced
        if !replicaProblem.isOnlyStaleData { conf.replicaNoFailover = true }
    }

    /// Applies a restart, which replaces the values of CONFIG SET with those of the configuration files.
    mutating func takeSettingsFromFiles(of model: SystemModel) {
        for (name, value) in model.restartDirectives { _ = RedisDirective.named(name)?.take(&conf, value) }
        format = DataFormat(engine.version, conf: conf, options: model.formatOptions)
        hasRestarted = true
    }
}

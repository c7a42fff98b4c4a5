package import RedisCluster

/// The health and the individual settings of one server. Each `Fact` has a value and the kind of input that it is from.
package struct ServerRecord: Sendable, Equatable {
    package var health = Fact(Health.ready, .assumed)
    /// Why it refuses writes as a master, now or after a promotion.
    package var writeRefusal = Fact<WriteRefusal?>(nil, .assumed)
    /// The shards, by number, from which this master is importing a slot whose migration has not finished.
    package var importsFrom = Fact<[Int]>([], .assumed)
    /// The origin of its configuration as a whole.
    package var configuration = Origin.assumed
    /// Directives in which it differs from `SystemModel.conf`, with values as CONFIG GET prints them.
    package var directives: [String: Fact<String>] = [:]

    package init() {}

    /// Records evidence about the health. The worst report counts whatever its origin, because each kind of input
    /// shows only some kinds of trouble.
    package mutating func report(_ reported: Health, from origin: Origin) {
        if reported.severity > health.value.severity {
            health = Fact(reported, origin)
        } else if reported.severity == health.value.severity {
            health.merge(Fact(reported, origin))
        }
    }

    /// Sets one of its own directives, unless a value of higher precedence is set.
    package mutating func set(_ directive: String, to value: Fact<String>) {
        directives[directive, default: value].merge(value)
    }
}

package enum Health: Sendable, Equatable {
    /// It runs, and is in sync if it is a replica.
    case ready
    /// A replica that runs, but can't replace its master.
    case cannotTakeOver(ReplicaProblem)
    /// It has been down since before the fault, and nothing starts it again.
    case down

    fileprivate var severity: Int {
        switch self {
        case .ready: 0
        case .cannotTakeOver(let replicaProblem): replicaProblem.isOnlyStaleData ? 1 : 2
        case .down: 3
        }
    }
}

package enum WriteRefusal: Sendable, CaseIterable {
    /// Its data exceed `maxmemory` and it can't evict keys (OOM). A replica ignores the limit until it is promoted.
    case outOfMemory
    /// Its last snapshot or AOF write failed (MISCONF).
    case cannotSave
    /// Some slots have no master, and it has `cluster-require-full-coverage yes` (CLUSTERDOWN).
    case uncoveredSlots
}

/// The records of all servers, by number. A server without a record is assumed to be healthy.
package struct ServerRecords: Sendable, Equatable {
    private var records: [ServerRecord] = []

    package init() {}

    package subscript(server: Int) -> ServerRecord {
        get { records.indices.contains(server) ? records[server] : ServerRecord() }
        set {
            records += Array(repeating: ServerRecord(), count: max(0, server + 1 - records.count))
            records[server] = newValue
        }
    }

    /// The servers that are down, ascending.
    package var down: [Int] { records.indices.filter { records[$0].health.value == .down } }

    /// The same records after renumbering: server `n` gets the record of `order[n]`.
    package func reordered(_ order: [Int]) -> ServerRecords {
        var result = ServerRecords()
        result.records = order.map { self[$0] }
        return result
    }
}

extension SystemModel {
    /// The configuration that a server runs with now. An outdated pod still has that of its old revision.
    package func conf(of server: Int) -> RedisConf { outdatedRevision(of: server)?.conf ?? updatedConf(of: server) }

    /// The server's configuration once its pod has the current template: the common one, with its own directives
    /// applied.
    package func updatedConf(of server: Int) -> RedisConf {
        var serverConf = conf
        for (name, fact) in servers[server].directives { _ = RedisDirective.named(name)?.take(&serverConf, fact.value) }
        return serverConf
    }

    /// The longest `cluster-node-timeout` of any server, ms.
    package var longestNodeTimeout: Int64 {
        (0..<shape.nodes).reduce(conf.nodeTimeout) { max($0, conf(of: $1).nodeTimeout) }
    }

    /// Sets a directive on every server, as CONFIG SET on each of them would.
    ///
    /// - Parameter value: as CONFIG GET prints it.
    package mutating func setEverywhere(_ directive: String, to value: String) {
        _ = RedisDirective.named(directive)?.take(&conf, value)
        for server in 0..<shape.nodes { servers[server].directives[directive] = nil }
        restartDirectives[directive] = nil
        setOnOutdatedPods(directive, to: value)
    }

    package mutating func setOnOutdatedPods(_ directive: String, to value: String) {
        outdatedPods = outdatedPods.mapValues { revision in
            var revision = revision
            _ = RedisDirective.named(directive)?.take(&revision.conf, value)
            return revision
        }
    }

    /// Why a server refuses writes as a master, now or after a promotion.
    package func writeRefusal(of server: Int) -> WriteRefusal? {
        if initialState.unownedSlots > 0, conf(of: server).requireFullCoverage { return .uncoveredSlots }
        return servers[server].writeRefusal.value
    }

    /// Valkey 8 and later follow the source of a migration to its new master.
    package var replicatesOpenSlots: Bool { engine.version.product == .valkey && engine.version.major >= 8 }

    /// The shards from which this master is importing a slot that a failover of either side would leave half open.
    package func blockingImports(of server: Int) -> [Int] {
        guard server < shape.masters, !replicatesOpenSlots else { return [] }
        return servers[server].importsFrom.value
    }

    /// Replicas that run but have a problem of their own that keeps them from taking over, by number.
    package var impairedReplicas: [Int: ReplicaProblem] {
        var problems: [Int: ReplicaProblem] = [:]
        for server in shape.masters..<shape.nodes {
            switch servers[server].health.value {
            case .cannotTakeOver(let replicaProblem): problems[server] = replicaProblem
            // `cluster-replica-no-failover` counts only if this server differs from the common configuration.
            case .ready where !conf.replicaNoFailover && conf(of: server).replicaNoFailover:
                problems[server] = .noFailover
            case .ready, .down: break
            }
        }
        return problems
    }
}

import InputFields
import RedisCluster
import SavedText
import SystemModel

/// A finding for `check`, and a warning for the other commands, for each kind of trouble in the servers' records.
struct UnhealthyServers {
    private let model: SystemModel
    private let replicaProblems: [Int: ReplicaProblem]
    private let location: InputLocation
    private(set) var notes = Notes()

    /// - Parameter isExplained: whether another finding explains why servers don't respond.
    init(of model: SystemModel, at location: InputLocation, isExplained: Bool) {
        self.model = model
        self.location = location
        replicaProblems = model.impairedReplicas
        if !isExplained { describeServersThatAreDown() }
        for replicaProblem in ReplicaProblem.allCases where !isExplained || replicaProblem != .outOfSync {
            describe(replicaProblem)
        }
        for refusal in WriteRefusal.allCases { describe(refusal) }
        describeUnownedSlots()
        describeMigrations()
        describeDifferingDirectives()
    }

    private var shape: ClusterShape { model.shape }

    /// Adds one warning and one finding for all these servers; nothing if the list is empty.
    private mutating func add(
        _ severity: Finding.Severity, _ servers: [Int], _ cause: String, _ consequence: String, remedy: String,
        rule: Rule
    ) {
        guard !servers.isEmpty else { return }
        let kind = if case .kubernetes = model.deployment { "pod" } else { "server" }
        let names = model.names(of: servers)
        notes.warn(at: location, "\(names): \(cause)", consequence, instead: remedy)
        notes.findings.append(
            Finding(
                rule, severity, "\(kind)/\(names)", "\(cause): \(consequence)", advice: remedy, isFundamental: true))
    }

    private func severity(ofLosing replicas: [Int]) -> Finding.Severity {
        let leavesMasterWithoutReplica = replicas.contains { replica in
            shape.replicas(of: shape.master(of: replica) ?? 0).allSatisfy {
                replicaProblems[$0] != nil || model.servers[$0].health.value == .down
            }
        }
        return leavesMasterWithoutReplica ? .problem : .warning
    }

    /// Covers the servers that CLUSTER NODES or INFO shows as down. A pod whose status shows that has another finding.
    private mutating func describeServersThatAreDown() {
        let down = model.servers.down.filter { model.servers[$0].health.origin == .server }
        for master in down where master < shape.masters {
            add(
                .problem, [master], "it owns slots and does not respond", "these slots are down now",
                remedy: "get it running or have a replica take over, then save CLUSTER NODES again",
                rule: .failedMaster)
        }
        let replicas = down.filter { $0 >= shape.masters }
        add(
            severity(ofLosing: replicas), replicas, "flagged fail in CLUSTER NODES", Self.cannotReplace(replicas),
            remedy: "get it running again; if it is gone for good, remove it with CLUSTER FORGET and add a new replica",
            rule: .failedReplica)
    }

    private static func cannotReplace(_ replicas: [Int]) -> String {
        "\(replicas.count == 1 ? "it" : "they") can't replace a master"
    }

    private mutating func describe(_ replicaProblem: ReplicaProblem) {
        let servers = replicaProblems.filter { $0.value == replicaProblem }.keys.sorted()
        add(
            severity(ofLosing: servers), servers, replicaProblem.cause, Self.cannotReplace(servers),
            remedy: replicaProblem.remedy, rule: .replicaCannotTakeOver)
    }

    private mutating func describe(_ refusal: WriteRefusal) {
        let servers = (0..<shape.nodes).filter { model.servers[$0].writeRefusal.value == refusal }
        let cause: String
        let reply: String
        let remedy: String
        if refusal == .outOfMemory {
            cause = "above maxmemory, and unable to evict keys"
            reply = "OOM"
            remedy = "raise maxmemory, delete keys, or set a maxmemory-policy that can evict them"
        } else {
            cause = "the last snapshot or AOF write failed"
            reply = "MISCONF"
            remedy = "check the free space and permissions of its disk"
        }
        add(
            .problem, servers.filter { $0 < shape.masters }, cause, "writes get \(reply) now", remedy: remedy,
            rule: .masterRefusesWrites)
        add(
            .problem, servers.filter { $0 >= shape.masters }, cause, "after a promotion, writes get \(reply)",
            remedy: remedy, rule: .replicaWouldRefuseWrites)
    }

    private mutating func describeUnownedSlots() {
        let count = model.initialState.unownedSlots
        guard count > 0 else { return }
        let what = count == 1 ? "1 slot has no master" : "\(count) slots have no master"
        let consequence =
            model.conf.requireFullCoverage
            ? "with cluster-require-full-coverage yes, all writes get CLUSTERDOWN"
            : "their keys can't be read or written, and the results cover only the other slots"
        let remedy = "assign them with redis-cli --cluster fix"
        notes.warn(at: location, what, consequence, instead: remedy)
        notes.findings.append(
            Finding(.unownedSlots, .problem, "cluster", "\(what): \(consequence)", advice: remedy, isFundamental: true)
        )
    }

    private mutating func describeMigrations() {
        for master in 0..<shape.masters {
            let sources = model.servers[master].importsFrom.value
            guard !sources.isEmpty else { continue }
            let blocksWrites = !model.blockingImports(of: master).isEmpty
            add(
                blocksWrites ? .problem : .warning, [master],
                "a slot migration from \(model.names(of: sources)) is unfinished",
                blocksWrites
                    ? "a failover of either master leaves the slot half open, and some of its keys out of reach"
                    : "a failover of either master leaves the slot split between two shards",
                remedy: "let the resharding finish, or close the slot with the plan of --patch",
                rule: .unfinishedMigration)
        }
    }

    /// Differences between StatefulSets are deliberate; those between running servers often are not.
    private mutating func describeDifferingDirectives() {
        for directive in RedisConf.directives {
            let differing = (0..<shape.nodes).compactMap { server in
                model.servers[server].directives[directive.name].map { (server: server, fact: $0) }
            }
            let common = directive.text(model.conf)
            for value in Set(differing.map(\.fact.value)).sorted() {
                let withThisValue = differing.filter { $0.fact.value == value }
                let setting = "\(directive.name) is \(value.isEmpty ? "\"\"" : value)"
                let setInFiles = withThisValue.filter { $0.fact.origin != .server }.map(\.server)
                if !setInFiles.isEmpty { notes.assume("redis.conf", "\(setting) for \(model.names(of: setInFiles))") }
                let reportedByServers = withThisValue.filter { $0.fact.origin == .server }.map(\.server)
                // A replica with cluster-replica-no-failover has a finding already.
                let unreported = reportedByServers.filter {
                    directive.name != "cluster-replica-no-failover" || replicaProblems[$0] == nil
                }
                add(
                    .warning, unreported,
                    "\(setting), not \(common)", "each server is simulated with its own value",
                    remedy: "make them equal with CONFIG SET; --set \(directive.name)=VALUE tries one value for all",
                    rule: .serversDiffer)
            }
        }
    }
}

extension ReplicaProblem {
    fileprivate var cause: String {
        switch self {
        case .outOfSync: "failed, not Ready, or without a link to its master"
        case .linkDown: "without a link to its master"
        case .neverSynced: "has not been in sync since its start, or is loading"
        case .chained: "replicates another replica"
        case .notAdded: "not in CLUSTER NODES"
        case .emptyMaster: "master without slots, not a replica"
        case .noFailover: "cluster-replica-no-failover is yes"
        }
    }

    fileprivate var remedy: String {
        switch self {
        case .outOfSync, .linkDown, .neverSynced:
            "read its log and INFO replication; once it is in sync, try again with new files"
        case .chained: "attach it to the master with CLUSTER REPLICATE (rehearse overview -o wide has the commands)"
        case .notAdded:
            "add it as a replica (rehearse overview -o wide has the commands), then save CLUSTER NODES again"
        case .emptyMaster:
            "give it slots, or make it a replica with CLUSTER REPLICATE (rehearse overview -o wide has the commands)"
        case .noFailover: "set it to no, unless that replica must never take over"
        }
    }
}

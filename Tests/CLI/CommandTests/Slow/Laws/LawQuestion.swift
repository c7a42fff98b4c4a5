import Randomness

@testable import CommandTests

/// The words of a `what-if` question. A question without any words is the overview.
struct LawQuestion: Equatable {
    var changes: [String] = []
    /// One event with its parameters, or a chain.
    var event: [String] = []

    var words: [String] { changes + event }
    var isList: Bool { changes.contains { $0.contains(",") } }

    /// The overview, and nine different questions. They share changes, so that the laws can reuse answers.
    static func drawn(about cluster: LawCluster, from random: inout RandomStream) -> [LawQuestion] {
        var groups: [[String]] = cluster.changeGroups
        let drawn: [String] = (0..<3).map { _ in random.element(of: groups.remove(at: random.below(groups.count))) }
        let (one, two): ([String], [String]) = ([drawn[0]], [drawn[1], drawn[2]])
        let anyEvent: [String] = cluster.standardEvents + cluster.standardEvents + cluster.derivedEvents
        let forms: [(changes: [String], events: [String])] = [
            ([], cluster.standardEvents), ([], cluster.derivedEvents), ([], cluster.networkFaults),
            ([], LawCluster.chains), (one, [""]), (one, cluster.standardEvents), (two, [""]), (two, anyEvent),
            ([random.element(of: cluster.lists)], random.element(of: [[""], cluster.standardEvents])),
        ]
        return [LawQuestion()]
            + forms.map { LawQuestion(changes: $0.changes, event: random.element(of: $0.events).spacedWords) }
    }
}

extension LawCluster {
    fileprivate static let chains: [String] = [
        "kill-master then kill-replica shard=same after=2s", "kill-master then kill-master shard=other after=3s",
        "freeze-master then kill-replica shard=same after=1s", "delete-master then kill-master after=40s",
        "kill-replica then freeze-master shard=same after=1s", "drain then kill-master after=10s",
        "delete-master then lose-worker after=1min", "delete-replica then delete-master shard=same after=2s",
    ]

    /// The changes of one group exclude each other.
    fileprivate var changeGroups: [[String]] {
        let storages: [Storage] = [.nfs, .block, .local].filter { $0 != storage }
        var groups: [[String]] = [
            ["timeout=1s", "timeout=2s", "timeout=10s"], ["workers=+1", hasZones ? "workers=+3" : "workers=+2"],
            storages.map { "storage=\($0)" }, [hasAOF ? "appendonly=no" : "appendonly=yes"],
            [hasPDB ? "pdb=none" : "pdb=1"], ["hook", "probe", "failback", "rejoin"],
            ["min-replicas-to-write=1", "cluster-require-full-coverage=no", "cluster-replica-validity-factor=0"],
            ["version=valkey:9", "liveness=tcp", "grace-period=5s", "network-latency=5ms"],
        ]
        // The shipped models have no room for more pods.
        if shippedModel == nil { groups[groups.count - 1] += ["replicas=+1", "shards=+1"] }
        if hasWorkload { groups.append(["traffic=3x", "traffic=100x", "data=2x"]) }
        return groups
    }

    fileprivate var lists: [String] {
        ["timeout=2s,8s", "timeout=1s,4s,10s", "workers=\(workers + 1),\(workers + 2)", "grace-period=5s,60s"]
            + (storage == .nfs ? ["nfs-latency=1ms,50ms"] : [])
    }

    fileprivate var standardEvents: [String] {
        let events: [String] = [
            "kill-master", "delete-master", "freeze-master", "out-of-memory", "drain", "lose-worker", "lose-worker",
            "rolling-restart", "restart-all", "upgrade-workers",
        ]
        return events + (hasZones ? ["lose-zone"] : []) + (storage == .nfs ? ["lose-nfs"] : [])
    }

    private var secondWorker: String {
        guard let shippedModel else { return "w2" }
        return shippedModel == Tool.twoNodes ? "node2" : "worker-a2"
    }

    fileprivate var derivedEvents: [String] {
        let events: [String] = [
            "lose-volume", "reboot-worker", "reboot-worker node=\(secondWorker)", "force-delete", "kill-replica",
            "manual-failover", "freeze-master for=3s", "freeze-master count=2 for=1min", "kill-master count=2",
            "lose-worker for=2min",
        ]
        return events + (storage == .nfs ? ["nfs-stall for=30s", "nfs-restart"] : [])
    }

    fileprivate var networkFaults: [String] {
        let faults: [String] = [
            "cut-worker for=1min", "cut-worker only=bus for=2min", "cut-worker only=data for=30s", "cut-worker",
            "packet-loss=20% for=30s", "flap down=7s up=2s for=40s",
        ]
        return faults + (hasZones ? ["cut-zone for=1min"] : [])
    }
}

extension String {
    var spacedWords: [String] { split(whereSeparator: \.isWhitespace).map(String.init) }
}

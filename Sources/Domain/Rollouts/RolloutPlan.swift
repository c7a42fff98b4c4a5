/// The steps that change a cluster, and the cluster that they were planned for. It is saved as JSON in a patch folder.
///
/// `--patch` writes the plan, and `RolloutController` carries it out for `rehearse apply`. A nil `Bool?` means false,
/// and a nil reason (`refusal`, `unverifiable`, `irreversible`, `oneWay`) means that the restriction does not apply.
package struct RolloutPlan: Sendable, Equatable, Codable {
    package static let currentFormat: String = "rehearse.plan/v1"
    package static let fileName: String = "rehearse.plan"
    /// The plan that ends a current outage.
    package static let recoveryFileName: String = "recovery.plan"

    package struct Server: Sendable, Equatable, Codable {
        /// A pod, a Deployment with one pod, HOST:PORT, or a description if the address is unknown.
        package var name: String
        /// Such as `statefulset/redis`; nil without Kubernetes.
        package var workload: String?
        package var ordinal: Int?
        package var container: String?
        /// Nil if the input did not show it.
        package var nodeID: String?
        /// Its master's name, or its own if it is a master. Nil if the input did not show the roles.
        package var master: String?
        /// The plan adds it.
        package var isNew: Bool = false

        package init(name: String) { self.name = name }
    }

    package struct Section: Sendable, Equatable, Codable {
        package var title: String
        package var steps: [RolloutStep]

        package init(_ title: String, _ steps: [RolloutStep]) {
            self.title = title
            self.steps = steps
        }
    }

    /// The change of the claims that one template of a StatefulSet has created.
    package struct ClaimChange: Sendable, Equatable, Codable {
        package enum Method: Sendable, Equatable, Codable {
            case expand(bytes: Int)
            /// Each claim is deleted with its pod, and its volume is retained.
            case replace
            /// The new pods no longer use the claims.
            case abandon
        }

        package var workload: String
        package var template: String
        package var method: Method

        package init(workload: String, template: String, method: Method) {
            self.workload = workload
            self.template = template
            self.method = method
        }
    }

    /// The workers that the plan knows, and the groups of them that can fail together.
    package struct FaultDomains: Sendable, Equatable, Codable {
        package var workers: [String]
        package var groups: [[String]]

        package init(workers: [String], groups: [[String]]) {
            self.workers = workers
            self.groups = groups
        }
    }

    /// The state that the cluster must be in before the first change.
    package enum Precondition: String, Sendable, Codable {
        case healthy
        /// The plan repairs servers, after a recovery has ended the outage.
        case writable
        /// The plan repairs or creates the cluster.
        case none
    }

    package var format: String = Self.currentFormat
    /// Nil for servers without Kubernetes.
    package var kubernetes: KubernetesTarget?
    package var servers: [Server]
    /// The longest `cluster-node-timeout` before or after the plan, s.
    package var nodeTimeout: Double
    /// The plan begins by raising the limits that make full resyncs fail, so replicas need not be in sync before that.
    package var curesResyncs: Bool?
    /// The `min-replicas-to-write` that the cost assumes.
    package var minReplicasToWrite: Int?
    package var precondition: Precondition = .healthy
    /// Why the plan can't be applied at all.
    package var refusal: String?
    /// Why the servers can't be asked, so that only their pods are checked.
    package var unverifiable: String?
    /// Why the plan can't be undone.
    package var irreversible: String?
    /// The pods get another version. An old replica may be unable to sync from a new master, so replicas go first.
    package var changesVersion: Bool?
    /// Why the plan can't be undone once a server has started with the new version or a new volume.
    package var oneWay: String?
    /// The most `used_memory` that a server may have afterwards, if the plan lowers its limits; bytes.
    package var newRoom: Double?
    /// The most `used_memory` that a server may have after an undo, if the plan raises its limits; bytes.
    package var oldRoom: Double?
    /// The update strategies that the plan changes, as JSON by workload. They are set when the pods are replaced.
    package var strategies: [String: String]?
    /// The directives, and users as `user:NAME`, in which new servers are meant to differ. Older plans don't say.
    package var plannedDifferences: [String]?
    /// The servers' files before the plan; nil if the input does not show them completely.
    package var startup: StartupSettings?
    /// The digests of the folder's files that the plan was simulated with, by path.
    package var fileDigests: [String: String]?
    /// How long DNS caches keep a pod's old address, if clients find the servers by name.
    package var nameCacheSeconds: Double?
    /// Restarted servers list themselves at their old addresses, and may be sent a MEET to correct that.
    package var correctsOwnAddresses: Bool?
    /// Used to decide whether a new master may keep its role after a restart. If nil, each old master gets its role
    /// back.
    package var faultDomains: FaultDomains?
    package var warnings: [String]?
    package var sections: [Section]
    /// The change of Kubernetes objects; nil if the plan changes none.
    package var change: ObjectChange?
    package var claims: [ClaimChange]?
    /// Instructions for the user, so that the next deployment does not revert the change.
    package var reminder: String?
    /// Nil if the rollout was not simulated.
    package var cost: RolloutCost?
    /// The options of the closing forecast, which describe the workload.
    package var forecastOptions: [String] = []

    package init(servers: [Server], nodeTimeout: Double, sections: [Section]) {
        self.servers = servers
        self.nodeTimeout = nodeTimeout
        self.sections = sections.filter { !$0.steps.isEmpty }
    }

    package var steps: [RolloutStep] { sections.flatMap(\.steps) }

    package var workloads: [String] { Set(servers.compactMap(\.workload)).sorted() }

    /// The number of a workload's pods after the plan.
    package func finalSize(of workload: String) -> Int {
        for case .shrink(workload, let replicas) in steps { return replicas }
        return servers.count { $0.workload == workload }
    }

    /// Every version knows this older name of `min-replicas-to-write`.
    static let minReplicas: String = "min-slaves-to-write"
    private static let roleDirectives: [String] = [
        RolloutController.migrationBarrier, RolloutController.noFailover, minReplicas,
    ]

    /// The directives that a driver must read from each server.
    package var directives: [String] {
        let names = steps.flatMap { step -> [String] in
            switch step {
            case .configure(_, let directive, _, _): [directive]
            case .raiseMaxmemory: ["maxmemory"]
            default: step.mayChangeRoles ? Self.roleDirectives : []
            }
        }
        return Set(names + (startsServers ? [RolloutController.noFailover] : [])).sorted()
    }

    /// Whether the plan restarts or adds servers of a running cluster.
    package var startsServers: Bool {
        change?.isInstallation != true
            && (restartsPods || steps.contains(where: \.deletesPods) || servers.contains(where: \.isNew))
    }

    package var pinnedConfigMaps: [String] {
        for case .pinConfiguration(let names) in steps { return names }
        return []
    }

    package var replacesClaims: Bool { claims?.contains { $0.method == .replace } == true }

    package var movesSlots: Bool { steps.contains(where: \.movesSlots) }

    /// A server takes slots only up to this fraction of its memory, because slots differ in size.
    package static let fullestTarget: Double = 0.9

    /// Some step restarts the pods for the changed objects, or waits for that.
    package var restartsPods: Bool { steps.contains(.hold) || steps.contains(.awaitRollout) }
}

/// The simulated cost of a plan, without the time that manual steps take.
package struct RolloutCost: Sendable, Equatable, Codable {
    /// The longest wait of a client library in any run.
    package struct Wait: Sendable, Equatable, Codable {
        package var client: String
        /// Nil if some client never recovers.
        package var seconds: Double?

        package init(client: String, seconds: Double?) {
            self.client = client
            self.seconds = seconds
        }
    }

    /// The median duration.
    package var seconds: Double
    /// The longest total time in any run in which some slot took no writes, s.
    package var downtime: Double
    package var losesKeys: Bool
    /// Why some run did not end in the planned state.
    package var failure: String?
    /// The mean time for which a shard has one copy, if servers are replaced with empty ones.
    package var singleCopySeconds: Double?
    /// Nil if no clients were simulated.
    package var clients: [Wait]?

    package init(seconds: Double, downtime: Double, losesKeys: Bool, failure: String?) {
        self.seconds = seconds
        self.downtime = downtime
        self.losesKeys = losesKeys
        self.failure = failure
    }
}

/// How to reach the servers of a plan through kubectl.
package struct KubernetesTarget: Sendable, Equatable, Codable {
    package var kubeconfig: String?
    package var context: String?
    /// Nil leaves it to the context, unless `asksForNamespace`.
    package var namespace: String?
    package var asksForNamespace: Bool = false
    /// The command in a server's container that reads Redis commands from its standard input. It finds the password
    /// there.
    package var client: [String]
    /// The command in a server's container to which `--cluster` and its arguments are appended.
    package var clusterManager: [String]
    /// The port for CLUSTER MEET.
    package var port: Int
    /// The commands for pods with another image, by its name without the registry. Valkey may have no redis-cli.
    package var otherImages: [String: KubernetesTarget]?

    /// The target for pods with this image: its entry in `otherImages`, or else this target.
    package subscript(image image: String) -> KubernetesTarget {
        get { otherImages?[Self.name(of: image)] ?? self }
        set {
            var images = otherImages ?? [:]
            images[Self.name(of: image)] = newValue
            otherImages = images
        }
    }

    /// An image's name and tag, without its registry, path and digest.
    private static func name(of image: String) -> String {
        String(image.prefix { $0 != "@" }.split(separator: "/").last ?? "")
    }

    package init(client: [String], clusterManager: [String], port: Int) {
        self.client = client
        self.clusterManager = clusterManager
        self.port = port
    }
}

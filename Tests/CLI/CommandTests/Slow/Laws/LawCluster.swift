import Foundation
import Randomness
import ScratchModels

@testable import CommandTests

extension RandomStream {
    mutating func element<Value>(of values: [Value]) -> Value { values[below(values.count)] }
}

/// A cluster of three shards that is drawn from a seed: a shipped model, or manifests with common choices.
struct LawCluster {
    enum Storage: String {
        case nfs = "nfs.csi.k8s.io"
        case block = "ebs.csi.aws.com"
        case local = "rancher.io/local-path"
        case emptyDir
    }

    /// The path of a shipped model, which the other properties then describe.
    var shippedModel: String?
    var workers: Int
    var pods: Int = 6
    var hasZones: Bool
    var storage: Storage
    var hasAOF: Bool = true
    var hasPDB: Bool
    var hasKnownRoles: Bool = true
    var hasWorkload: Bool
    /// In ms.
    var nodeTimeout: Int = 5000
    var image: String = "redis:7.2"
    /// Further fields of the container.
    var fields: [String] = []
    /// The index of each pod's worker.
    var placement: [Int] = []

    static let shipped: [LawCluster] = [
        LawCluster(
            shippedModel: Tool.twoNodes, workers: 2, hasZones: false, storage: .nfs, hasPDB: false, hasWorkload: true),
        LawCluster(
            shippedModel: "models/valkey-three-zones", workers: 6, hasZones: true, storage: .block, hasPDB: true,
            hasWorkload: true),
    ]

    static func drawn(from random: inout RandomStream) -> LawCluster {
        if random.below(7) == 0 { return random.element(of: shipped) }
        let workers: Int = random.element(of: [2, 3, 3, 3, 4, 5, 6])
        let pods: Int = random.below(12) == 0 ? 9 : 6
        let ping: String = "{exec: {command: [redis-cli, ping]}}"
        let liveness: [String] = random.element(of: [[], [OrdinaryCluster.strictProbe], ["livenessProbe: \(ping)"]])
        let readiness: [String] = random.element(of: [[], ["readinessProbe: \(ping)"]])
        // On three workers, each round of pods starts one worker later, so that no worker has a whole shard.
        var placement: [Int] = (0..<pods).map { pod in (workers == 3 ? pod + pod / 3 : pod) % workers }
        if random.below(3) == 0 { placement.swapAt(random.below(3), 3 + random.below(3)) }
        return LawCluster(
            workers: workers, pods: pods, hasZones: workers >= 3 && random.below(2) == 0,
            storage: random.element(of: [.nfs, .nfs, .block, .block, .block, .local, .local, .emptyDir]),
            hasAOF: random.below(3) > 0, hasPDB: random.below(2) == 0, hasKnownRoles: random.below(3) > 0,
            hasWorkload: random.below(4) == 0, nodeTimeout: random.element(of: [3000, 5000, 5000, 15000]),
            image: random.element(of: ["redis:7.0", "redis:7.2", "valkey/valkey:8.1"]), fields: liveness + readiness,
            placement: placement)
    }

    func files() throws -> ScratchModel {
        if let shippedModel { return try ScratchModel(at: Tool.package.appending(path: shippedModel).path) }
        let volume: String = storage == .emptyDir ? "scratch" : "data"
        let usual: [String] = [
            "command: [redis-server, /etc/redis/redis.conf]",
            "volumeMounts: [{name: \(volume), mountPath: /data}, {name: conf, mountPath: /etc/redis}]",
            "resources: {requests: {cpu: 250m}, limits: {memory: 1Gi}}",
        ]
        let emptyDir: String = storage == .emptyDir ? ", {name: scratch, emptyDir: {}}" : ""
        let files: ScratchModel = try SmallManifests.model(
            container: (usual + fields).joined(separator: ", "),
            pod: "volumes: [{name: conf, configMap: {name: conf}}\(emptyDir)]", storageClass: "disks",
            nodes: (0..<workers).map { hasZones ? "topology.kubernetes.io/zone: z\($0 % 3 + 1)" : "" },
            objects: objects)
        let name: String = "kubernetes/all.yaml"
        var text: String = try String(contentsOfFile: "\(files.path)/\(name)", encoding: .utf8)
        text = text.replacing("redis:7.2", with: image).replacing("replicas: 6", with: "replicas: \(pods)")
        if storage == .emptyDir { text.replace(#/  volumeClaimTemplates:\n.*\n.*\n/#, with: "") }
        try files.write(text, to: name)
        try files.write(environment, to: "environment.yaml")
        if hasWorkload {
            let workload: String = "  keys: 200k\n  reads: 4000\n  writes: 500\n"
            try files.write(Self.header(of: "Demand") + workload, to: "demand.yaml")
        }
        return files
    }

    private var objects: [String] {
        let directives: [String] = [
            "cluster-enabled yes", "dir /data", "save \"\"", "appendonly \(hasAOF ? "yes" : "no")",
            "cluster-node-timeout \(nodeTimeout)",
        ]
        var objects: [String] = [SmallManifests.configMap("conf", ("redis.conf", directives.joined(separator: "\n")))]
        if storage != .emptyDir {
            objects.append(
                "kind: StorageClass\nmetadata: {name: disks}\nprovisioner: \(storage.rawValue)\n"
                    + "volumeBindingMode: WaitForFirstConsumer\n")
        }
        if hasPDB {
            objects.append(
                "kind: PodDisruptionBudget\nmetadata: {name: redis}\n"
                    + "spec: {maxUnavailable: 1, selector: {matchLabels: {app: redis}}}\n")
        }
        return objects
    }

    private var environment: String {
        let shape: String =
            Self.header(of: "Environment") + "  cluster: {masters: 3, replicasPerMaster: \(pods / 3 - 1)"
        guard hasKnownRoles else { return shape + "}\n" }
        let masters: [Int] = (3..<pods).map { $0 % 3 }
        let places: [String] = placement.enumerated().map { pod, worker in "redis-\(pod): w\(worker + 1)" }
        return shape + ", follows: \(masters)}\n  kubernetes:\n    placement: {\(places.joined(separator: ", "))}\n"
    }

    private static func header(of kind: String) -> String {
        "apiVersion: rehearse/v1\nkind: \(kind)\nmetadata: {name: ordinary}\nspec:\n"
    }
}

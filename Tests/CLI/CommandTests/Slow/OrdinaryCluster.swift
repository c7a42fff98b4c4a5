import Randomness
import ScratchModels

@testable import CommandTests

/// Six pods on three workers. The replica of redis-N is redis-(N+3), on another worker.
struct OrdinaryCluster: CustomStringConvertible {
    static let strictProbe: String = #"livenessProbe: {exec: {command: [sh, -c, "redis-cli ping | grep -q PONG"]}}"#
    /// Each shard takes a minute to load.
    static let slowData: [String] = [
        "demand.keys=3M", "demand.server.snapshotPerKey=120", "demand.server.loadRate=2MB/s",
    ]

    var hasAOF: Bool = true
    var directives: [String] = []
    /// Further fields of the container.
    var fields: [String] = []
    var settings: [String] = []

    var description: String { "\(hasAOF ? "AOF" : "no AOF"), \(directives + fields + settings)" }
    var options: [String] { settings.flatMap { ["--set", $0] } }

    static func drawn(seed: UInt64) -> OrdinaryCluster {
        var random = RandomStream(key: seed)
        func choose<Value>(_ values: Value...) -> Value { values[random.below(values.count)] }
        let ping: String = "{exec: {command: [redis-cli, ping]}}"
        return OrdinaryCluster(
            hasAOF: choose(true, true, false),
            directives: [
                choose("cluster-node-timeout 3000", "cluster-node-timeout 15000"), choose("", "repl-diskless-sync no"),
            ],
            fields: choose([], [strictProbe], [strictProbe], ["livenessProbe: \(ping)"])
                + choose([], ["readinessProbe: \(ping)"])
                + choose([], ["resources: {limits: {memory: 1Gi}}"]),
            settings: choose([], ["demand.keys=100k", "demand.writes=300"], slowData))
    }

    func files() throws -> ScratchModel {
        let usual: [String] = [
            "command: [redis-server, /etc/redis/redis.conf]",
            "volumeMounts: [{name: data, mountPath: /data}, {name: conf, mountPath: /etc/redis}]",
        ]
        let lines: [String] = ["cluster-enabled yes", "dir /data", "save \"\"", "appendonly \(hasAOF ? "yes" : "no")"]
        let files: ScratchModel = try SmallManifests.model(
            container: (usual + fields).joined(separator: ", "),
            pod: "volumes: [{name: conf, configMap: {name: conf}}]",
            storageClass: "disks",
            objects: [
                SmallManifests.configMap("conf", ("redis.conf", (lines + directives).joined(separator: "\n"))),
                "kind: StorageClass\nmetadata: {name: disks}\nprovisioner: ebs.csi.aws.com\n",
            ])
        try files.write(
            """
            apiVersion: rehearse/v1
            kind: Environment
            metadata: {name: ordinary}
            spec:
              cluster: {masters: 3, replicasPerMaster: 1, follows: [0, 1, 2]}
              kubernetes:
                placement: {redis-0: w1, redis-1: w2, redis-2: w3, redis-3: w2, redis-4: w3, redis-5: w1}
            """, to: "environment.yaml")
        return files
    }
}

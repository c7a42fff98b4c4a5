import DiscreteEvent
import Foundation
import RedisCluster
import SavedText
import ScratchModels
import SystemModel
import Testing

@testable import InputFields
@testable import ModelFile
@testable import ModelSources
@testable import Settings

/// Input that is valid, but may not do what the user expects.
struct WarningTests {
    private func warnings(_ model: String, _ overrides: String...) throws -> [String] {
        try ScratchModel(copyOf: model).read(overrides).warnings.map(\.description)
    }

    @Test func ineffectiveSettings() throws {
        #expect(try warnings("six-processes", "maxmemory=1gb", "demand.keys=1M", "demand.writes=5k").isEmpty)
        #expect(
            try warnings("six-processes", "loglevel=debug") == [
                "--set loglevel=debug: changes nothing: loglevel is a directive that Rehearse doesn't simulate; "
                    + "leave it out"
            ])
        #expect(try warnings("six-processes", "environment.nfs.rtt=5ms").first?.contains("local disks") == true)
        #expect(try warnings("six-on-nfs", "environment.disk.sync=5ms").first?.contains("on NFS") == true)
        #expect(
            try warnings("six-processes", "environment.kubernetesTimings.podStart=5s").first?.contains(
                "don't run on Kubernetes") == true)
        #expect(try warnings("six-on-nfs", "environment.nfs.rtt=5ms", "cluster-node-timeout=2000") == [])
        let disturbances = ["storageStall=5s": "local disks", "networkLossesPerMonth=5": "one host"]
        for (setting, reason) in disturbances {
            let warnings = try warnings("six-processes", "environment.disturbances.\(setting)")
            #expect(warnings.first?.contains(reason) == true)
        }
    }

    /// Events add writes to an idle model, and other readers than the simulator's use some directives.
    @Test(arguments: [
        "appendfsync=no", "no-appendfsync-on-rewrite=yes", "rdb-save-incremental-fsync=no", "io-threads=4",
        "tls-port=6380", "cluster-announce-ip=10.0.0.1",
    ])
    func effectiveSettings(setting: String) throws {
        #expect(try warnings("six-processes", "appendonly=yes", "environment.load=0", setting) == [])
    }

    @Test func sizingFollowsMoreDirectives() throws {
        let model = try ScratchModel(copyOf: "six-processes")
        var input = ModelInput(
            [model.path], overrides: ["appendonly=yes", "maxmemory=1gb", "appendfsync=no", "timeout=3"])
        (input.observed, input.isForSizing) = (["appendonly=no", "maxmemory=2gb", "tcp-backlog=5"], true)
        let loaded = try ModelReader.read(input)
        #expect(loaded.warnings.map(\.location) == [.option("timeout=3")])
        #expect(try loaded.model.conf.appendOnly && loaded.sizingDirectives().maxMemory == 1_073_741_824)
    }

    @Test func setTwice() throws {
        let model = try ScratchModel(copyOf: "six-processes")
        let loaded = try model.read(["cluster-node-timeout=2000", "environment.load=3", "cluster-node-timeout=9000"])
        #expect(loaded.model.conf.nodeTimeout == 9000)
        #expect(
            loaded.warnings.map(\.description) == [
                "--set cluster-node-timeout=2000: set twice: the last value is used, --set cluster-node-timeout=9000; "
                    + "leave one out"
            ])
    }

    /// Nine pods whose roles are not given.
    private func ninePods() throws -> ScratchModel {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        try FileManager.default.removeItem(atPath: "\(model.path)/environment.yaml")
        try model.replace("replicas: 6", by: "replicas: 9", in: "kubernetes/redis.yaml")
        try model.replace("image: redis\n", by: "image: redis:7.0\n", in: "kubernetes/redis.yaml")
        return model
    }

    @Test func shapeIsSaidAloud() throws {
        let loaded = try ninePods().read()
        #expect(loaded.model.shape == ClusterShape(masters: 3, replicasPerMaster: 2).asCreatedByRedisCLI)
        let warning = try #require(loaded.warnings.first?.description)
        #expect(warning.contains("9 pods are assumed to be 3 masters with 2 replicas each"))
        #expect(warning.contains("cluster: {masters: 3, replicasPerMaster: 2}"))
        // All its durations are built-in defaults, and none was measured.
        #expect(loaded.guessed.count > 20)
    }

    @Test(arguments: [
        "command: [redis-cli, --cluster, create, --cluster-replicas, '0']",
        "command: [sh, -c, 'redis-cli --cluster create $HOSTS --cluster-replicas 0 --cluster-yes']",
        "env: [{name: REDIS_CLUSTER_REPLICAS, value: '0'}]",
    ])
    func shapeFromTheCreatingJob(container: String) throws {
        let model = try ninePods()
        try model.write(
            "apiVersion: batch/v1\nkind: Job\nmetadata: {name: create}\n"
                + "spec: {template: {spec: {containers: [{name: c, \(container)}]}}}\n",
            to: "kubernetes/create-job.yaml")
        let loaded = try model.read()
        #expect(loaded.model.shape == ClusterShape(masters: 9, replicasPerMaster: 0))
        #expect(loaded.warnings.isEmpty)
        #expect(loaded.assumed.contains { $0.subject == "cluster" && $0.location != nil })
    }

    @Test func delaysOfAcknowledgementsAreOfLoopback() throws {
        let pods = try ninePods().read().model
        #expect(!pods.environment.network.delayedAcknowledgements)
        let scratch = try ScratchModel()
        let header = "apiVersion: rehearse/v1\nkind: Environment\nmetadata: {name: x}\n"
        try scratch.write(header, to: "environment.yaml")
        #expect(try scratch.read().model.environment.network.delayedAcknowledgements)
    }

    /// Since Linux 6.5 the first SYNs are repeated at equal intervals. The file's own setting wins.
    @Test(arguments: [
        ("3.10.0-1127.el7.x86_64", 0), ("6.1.0-13-amd64", 0), ("6.5.0", 4), ("6.12.3+deb13", 4), ("?", 4),
    ])
    func kernelOfTheNodes(release: String, expected: Int) throws {
        let scratch = try ScratchModel(copyOf: "two-nodes-six-pods")
        #expect(try scratch.read().model.environment.network.linearSynTimeouts == 4)
        let text = try String(contentsOfFile: "\(scratch.path)/kubernetes/nodes.yaml", encoding: .utf8)
        try scratch.write(
            text.replacingOccurrences(of: "  nodeInfo:\n", with: "  nodeInfo:\n    kernelVersion: \"\(release)\"\n"),
            to: "kubernetes/nodes.yaml")
        #expect(try scratch.read().model.environment.network.linearSynTimeouts == expected)
        let stated = try scratch.read(["environment.network.linearSynTimeouts=2"]).model
        #expect(stated.environment.network.linearSynTimeouts == 2)
    }

    @Test func releaseOfTheNodes() throws {
        func model(_ version: String) throws -> ScratchModel {
            let model = try ScratchModel(copyOf: "two-nodes-six-pods")
            try model.replace("    version: \"1.17\"\n", by: "", in: "environment.yaml")
            try model.replace("    nodeMonitorGrace:", by: "    # nodeMonitorGrace:", in: "environment.yaml")
            let text = try String(contentsOfFile: "\(model.path)/kubernetes/nodes.yaml", encoding: .utf8)
            let lines = text.split(separator: "\n", omittingEmptySubsequences: false).filter {
                !$0.contains("kubeletVersion") && !$0.contains("nodeInfo")
            }
            try model.write(
                lines.joined(separator: "\n")
                    .replacingOccurrences(of: "status:\n", with: "status:\n  nodeInfo: {kubeletVersion: \(version)}\n"),
                to: "kubernetes/nodes.yaml")
            return model
        }
        for (version, grace) in [("v1.29.4", 40e9), ("v1.32.0", 50e9), ("v1.17.3", 40e9)] {
            let read = try model(version).read().model
            #expect(read.environment.kubernetes.nodeMonitorGrace == .constant(grace), "\(version)")
        }
        // Since 1.27 kubelets remove pods at once, unless the file sets the time.
        for (version, removal) in [
            ("v1.26.0", Environment.KubernetesTimings().removal),
            ("v1.27.1", Environment.KubernetesTimings.promptRemoval),
        ] {
            let scratch = try model(version)
            let stated = try scratch.read().model.environment.kubernetes.removal
            #expect(stated == .uniform(1e9, 12e9))
            try scratch.replace("    removal:", by: "    # removal:", in: "environment.yaml")
            #expect(try scratch.read().model.environment.kubernetes.removal == removal, "\(version)")
        }
        #expect(try model("banana").errors().first?.contains("the kubeletVersion \"banana\"") == true)
    }
}

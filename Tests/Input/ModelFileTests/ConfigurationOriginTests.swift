import RedisCluster
import ScratchModels
import Survival
import SystemModel
import Testing

@testable import ModelFile

/// Configuration that exists but can't be read is unknown, and sources merge by precedence.
struct ConfigurationOriginTests {
    private typealias Six = SixServers

    private func manifests(_ command: String, conf: String = "cluster-enabled yes") throws -> ScratchModel {
        try SmallManifests.model(
            container: "command: [\(command)], volumeMounts: [{name: conf, mountPath: /conf}]",
            pod: "volumes: [{name: conf, configMap: {name: conf}}]",
            objects: [SmallManifests.configMap("conf", ("redis.conf", conf))])
    }

    private static func script(_ line: String) -> String {
        "sh, -c, 'cp /conf/redis.conf /tmp/r.conf; \(line); exec redis-server /tmp/r.conf'"
    }

    @Test(arguments: [
        "redis-server, --cluster-enabled, 'yes'", "redis-server, /conf/redis.conf, --requirepass, $(PASSWORD)",
        script("echo cluster-announce-ip $(hostname -i) >> /tmp/r.conf"),
        script("if [ -f /data/tls ]; then echo tls-cluster yes >> /tmp/r.conf; fi"),
    ])
    func visibleConfigurationIsKnown(_ command: String) throws {
        let loaded = try manifests(command).read()
        #expect(loaded.configurationOrigins == [.manifest], "\(loaded.model.evidence.unreadConfiguration)")
    }

    @Test(arguments: [
        "/entrypoint.sh", "redis-server, /etc/baked-in.conf", "redis-server, /conf/missing.conf",
        "redis-server, /conf/redis.conf, --include, /more.conf",
        "redis-server, /conf/redis.conf, --cluster-node-timeout, $(TIMEOUT)",
        "sh, -c, 'exec redis-server /conf/redis.conf $MORE'",
        "sh, -c, 'exec redis-server /conf/redis.conf --loglevel notice $MORE'", script("tune /tmp/r.conf"),
        script("if [ -f /data/dr ]; then echo cluster-replica-no-failover yes >> /tmp/r.conf; fi"),
    ])
    func unreadConfigurationIsUnknown(_ command: String) throws {
        let loaded = try manifests(command).read()
        #expect(loaded.configurationOrigins == [.unknown] && !loaded.model.evidence.unreadConfiguration.isEmpty)
    }

    @Test(arguments: ["two-nodes-six-pods", "leaders-and-followers", "three-shards", "six-processes"])
    func completeModelsAreKnown(_ name: String) throws {
        let origins = try ScratchModel(copyOf: name).read().configurationOrigins
        #expect(origins.allSatisfy { $0.isKnown })
    }

    @Test func namedFileResolvesAnUnseenScript() throws {
        let files = ["mine.conf": "cluster-enabled yes\n"]
        #expect(try Six.read(files, in: manifests("/run.sh"), named: ["mine.conf"]).configurationOrigins == [.file])
    }

    @Test func optionResolvesAnUnknownValue() throws {
        let model = try manifests("redis-server, /conf/redis.conf, --cluster-node-timeout, $(TIMEOUT)")
        #expect(try model.read(["cluster-node-timeout=900"]).configurationOrigins == [.manifest])
    }

    @Test func commentsMayHaveUnpairedQuotes() throws {
        let conf = "cluster-enabled yes\n  # the 5\" rule isn't ours\ncluster-replica-no-failover yes"
        #expect(try manifests("/run.sh", conf: conf).read().model.conf.replicaNoFailover)
    }

    @Test func partialAnswerLeavesTheRest() throws {
        let files = ["answer.txt": "cluster-node-timeout\n700\n"]
        let model = try manifests("redis-server, /conf/redis.conf", conf: "cluster-enabled yes\nappendonly yes")
        let conf = try Six.read(files, in: model, named: ["answer.txt"]).model.conf
        #expect(conf.nodeTimeout == 700 && conf.appendOnly)
        #expect(try Six.read(files.merging(["nodes.txt": Six.listing()]) { $1 }).configurationOrigins == [.assumed])
    }

    @Test func precedence() throws {
        var files = [
            "environment.yaml": Six.environment("redisConf: {cluster-node-timeout: 1000}"), "nodes.txt": Six.listing(),
            "redis.conf": "cluster-node-timeout 2000\n",
        ]
        #expect(try Six.read(files).model.conf.nodeTimeout == 1000)
        let named = try Six.read(files, named: ["redis.conf"])
        #expect(named.model.conf.nodeTimeout == 2000 && named.warns("cluster-node-timeout 1000 is ignored"))
        #expect(named.configurationOrigins == [.file])
        files["answer.txt"] = "cluster-node-timeout\n3000\n"
        let live = try Six.read(files, named: ["redis.conf"])
        #expect(live.model.conf.nodeTimeout == 3000 && live.warns("--set cluster-node-timeout=VALUE tries another"))
        let tried = try Six.read(files, named: ["redis.conf"], set: ["cluster-node-timeout=4000"])
        #expect(tried.model.conf.nodeTimeout == 4000 && !tried.warns("is ignored"))
    }

    @Test(arguments: [
        ("redis-server --cluster-enabled yes", Origin.manifest, 15_000),
        ("redis-server /etc/redis/own.conf --cluster-enabled yes", .file, 800),
        ("redis-server /etc/redis/absent.conf --cluster-enabled yes", .unknown, 15_000),
        ("/start.sh --cluster-enabled yes", .unknown, 15_000),
    ])
    func compose(_ command: String, _ origin: Origin, _ timeout: Int64) throws {
        let model = try ScratchModel()
        try model.write("cluster-node-timeout 800\n", to: "etc/own.conf")
        let service = "{image: 'redis:7.2', command: \(command), volumes: ['./etc:/etc/redis'], scale: 6}"
        try model.write("services: {cache: \(service)}\n", to: "compose.yaml")
        let loaded = try ModelReader.read([model.path + "/compose.yaml"])
        #expect(loaded.configurationOrigins == [origin] && loaded.model.conf.nodeTimeout == timeout)
    }
}

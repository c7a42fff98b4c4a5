import Findings
import Foundation
import RedisCluster
import SavedText
import ScratchModels
import SystemModel
import TestSupport
import Testing

@testable import InputFields
@testable import Manifests
@testable import ModelFile

/// The rules, defaults and directives that `engine` selects.
struct EngineTests {
    private func model(_ overrides: String...) throws -> SystemModel {
        try ScratchModel(copyOf: "six-processes").read(overrides).model
    }

    @Test(arguments: Engine.allCases) func eachCanBeAsked(_ engine: Engine) throws {
        let model = try model("engine=\(engine.rawValue)")
        #expect(model.engine == engine)
        #expect(model.conf.disklessSync == !engine.version.isOlder(than: ServerVersion(.redis, 7, 0)))
        let isValkey = engine.version.product == .valkey && engine != .valkey72
        #expect(model.conf.replicationBacklogBytes == (isValkey ? 10 << 20 : 1 << 20))
    }

    /// The documented table matches the one that the tool uses.
    @Test func eachIsDocumented() throws {
        let package = Checkout.root
        let page = try String(contentsOf: package.appending(path: "docs/models.md"), encoding: .utf8)
        let rows = page.split(separator: "\n").filter { $0.hasPrefix("| `redis:") || $0.hasPrefix("| `valkey:") }
        #expect(rows.count == Engine.allCases.count)
        for (row, engine) in zip(rows, Engine.allCases) {
            #expect(row.hasPrefix("| `\(engine.rawValue)` | \(engine.release)"))
        }
    }

    @Test func aMajorVersionAloneIsItsNewest() throws {
        #expect(try model("engine=valkey:8").engine == .valkey81)
        #expect(try model("engine=redis:7").engine == .redis74)
        #expect(try model("engine=redis:7.2.13").engine == .redis72)
        #expect(try model("engine=redis:8").engine == Engine.newest(of: .redis, major: 8))
        #expect(try model("engine=redis:8.2.3").engine.rawValue == "redis:8.2")
        #expect(throws: ModelError.self) { try model("engine=valkey") }
    }

    @Test func directivesWinOverTheDefaults() throws {
        let model = try model("engine=redis:6.2", "repl-diskless-sync=yes")
        #expect(model.conf.disklessSync)
    }

    @Test func directivesOfOneVersion() throws {
        let conf = try model(
            "engine=valkey:9", "shutdown-on-sigterm=save failover", "cluster-manual-failover-timeout=800",
            "cluster-databases=2"
        ).conf
        #expect(conf.failoverAtShutdown)
        #expect(conf.manualFailoverTimeout == 800)
        #expect(try !model("engine=valkey:9", "shutdown-on-sigterm=nosave").conf.failoverAtShutdown)
        #expect(try !model("engine=redis:7.0", "shutdown-on-sigterm=save").conf.failoverAtShutdown)
    }

    // MARK: Images

    @Test(arguments: [
        ("redis:7.2.4-alpine", "7.2.4", Engine.early("redis:7.2.4"), true), ("redis:7.2.9", "7.2.9", .redis72, true),
        ("docker.io/bitnami/redis-cluster:6.2", "6.2", .redis62, true),
        ("redis:7@sha256:00", "7", .redis74, true), ("valkey/valkey:8-bookworm", "8", .valkey81, true),
        ("redis:v7.0.15", "7.0.15", .redis70, true), ("redis:5.0.7", "5.0.7", .early("redis:5.0.9"), true),
        ("redis:6.0", "6.0", .early("redis:6.0"), true), ("redis:3.2", "3.2", .early("redis:4.0"), false),
        ("valkey/valkey:9.1-rc1", "9.1", .valkey91, true),
        ("redis/redis-stack-server:7.4.0-v1", "7.4.0", .redis74, true),
        ("bitnami/redis-cluster:7.0.15-debian-11-r3", "7.0.15", .redis70, true),
        ("registry.example.com:5000/valkey/server:8.0", "8.0", .valkey80, true), ("redis:7.1", "7.1", .redis70, false),
        ("valkey/valkey:9", "9", .early("valkey:9.2"), true), ("redis:8", "8", .init(rawValue: "redis:8")!, true),
        ("redis:8.2.3-alpine", "8.2.3", .init(rawValue: "redis:8.2")!, true),
    ])
    func imagesTellTheVersion(image: String, version: String, engine: Engine, isExact: Bool) throws {
        let told = ImageVersion(of: image)
        #expect(told.written == version)
        let found = ImageVersion.engine(try #require(told.product), version)
        #expect(found.engine == engine && found.isExact == isExact)
    }

    /// Versions whose source was not read get the newest rules.
    @Test(arguments: [
        ("redis:19", ServerVersion.Product.redis), ("redis:19.2-alpine", .redis), ("valkey/valkey:19", .valkey),
    ])
    func imagesOfNewerVersions(image: String, product: ServerVersion.Product) throws {
        let found = ImageVersion.engine(product, try #require(ImageVersion(of: image).written))
        #expect(found.engine == Engine.newest(of: product) && !found.isExact)
    }

    @Test(arguments: [
        "redis", "redis:latest", "registry:5000/redis", "nginx", "", "redis:alpine", "redis:alpine3.19",
        "redis:unstable",
        "redis@sha256:00", "team/cache:2024-11", "falkordb/falkordb:v4.2", "redis:bookworm",
    ])
    func imagesThatTellNoVersion(image: String) { #expect(ImageVersion(of: image).written == nil) }

    @Test func newestAndNearest() {
        #expect(Engine.newest(of: .valkey) == Engine.allCases.last)
        #expect(Engine.newest(of: .redis) == Engine.allCases.last { $0.version.product == .redis })
        #expect(Engine.newest(of: .redis, major: 6) == .redis62 && Engine.newest(of: .redis, major: 19) == nil)
        #expect(Engine.nearest(to: ServerVersion(.redis, 3, 2)) == .early("redis:4.0"))
        #expect(Engine.nearest(to: ServerVersion(.valkey, 8, 7)) == .valkey81)
    }

    /// All messages about the engine of a container's servers.
    private func said(
        _ image: String, container: String = "command: [redis-server, --cluster-enabled yes]",
        labels: String = "app: redis",
        objects: [String] = []
    ) throws -> (engine: Engine, assumed: [String], warnings: [String], findings: [String]) {
        let model = try SmallManifests.model(container: container, objects: objects)
        try model.replace("image: \"redis:7.2\"", by: "image: \"\(image)\"", in: "kubernetes/all.yaml")
        try model.replace("labels: {app: redis}", by: "labels: {\(labels)}", in: "kubernetes/all.yaml")
        let loaded = try model.read()
        return (
            loaded.model.engine, loaded.assumed.filter { $0.subject == "engine" }.map(\.text),
            loaded.warnings.filter { $0.what.hasPrefix("image") }.map(\.why),
            loaded.findings.map(\.sentence).filter { $0.contains("its image contains") }
        )
    }

    /// Each engine is reported once: as an assumption if the image gives it, or as a warning if another version's rules
    /// are used.
    @Test func whatIsTakenForWhatIsSaidOnce() throws {
        let exact = try said("redis:7-alpine")
        #expect(exact.engine == .redis74 && exact.assumed == ["redis:7.4, according to image redis:7-alpine"])
        #expect(exact.warnings == [] && exact.findings == [])
        let newer = try said("redis:19.2")
        let newest = try #require(Engine.newest(of: .redis))
        #expect(newer.engine == newest && newer.assumed == [] && newer.findings == [])
        #expect(newer.warnings.count == 1)
        #expect(newer.warnings[0].hasSuffix("\(newest.rawValue), the closest to the image's 19.2"))
        let untold = try said("valkey/valkey")
        #expect(untold.engine == Engine.newest(of: .valkey) && untold.assumed == [] && untold.findings == [])
        #expect(untold.warnings.count == 1 && untold.warnings[0].hasPrefix("it has no version tag"))
        let latest = try said("redis:latest")
        #expect(latest.engine == newest && latest.warnings.count == 1)
        let stack = try said("redis/redis-stack-server")
        #expect(stack.engine == .redis74 && stack.warnings == [])
        #expect(stack.assumed == ["redis:7.4, according to the Redis Stack image name (its last version is 7.4)"])
        #expect(try said("redis/redis-stack-server:6.2.6-v17").engine == .early("redis:6.2.6"))
        let other = try said("eqalpha/keydb:x86_64_v6.3.4")
        #expect(other.engine == .redis62 && other.warnings.count == 1)
        #expect(other.warnings[0].hasPrefix("KeyDB is a different product"))
    }

    @Test func whatElseTellsTheVersion() throws {
        let labels = "app: redis, app.kubernetes.io/name: redis-cluster, app.kubernetes.io/version: 7.0.15"
        #expect(try said("registry/team/cache:2024-11", labels: labels).engine == .redis70)
        #expect(
            try said("redis:7", labels: labels).assumed == [
                "redis:7.0, according to label app.kubernetes.io/version 7.0.15"
            ]
        )
        let variable = "command: [redis-server, --cluster-enabled yes], env: [{name: REDIS_VERSION, value: 7.2.5}]"
        #expect(try said("redis@sha256:0a", container: variable).engine == .early("redis:7.2.5"))
        let node =
            "kind: Node\nmetadata: {name: w9}\nstatus:\n  allocatable: {cpu: '4', memory: 8Gi, pods: '110'}\n"
            + "  images: [{names: ['docker.io/library/redis@sha256:0a', 'docker.io/library/redis:7.0.5'], "
            + "sizeBytes: 1}]\n"
        #expect(try said("redis@sha256:0a", objects: [node]).engine == .redis70)
        let bare = try said("team/cache", container: "command: [valkey-server, --cluster-enabled yes]")
        #expect(bare.engine == Engine.newest(of: .valkey))
    }

    @Test func serversWithoutElectionsAreRefused() throws {
        let error = #expect(throws: ModelError.self) { try said("docker.dragonflydb.io/dragonflydb/dragonfly:v1.2") }
        #expect(error?.description.contains("Dragonfly has neither the cluster bus nor the elections") == true)
    }

    @Test func theImageDecidesWhereNobodySays() throws {
        let model = try ScratchModel(copyOf: "two-nodes-six-pods")
        try model.replace("image: redis\n", by: "image: redis:7.2.4-alpine\n", in: "kubernetes/redis.yaml")
        let told = try ModelReader.read(directory: model.path)
        let warning = "its image contains redis 7.2.4, but the forecasts simulate redis:7.0"
        #expect(told.model.engine == .redis70)
        #expect(told.findings.contains { $0.sentence.contains(warning) })
        try model.replace("  engine: redis:7.0\n", by: "", in: "environment.yaml")
        let untold = try ModelReader.read(directory: model.path)
        #expect(untold.model.engine == .early("redis:7.2.4"))
        #expect(
            untold.assumed.contains {
                $0.text == "redis:7.2.4, according to image redis:7.2.4-alpine"
            })
        #expect(!untold.findings.contains { $0.sentence.contains("its image contains") })
    }

    @Test(arguments: [
        ("redis:7.0", "cluster-manual-failover-timeout=800", "redis-server 7.0 would not start with it"),
        ("redis:6.2", "shutdown-timeout=5", "redis-server 6.2 would not start with it"),
        ("valkey:8", "cluster-databases=2", "valkey-server 8.1 would not start with it"),
        ("redis:7.4", "shutdown-on-sigterm=failover", "the server takes default, save, nosave, now, force;"),
        (
            "valkey:9", "shutdown-on-sigterm=perhaps",
            "the server takes default, save, nosave, now, force, safe, failover"
        ),
    ])
    func directivesOfOtherVersions(engine: String, directive: String, why: String) throws {
        let error = #expect(throws: ModelError.self) { try model("engine=\(engine)", directive) }
        #expect(error?.description.contains(why) == true, "\(String(describing: error))")
    }

    @Test func serversAreKnownByTheirVersion() {
        let known: [(String, String, Engine?)] = [
            ("redis", "6.2.5", .early("redis:6.2.7")), ("redis", "6.2.8", .redis62), ("redis", "7.0.15", .redis70),
            ("redis", "7.2.4", .early("redis:7.2.7")), ("redis", "7.2.8", .redis72),
            ("redis", "6.0.5", .early("redis:6.0.5")), ("redis", "6.0.0", .early("redis:6.0.1")),
            ("redis", "5.0.2", .early("redis:5.0.3")), ("redis", "5.0.4", .early("redis:5.0.9")),
            ("redis", "6.0.16", .early("redis:6.0")), ("redis", "5.0.14", .early("redis:5.0")),
            ("redis", "7.4.1", .redis74), ("valkey", "7.2.7", .valkey72), ("valkey", "8.0.1", .valkey80),
            ("valkey", "8.1.0", .valkey81), ("valkey", "9.0.0", .valkey90), ("valkey", "9.1.2", .valkey91),
            ("Valkey", "9.1", .valkey91),
            // Versions that were not examined.
            ("valkey", "19.0.0", nil), ("redis", "3.2.1", nil), ("redis", "19.0.0", nil),
            ("redis", "7", nil), ("redis", "", nil), ("keydb", "6.3.4", nil), ("redis", "7.x.1", nil),
        ]
        for (product, version, engine) in known {
            #expect(Engine(product: product, version: version) == engine, "\(product) \(version)")
        }
    }

    /// Redis 5.0.3 and some minor versions of Redis 8 changed nothing that is simulated.
    @Test func eachHasItsOwnRules() {
        let changed = Engine.allCases.filter {
            !["redis:5.0.3", "redis:8.2", "redis:8.4", "redis:8.8", "redis:8.10"].contains($0.rawValue)
        }
        for (index, one) in changed.enumerated() {
            for other in changed[(index + 1)...] {
                #expect(one.rules != other.rules || one.defaults != other.defaults, "\(one.rawValue) \(other.rawValue)")
            }
        }
        #expect(Engine.redis70.rules == EngineRules())
    }
}

extension Engine {
    /// Rules that only some releases of a minor version have, or that are not covered elsewhere.
    fileprivate static func early(_ name: String) -> Engine { Engine(rawValue: name) ?? .redis70 }
}

import Findings
import RedisCluster
import SavedText
import Scenarios
import ScratchModels
import Survival
import SystemModel
import Testing

@testable import InputFields
@testable import ModelFile
@testable import RedisText
@testable import Settings

/// Roles, placement and slots, as far as CLUSTER NODES and the manifests show them.
struct ClusterStateInputTests {
    private typealias Six = SixServers

    private func read(_ listing: String, set: [String] = []) throws -> LoadedModel {
        try Six.read(["nodes.txt": listing], set: set)
    }

    private func read(_ listing: String, pods: [String]) throws -> LoadedModel {
        try Six.read(["nodes.txt": listing], in: SmallManifests.model(container: Six.command, objects: pods))
    }

    // MARK: Placement

    @Test(arguments: [
        ("192.0.2.N:6379", Origin.assumed), ("10.1.1.N:6379", .assumed), ("10.1.N.1:700N", .assumed),
        ("192.0.2.N:6379@16379,db-N.example.com", .assumed), ("10.1.1.1:700N", .server),
        ("10.244.0.N:6379", .unknown), ("10.42.3.N:6379", .unknown), ("100.64.N.9:6379", .unknown),
        ("fd00:1:N::9:6379", .unknown), ("192.0.2.N:6379@16379,db-N.db", .unknown),
        ("192.0.2.N:6379@16379,a.b.c.svc", .unknown),
    ])
    func addressesOfHostsOrPods(_ pattern: String, _ origin: Origin) throws {
        let listing = Six.listing { pattern.replacing("N", with: "\($0 + 1)") }
        let loaded = try read(listing)
        #expect(loaded.model.evidence.placement == origin)
        #expect(loaded.warns("--set cluster.addresses=hosts") == (origin == .unknown))
        #expect(try read(listing, set: ["cluster.addresses=hosts"]).model.evidence.placement.isKnown)
        guard origin == .unknown else { return }
        #expect(loaded.verdict(losing: loaded.state.workers[0]).needs == [.placement, .settings])
        let starter = try StarterEnvironment.text(of: loaded)
        #expect(try Six.read(["nodes.txt": listing, "environment.yaml": starter]).model.evidence.placement == .unknown)
    }

    @Test(arguments: ["hosts: [{name: a}, {name: b}, {name: c}]", "cluster: {zones: 3}"])
    func ruleDoesNotPlaceListedServers(_ spec: String) throws {
        let loaded = try Six.read(["nodes.txt": Six.listing(), "environment.yaml": Six.environment(spec)])
        #expect(loaded.model.evidence.placement == .unknown)
    }

    // MARK: Roles

    @Test(arguments: [
        ("", RoleKnowledge(.assumed)), ("cluster: {masters: 3}", RoleKnowledge(.assumed)),
        ("cluster: {masters: 3, replicasPerMaster: 1}", RoleKnowledge(.stated)),
    ])
    func defaultShapeIsNotKnown(_ spec: String, _ roles: RoleKnowledge) throws {
        #expect(try Six.read(["environment.yaml": Six.environment(spec)]).model.evidence.roles == roles)
    }

    @Test(arguments: [("masters: 3, follows: [1, 2, 0]", false), ("masters: 5, replicasPerMaster: 1", true)])
    func environmentAgainstListing(_ cluster: String, _ isAnotherCluster: Bool) throws {
        let files = ["nodes.txt": Six.listing(), "environment.yaml": Six.environment("cluster: {\(cluster)}")]
        #expect(try Six.read(files).state.knowsRoles == isAnotherCluster)
    }

    @Test func listingWithoutMatchingPods() throws {
        let ranges = ["0-999", "1000-1999", "2000-2999", "3000-3999", "4000-4999", "5000-16383"]
        let sixMasters = (0..<6).map { Six.line($0, "master", slots: ranges[$0]) + "\n" }.joined()
        let loaded = try read(sixMasters, pods: [])
        #expect(loaded.model.shape.masters == 6)
        #expect(loaded.state.faults(of: .loseWorker).contains { loaded.state.verdict(of: $0).harm != nil })
        let degraded = try read(Six.listing([4: Six.line(4, "slave,fail")]), pods: [])
        #expect(degraded.model.evidence.roles == RoleKnowledge(.assumed, knowsReplicas: true))
        #expect(degraded.model.servers.down.count == 1)
        #expect(try read(Six.listing([6: Six.line(6)]), pods: []).model.evidence.roles == RoleKnowledge(.assumed))
    }

    @Test(arguments: [6, 7])
    func silentMasterWithoutMatchingPod(_ servers: Int) throws {
        let lines = [1: Six.line(1, "master,fail?"), servers - 1: Six.line(servers - 1)]
        #expect(try read(Six.listing(lines), pods: []).verdict(losing: "w1") == .fails(.downAlready))
    }

    @Test func reportsMatchPodsWhateverTheAddresses() throws {
        let reports = (0..<6).map { server in
            var report = Six.report(server)
            report.pod = "redis-\(5 - server)"
            return report.text
        }
        let model = try SmallManifests.model(container: Six.command, objects: Six.pods { "podIP: 10.9.9.\($0)" })
        let loaded = try Six.read(["nodes.txt": Six.listing(), "servers.yaml": reports.joined()], in: model)
        #expect(loaded.model.evidence.roles.source == .observed && loaded.model.name(ofProcess: 0) == "redis-5")
    }

    @Test(arguments: [
        "podIP: 'fd00::aN'", "podIP: 'FD00:0:0:0:0:0:0:00AN'",
        "podIP: 10.9.9.N, podIPs: [{ip: 10.9.9.N}, {ip: 'fd00::aN'}]",
    ])
    func podsWithIPv6(_ status: String) throws {
        let pods = Six.pods { status.replacing("N", with: "\(5 - $0)") }
        let loaded = try read(Six.listing { "fd00::a\($0):6379@16379" }, pods: pods)
        #expect(loaded.model.evidence.roles.source == .observed && loaded.model.name(ofProcess: 0) == "redis-5")
    }

    @Test(arguments: [("10.9.9.0", "connected"), ("192.0.2.1", "connected"), ("10.9.9.0", "disconnected")])
    func staleAddresses(_ own: String, _ link: String) throws {
        let peers = (1..<6).map {
            Six.line($0, $0 < 3 ? "master,fail?" : "slave,fail?").replacing("connected", with: link)
        }
        let listing = ([Six.line(0, "myself,master", at: "\(own):6379@16379")] + peers).joined(separator: "\n")
        let loaded = try read(listing, pods: Six.pods { "podIP: 10.9.9.\($0)" })
        #expect(loaded.finding("stale-addresses")?.advice.contains("CLUSTER MEET 10.9.9.0 6379") == true)
        #expect(loaded.state.isDownAlready && loaded.finding("failed-master") == nil)
        #expect(loaded.model.evidence.hasStaleAddresses && !loaded.findings.contains { $0.object.hasPrefix("node/") })
    }

    // MARK: Servers that are not working replicas

    @Test func replicaOfReplica() throws {
        let loaded = try read(Six.listing([3: Six.line(3, at: "192.0.2.1:6380"), 6: Six.line(6, master: 3)]))
        #expect(loaded.model.impairedReplicas == [6: .chained] && loaded.verdict(losingServer: 0) == .fails(.shardLost))
        #expect(loaded.finding("replica-cannot-take-over")?.advice.contains("CLUSTER REPLICATE") == true)
    }

    @Test(arguments: ["slave,fail", "master,fail"])
    func failedServerStays(_ flags: String) throws {
        let loaded = try Six.read(["nodes.txt": Six.listing([4: Six.line(4, flags)]), "redis.conf": "appendonly no\n"])
        let down = try #require(loaded.model.servers.down.first)
        #expect(loaded.model.name(ofProcess: down) == "192.0.2.5:6379" && loaded.model.shape.master(of: down) == 1)
        #expect(loaded.finding("failed-replica")?.severity == .problem && loaded.warns("192.0.2.5:6379"))
        #expect(loaded.verdict(losingServer: 1) == .fails(.shardLost) && loaded.verdict(losingServer: 0).isSurvival)
    }

    @Test(arguments: [("slave,fail", "192.0.2.4:6379@16379"), ("slave,noaddr,fail", ":0@0")])
    func ghostIsLeftOut(_ flags: String, _ address: String) throws {
        #expect(try read(Six.listing([6: Six.line(6, flags, at: address)])).model.shape.nodes == 6)
    }

    @Test func idleMastersAreMissingReplicas() throws {
        let idle = try read(Six.listing([4: Six.line(4, "master"), 5: Six.line(5, "master")]))
        #expect(idle.model.shape.pairing == [0, 1, 2])
        #expect(idle.model.impairedReplicas == [4: .emptyMaster, 5: .emptyMaster])
        let newShard = try read(Six.listing([6: Six.line(6, "master"), 7: Six.line(7, master: 6)]))
        #expect(newShard.model.shape.masters == 4 && newShard.model.impairedReplicas.isEmpty)
    }

    @Test(arguments: ["a-N.b.c.use1.cache.amazonaws.com:6379@1122", "192.0.2.N:6379@16379,a.redis.cache.windows.net"])
    func managedService(_ pattern: String) throws {
        let loaded = try read(Six.listing { pattern.replacing("N", with: "\($0 + 1)") })
        #expect(loaded.configurationOrigins == [.unknown] && loaded.warns("with its own logic"))
    }

    // MARK: Slots

    @Test func realSlotNumbers() throws {
        let lines = [0: Six.line(0, slots: "0-9 20-5460 16383"), 2: Six.line(2, slots: "10-19 10923-16382")]
        let model = try read(Six.listing(lines)).model
        let named = model.initialState.layout(model.shape).parts.map(model.initialState.slotText)
        #expect(named == ["0-9,20-5460,16383", "10-19,10923-16382", "5461-10922"])
    }

    @Test func slotsWithoutMaster() throws {
        let listing = Six.listing([0: Six.line(0, slots: "10-5400")])
        let loaded = try read(listing)
        #expect(loaded.model.initialState.unownedSlots == 70 && loaded.finding("unowned-slots") != nil)
        #expect(
            loaded.model.initialState.slots?[0] == 0...5460
                && loaded.model.initialState.slotText(of: 0...5460) == "10-5400")
        #expect(!loaded.model.conf.requireFullCoverage && loaded.verdict(losingServer: 0).needs == [.configuration])
        let partial = try Six.read(["nodes.txt": listing, "redis.conf": "cluster-require-full-coverage no\n"])
        #expect(partial.verdict(losingServer: 0).isSurvival)
        #expect(try read(listing, set: ["cluster-require-full-coverage=yes"]).state.isDownAlready)
    }

    // MARK: The worker to lose

    @Test(arguments: [(1, false), (12, true)])
    func defaultWorkerHoldsAMaster(_ spare: Int, _ isDrawn: Bool) throws {
        let model = try SmallManifests.model(container: Six.command, nodes: Array(repeating: "", count: 1 + spare))
        let scenario = try model.read().scenario(named: "lose-worker", overrides: ["scenario.force=1min"])
        let targets = scenario.timeline.flatMap(\.action.targets)
        #expect(targets[0].workers.isEmpty == isDrawn)
        if case .sameAs = targets[1] { #expect(isDrawn) } else { #expect(!isDrawn) }
    }
}

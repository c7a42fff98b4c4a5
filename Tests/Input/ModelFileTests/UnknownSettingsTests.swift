import Survival
import SystemModel
import Testing

@testable import ModelFile

/// What CLUSTER NODES proves without the servers' settings, and what each server's INFO adds to it.
struct UnknownSettingsTests {
    private typealias Six = SixServers

    private static let conf: [String: String] = ["redis.conf": "cluster-enabled yes\n"]

    /// The documented dump: each server's CLUSTER NODES, followed by its INFO.
    private func dump(_ listing: [Int: String] = [:], info: (Int) -> String) -> String {
        let servers: [Int] = Set(Array(0..<6) + listing.keys).sorted()
        return servers.map { server in
            let own: String = (listing[server] ?? Six.line(server)).replacing(/\s(master|slave)\s/) {
                " myself,\($0.1) "
            }
            return Six.listing(listing.merging([server: own]) { $1 }) + "# Replication\r\n" + info(server)
        }.joined()
    }

    private func healthyInfo(_ server: Int) -> String {
        server < 3
            ? "role:master\r\nconnected_slaves:1\r\nslave0:ip=192.0.2.\(server + 4),port=6379,state=online\r\n"
            : "role:slave\r\nmaster_host:192.0.2.\(server % 3 + 1)\r\nmaster_port:6379\r\nmaster_link_status:up\r\n"
    }

    @Test(arguments: [[], ["cluster-node-timeout=5000"]])
    func listingAloneSurvivesNothing(_ settings: [String]) throws {
        let loaded = try Six.read(["nodes.txt": Six.listing()], set: settings)
        #expect(loaded.verdict(losingServer: 0) == .undecided(needs: [.settings]))
        #expect(loaded.state.verdict(of: .crash).needs == [.settings])
        let decisive = loaded.state.decisiveSetting(for: .loseWorker)
        #expect(decisive?.directive == "min-replicas-to-write" && decisive?.value == "1")
    }

    @Test func configurationDecides() throws {
        let files: [String: String] = ["nodes.txt": Six.listing()]
        #expect(try Six.read(files.merging(Self.conf) { $1 }).verdict(losingServer: 0).isSurvival)
        let strict = try Six.read(files.merging(["redis.conf": "min-replicas-to-write 1\n"]) { $1 })
        #expect(strict.verdict(losingServer: 0) == .fails(.writesRefused))
    }

    @Test func fatalPlacementStillFails() throws {
        let listing: String = Six.listing { "192.0.2.\($0 % 3 + 1):700\($0)" }
        #expect(try Six.read(["nodes.txt": listing]).verdict(losingServer: 0) == .fails(.shardLost))
    }

    @Test func dumpShowsThatReplicasAreInSync() throws {
        let loaded = try Six.read(Self.conf.merging(["nodes.txt": dump(info: healthyInfo)]) { $1 })
        #expect(loaded.verdict(losingServer: 0).isSurvival)
        #expect(!loaded.state.assumptions.contains(.replicaSync))
        #expect(!loaded.state.assumptions.contains(.slotMigrations))
    }

    /// The INFO of two replicas of one master differs only in their health.
    @Test(arguments: [3, 6])
    func dumpShowsWhichReplicaNeverSynced(_ broken: Int) throws {
        let text: String = dump([6: Six.line(6)]) { server in
            guard server != 0 else { return "role:master\r\n" }
            let down = "master_link_status:down\r\nmaster_link_down_since_seconds:-1"
            return healthyInfo(server).replacing(
                "master_link_status:up", with: server == broken ? down : "master_link_status:up")
        }
        let loaded = try Six.read(Self.conf.merging(["nodes.txt": text]) { $1 })
        let impaired = loaded.model.impairedReplicas.map { (loaded.model.name(ofProcess: $0.key), $0.value) }
        #expect(impaired.count == 1 && impaired.first?.0 == "192.0.2.\(broken + 1):6379")
        #expect(impaired.first?.1 == .neverSynced)
        #expect(loaded.verdict(losingServer: 0).isSurvival)
    }

    @Test func infoShowsMinReplicasThatTheFilesLack() throws {
        let text: String = dump { healthyInfo($0) + "min_slaves_good_slaves:1\r\n" }
        let files: [String: String] = Self.conf.merging(["nodes.txt": text]) { $1 }
        #expect(try Six.read(files).verdict(losingServer: 0) == .fails(.writesRefused))
        #expect(try Six.read(files, set: ["min-replicas-to-write=0"]).verdict(losingServer: 0).isSurvival)
    }
}

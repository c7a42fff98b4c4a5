import ModelFile
import RedisClient
import RedisCluster
import RedisText
import SystemModel
import Testing

@testable import LiveModel

@Suite("redis.conf from live servers")
struct MajorityConfigurationTests {
    static func server(_ configuration: [String: String], info: String = "") -> ServerReading {
        ServerReading(
            address: ServerAddress(host: "10.0.0.7", port: 6379), before: InfoReply(info), after: InfoReply(info),
            seconds: 5, configuration: configuration, keys: [])
    }

    @Test("Each line is valid for the servers' version")
    func lines() {
        let configuration = MajorityConfiguration(
            [
                Self.server([
                    "cluster-node-timeout": "5000", "save": "3600 1 300 100", "appendonly": "yes",
                    "client-output-buffer-limit": "normal 0 0 0 slave 268435456 67108864 60",
                    "hash-max-ziplist-entries": "512",
                ])
            ], engine: .redis62)
        #expect(
            configuration.lines.sorted() == [
                "appendonly yes", "client-output-buffer-limit normal 0 0 0",
                "client-output-buffer-limit slave 268435456 67108864 60", "cluster-node-timeout 5000",
                "hash-max-ziplist-entries 512", "save 300 100", "save 3600 1",
            ])
        #expect(MajorityConfiguration([Self.server(["save": ""])], engine: .redis70).lines == [#"save """#])
    }

    @Test("Neither secrets nor per-server settings are queried")
    func names() {
        let names = ServerReport.directiveNames
        #expect(names.contains("cluster-node-timeout") && names.contains("maxmemory"))
        #expect(!names.contains { $0.contains("auth") || $0.contains("pass") || $0 == "port" || $0 == "dir" })
    }

    @Test("The most common value is written, and one that can't be simulated is reported")
    func remarks() {
        let servers = ["15000", "5000", "5000"].map { Self.server(["cluster-node-timeout": $0]) }
        let configuration = MajorityConfiguration(servers, engine: .redis70)
        #expect(configuration.lines == ["cluster-node-timeout 5000"])
        #expect(configuration.differences(in: servers[0].configuration) == ["cluster-node-timeout": "15000"])
        #expect(configuration.differences(in: servers[1].configuration).isEmpty)
        let absurd = MajorityConfiguration([Self.server(["cluster-node-timeout": "999999999999"])], engine: .redis70)
        #expect(absurd.lines.isEmpty && absurd.remarks.first?.contains("is omitted") == true)
    }

    @Test("If CONFIG GET is denied, INFO supplies some of the settings")
    func refused() {
        let info = "aof_enabled:1\r\nconfigured_hz:10\r\nmaxmemory:1048576\r\nmaxmemory_policy:noeviction\r\n"
        let configuration = MajorityConfiguration([Self.server([:], info: info)], engine: .redis70)
        #expect(
            configuration.lines.sorted() == [
                "appendonly yes", "hz 10", "maxmemory 1048576", "maxmemory-policy noeviction",
            ])
        #expect(configuration.remarks.contains { $0.contains("CONFIG GET is refused: cluster-node-timeout") })
    }
}

import Capacity
import Dataset
import ModelFile
import ModelSources
import ScratchModels
import SystemModel
import Testing

/// Three masters without replicas on hosts of 4 GiB, with `maxmemory 500mb`, and their pasted replies.
struct TroubledCluster {
    let files: ScratchModel

    init(_ replies: String) throws {
        files = try ScratchModel(at: nil)
        let slots = ["0-5460", "5461-10922", "10923-16383"]
        let nodes = (0..<3).map { index in
            let flags = index == 0 ? "myself,master" : "master"
            return "\(String(repeating: "\(index + 1)", count: 40)) \(Self.address(index))@16379 \(flags) - 0 0 "
                + "\(index + 1) connected \(slots[index])\n"
        }
        let hosts = (0..<3).map { "    - {name: 198.51.100.\($0 + 1), processes: [\($0)], memory: 4GiB, cores: 4}\n" }
        try files.write(nodes.joined(), to: "nodes.txt")
        try files.write(
            "cluster-enabled yes\ncluster-node-timeout 3000\nmaxmemory 500mb\nsave \"\"\n", to: "redis.conf")
        try files.write(
            "apiVersion: rehearse/v1\nkind: Environment\nmetadata: {name: troubled}\nspec:\n  hosts:\n"
                + hosts.joined(),
            to: "environment.yaml")
        try files.write(replies, to: "replies.txt")
    }

    /// One or more readings of all masters, 10 s apart. Each lists the fields in which the second master differs from
    /// a healthy one.
    init(readings: [String: String]..., masters: Int = 3) throws {
        let replies = readings.enumerated().flatMap { reading, fields in
            (0..<masters).map { Self.info(of: $0, after: 10 * reading, $0 == 1 ? fields : [:]) }
        }
        try self.init(replies.joined())
    }

    static func address(_ index: Int) -> String { "198.51.100.\(index + 1):6379" }

    /// A master with 200,000 keys in 40 MB, which gets 100 GETs a second. A field with an empty value is left out.
    private static func info(of index: Int, after seconds: Int, _ changes: [String: String]) -> String {
        let uptime = 10_000 + seconds
        let healthy = [
            "redis_version": "7.2.4", "run_id": "run\(index)", "role": "master", "uptime_in_seconds": "\(uptime)",
            "connected_clients": "20", "cluster_connections": "4", "maxclients": "10000", "rejected_connections": "0",
            "used_memory": "42000000", "used_memory_rss": "52000000", "used_memory_startup": "1500000",
            "mem_clients_normal": "500000", "evicted_keys": "0", "instantaneous_ops_per_sec": "100",
            "total_commands_processed": "\(100 * uptime)", "cmdstat_get": "calls=\(100 * uptime),usec=\(100 * uptime)",
            "used_cpu_user": "\(Double(uptime) / 200)", "used_cpu_sys": "0", "db0": "keys=200000,expires=0,avg_ttl=0",
        ]
        let fields = healthy.merging(changes) { _, changed in changed }.filter { !$0.value.isEmpty }
        return "# INFO of \(address(index))\n" + fields.sorted { $0.key < $1.key }.map { "\($0):\($1)\n" }.joined()
    }

    func loaded(_ settings: [String] = []) throws -> LoadedModel {
        var input = ModelInput([files.path], overrides: settings)
        input.isForSizing = true
        return try ModelReader.read(input).withDataset
    }

    func capacity(_ settings: String...) throws -> CapacityModel {
        try #require(CapacityModel(try loaded(settings).model))
    }

    /// The hard limit that is exceeded most; nil if the workload fits.
    func violation(_ settings: String...) throws -> LimitUse? {
        let model = try #require(CapacityModel(try loaded(settings).model))
        return model.limits(model.demand).worstViolation
    }
}

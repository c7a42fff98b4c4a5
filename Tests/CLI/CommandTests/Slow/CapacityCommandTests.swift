import Foundation
import Testing

@testable import CapacityAnswers
@testable import CommandTests
@testable import Documents

@Suite("rehearse capacity")
struct CapacityCommandTests {
    static let command = ["capacity", "models/two-nodes-six-pods", "--replications", "2"]

    @Test("An event that loses keys in only a few runs does not count as survived")
    func rareLossOfKeys() throws {
        let json = try Tool.run(["capacity", "models/session-cache", "-o", "json"]).object()
        #expect((json["failingEvents"] as? [String])?.contains("drain") == true)
    }

    @Test("The output begins with the verdict, and the JSON agrees and is reproducible")
    func reference() throws {
        let page = try Tool.run(Self.command)
        #expect(page.status == 0, "\(page.errors)")
        #expect(page.output.hasPrefix("redis-app FITS today"))

        let result = try Tool.run(Self.command + ["-o", "json"])
        let json = try result.object()
        #expect(json["format"] as? String == "rehearse.capacity/v1")
        #expect(json["fits"] as? Bool == true)
        let servers = try #require(json["servers"] as? [[String: Any]])
        #expect(servers.count == 6)
        for server in servers {
            let memory = try #require(server["memory"] as? [String: Any])
            for state in try #require(memory["states"] as? [[String: Any]]) {
                let parts = try #require(state["parts"] as? [[String: Any]]).compactMap { $0["bytes"] as? Double }
                let resident = try #require(state["resident"] as? Double)
                #expect((parts.reduce(0, +) - resident).magnitude < Double(parts.count))
            }
        }
        let assumptions = try #require(json["assumptions"] as? [[String: String]]).map { $0["kind"] == "guess" }
        #expect(assumptions.contains(true) && assumptions.contains(false))
        #expect(assumptions == assumptions.sorted { $0 && !$1 })
        #expect(try Tool.run(Self.command + ["-o", "json"]).output == result.output)
    }

    @Test("Markdown has the verdict and the schedule")
    func markdown() throws {
        let page = try Tool.run(Self.command + ["-o", "markdown"])
        #expect(page.status == 0)
        #expect(page.output.contains("redis-app FITS today"))
        #expect(page.output.contains("\n| when | change | today |"))
    }

    @Test("Without Kubernetes the output mentions neither pods nor workers", arguments: ["table", "wide"])
    func processes(format: String) throws {
        let demand = "models/two-nodes-six-pods/demand.yaml"
        let page = try Tool.run(
            "capacity", "models/two-hosts", "--demand", demand, "--replications", "2", "-o", format)
        #expect(page.status == 3 && (format == "table" || page.output.contains("servers (masters)")))
        // An event has the same ID on hosts.
        let words = page.output.replacing("lose-worker", with: "").replacing(demand, with: "").lowercased().split {
            !$0.isLetter
        }
        #expect(!words.contains { ["pod", "pods", "worker", "workers"].contains($0) })
    }

    @Test("Without Node objects and requests, the workers' resources are unknown")
    func unknownWorkers() throws {
        let manifest = """
            kind: StatefulSet
            metadata: {name: shop}
            spec:
              replicas: 6
              serviceName: shop
              template:
                metadata: {labels: {app: shop}}
                spec:
                  containers:
                  - {name: redis, image: "redis:7.0.15", command: [redis-server, --cluster-enabled yes]}
            """
        let file = FileManager.default.temporaryDirectory.appending(path: "rehearse-\(UUID().uuidString).yaml")
        defer { try? FileManager.default.removeItem(at: file) }
        try Data(manifest.utf8).write(to: file)
        let page = try Tool.run("capacity", file.path, "--set", "demand.keys=1000", "--replications", "2")
        #expect(page.status == 3 && page.output.contains("UNKNOWN whether it fits"), "\(page.output)")
        #expect(!page.output.contains("CPU of worker"))
    }

    @Test("A workload that does not fit has its own exit status")
    func tooSmall() throws {
        let page = try Tool.run(Self.command + ["--set", "maxmemory=3mb", "--set", "demand.keys=1M"])
        #expect(page.status == 2)
        #expect(page.output.contains("DOES NOT FIT: the maxmemory of redis-app-"))
        #expect(!page.errors.contains("changes nothing"))
    }

    @Test("The headline and --fail-on full cover the requested period")
    func horizon() throws {
        let command = Self.command + ["--set", "maxmemory=48mb", "--fail-on", "full", "--in"]
        let soon = try Tool.run(command + ["1month"])
        #expect(soon.status == 0 && soon.output.contains("FITS for 1 month"), "\(soon.output)")
        let later = try Tool.run(command + ["12months"])
        #expect(later.status == 2 && later.output.contains("DOES NOT FIT for 12 months: the maxmemory"))
        #expect(try Tool.run(command + ["12months", "-o", "junit"]).output.contains("<failure"))
        #expect(try Tool.run(Self.command + ["--set", "maxmemory=48mb", "--in", "12months"]).status == 0)
    }

    @Test("No event counts as survived if the workload does not fit into the memory limit")
    func overviewOfFullCluster() throws {
        let scratch = try Scratch()
        let limited = "image: redis:7.2\n          resources: {limits: {memory: 192Mi}}"
        try scratch.write("dump.yaml", ClusterDump().text.replacing("image: redis:7.2", with: limited))
        try scratch.write("nodes.txt", ClusterDump.roles())
        let gate =
            "\"$REHEARSE\" dump.yaml nodes.txt --no-advice --fail-on kill-master "
            + "--set appendonly=yes --set demand.keys="
        let small = try Tool.shell(gate + "20k", in: scratch.url)
        #expect(small.status == 0, "\(small)")
        let full = try Tool.shell(gate + "20M", in: scratch.url)
        #expect(full.status == 2 && full.output.contains("OOM-killed"), "\(full)")
    }

    @Test("The output and the patch have the same sizes, which last for the whole period")
    func patch() throws {
        let scratch = try Scratch()
        let folder = scratch.url.appending(path: "fix").path
        let workload = ["--set", "demand.keys=20M", "--set", "demand.writes=60k", "--set", "demand.reads=0"]
        let screen = try Tool.run(Self.command + workload + ["--patch", folder, "-o", "wide"])
        let patched = try Tool.run(Self.command + [folder, "-o", "json"] + workload).object()
        let sizes = try #require(patched["sizes"] as? [[String: Any]])
        let plan = try String(contentsOfFile: folder + "/rehearse.plan", encoding: .utf8)
        for resource in ["memory.request", "repl-backlog-size", "replica-buffer", "cpu.request", "volume"] {
            let size = try #require(sizes.first { $0["resource"] as? String == resource })
            let name = try #require(size["name"] as? String)
            let row = try #require(screen.output.split(separator: "\n").first { $0.hasPrefix("  \(name)  ") })
            let cells = row.dropFirst(name.count + 2).split(separator: " ")
            #expect(cells[2] == "raise", "\(row)")
            guard resource != "volume" else {
                let manifest: String = try String(contentsOfFile: folder + "/kubernetes/redis.yaml", encoding: .utf8)
                #expect(manifest.contains("storage: \"\(cells[1])\"") && plan.contains("\"replace\""))
                continue
            }
            let today = try #require(size["today"] as? Double)
            #expect(KubernetesUnits.text(today, resource == "cpu.request" ? .cores : .bytes) == cells[1], "\(row)")
            #expect(size["needed"] as? Double == today)
        }
    }

    @Test("A missing or invalid workload is reported with advice")
    func wrong() throws {
        let missing = try Tool.run("capacity", "models/six-processes")
        #expect(missing.status == 3 && missing.output.contains("--set data="), "\(missing)")
        let unknown = try Tool.run(Self.command + ["--set", "demand.kees=4"])
        #expect(unknown.status == 1)
        #expect(unknown.errors.contains("did you mean \"keys\"?"))
        #expect(try Tool.run(Self.command + ["--replications", "1"]).status == 64)
        #expect(try Tool.run(Self.command + ["-o", "csv"]).status == 64)
        let nobody = try Tool.run(Self.command + ["--from", "127.254.253.252:1"])
        #expect(nobody.status == 69)
        #expect(nobody.errors.contains("no server answers"))
    }

    @Test("Keys without a source are not called assumed, and a misplaced growth gets a hint")
    func writtenWorkload() throws {
        let scratch = try Scratch()
        func size(_ spec: String) throws -> Tool.Result {
            let head = "apiVersion: rehearse/v1\nkind: Demand\nmetadata: {name: x}\n"
            return try Tool.run(Self.command + ["--demand", scratch.write("demand.yaml", head + "spec: {\(spec)}\n")])
        }
        func assumesKeys(_ spec: String) throws -> Bool {
            try size(spec).output.replacing(/\s+/, with: " ").contains("Assumed 20,000 keys")
        }
        #expect(try !assumesKeys("keys: 20000") && assumesKeys("keys: {value: 20000, source: guess}"))
        let misplaced = try size("keys: 20000, growth: 5%/month")
        #expect(misplaced.status != 0 && misplaced.errors.contains("--set demand.growth=5%/month"), "\(misplaced)")
    }

    @Test("A resync that the operator restarts forever does not fit")
    func endlessResync() throws {
        let scratch = try Scratch()
        let resource: String = """
            apiVersion: redis.redis.opstreelabs.in/v1beta2
            kind: RedisCluster
            metadata: {name: cache, namespace: shop}
            spec:
              clusterSize: 3
              persistenceEnabled: true
              kubernetesConfig:
                image: quay.io/opstree/redis:v7.2.7
                resources: {requests: {cpu: "1", memory: 8Gi}, limits: {memory: 8Gi}}
              storage:
                volumeClaimTemplate: {spec: {resources: {requests: {storage: 50Gi}}}}
                nodeConfVolume: true
                nodeConfVolumeClaimTemplate: {spec: {resources: {requests: {storage: 16Mi}}}}
            """
        try scratch.write("cache.yaml", resource)
        let run = try Tool.run(["capacity", scratch.url.path, "--set", "demand.keys=40M", "--runs", "2"])
        let text: String = run.output.replacing(/\s+/, with: " ")
        #expect(run.status == 2 && text.contains("DOES NOT FIT: a replica can't finish a full resync"), "\(run)")
        #expect(text.contains("--set shards=") && !text.contains("Nothing to buy"), "\(run)")
    }

    @Test("A wrong growth is reported once, although it applies to several amounts")
    func wrongGrowth() throws {
        let result = try Tool.run(["capacity", Tool.twoNodes, "--set", "demand.growth=abc"])
        #expect(result.status != 0 && result.errors.ranges(of: "write 5%/month").count == 1, "\(result.errors)")
    }

    @Test("The fit is unknown until environment.yaml states the hosts' resources")
    func hosts() throws {
        let scratch = try Scratch()
        let demand = Tool.package.appending(path: "\(Tool.twoNodes)/demand.yaml")
        try scratch.write("demand.yaml", try String(contentsOf: demand, encoding: .utf8))
        func size(_ host: String) throws -> Tool.Result {
            let head = "apiVersion: rehearse/v1\nkind: Environment\nmetadata: {name: x}\n"
            try scratch.write("environment.yaml", head + "spec: {hosts: [{name: a\(host)}]}\n")
            return try Tool.run("capacity", scratch.url.path, "--replications", "2", "-o", "wide")
        }
        let silent = try size("")
        #expect(silent.status == 3, "\(silent.errors)")
        #expect(
            silent.output.contains("UNKNOWN whether it fits: the files don't say how much memory, cores and disk"))
        let ample = try size(", memory: 64GiB, cores: 16, disk: 1TB")
        #expect(ample.status == 0)
        #expect(ample.output.contains("memory per server") && !ample.output.contains("memory request"))
        #expect(!ample.output.contains("the the"))
        #expect(try size(", memory: 1MB, cores: 16, disk: 1TB").status == 2)
        #expect(try size(", memory: much, cores: 16, disk: 1TB").errors.contains("a size such as 64GiB is needed"))
    }
}

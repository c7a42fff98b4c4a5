import Foundation
import Testing

@testable import CommandTests

@Suite("Gates pass only on evidence")
struct GateTests {
    private static let quickly = ["--no-advice", "--quiet", "-o", "json", "--set", "cluster-node-timeout=1000"]

    private static func ask(_ files: [String], _ options: String...) throws -> (status: Int32, answer: [String: Any]) {
        let scratch = try Scratch()
        let paths = try files.enumerated().map { try scratch.write("input-\($0.offset).yaml", $0.element) }
        let result = try Tool.run(paths + options + quickly)
        return (result.status, try result.object())
    }

    private static func condition(_ answer: [String: Any]) throws -> [String: Any] {
        try #require(((answer["gate"] as? [String: Any])?["conditions"] as? [[String: Any]])?.first)
    }

    private static func needs(_ answer: [String: Any]) throws -> [String] {
        (try condition(answer)["needs"] as? [[String: Any]] ?? []).compactMap { $0["id"] as? String }
    }

    private static func cluster(_ answer: [String: Any]) throws -> [String: Any] {
        try #require((answer["clusters"] as? [[String: Any]])?.first)
    }

    private static let safe = [ClusterDump(workers: 6).text, ClusterDump.roles()]

    @Test("A safe cluster passes with its assumptions listed, and --strict does not accept them")
    func assumptions() throws {
        let (status, answer) = try Self.ask(Self.safe, "--fail-on", "lose-worker:20s", "--replications", "1")
        #expect(try status == 0 && Self.condition(answer)["runs"] as? Int == 300)
        let assumed = try #require(Self.cluster(answer)["assumed"] as? [[String: Any]]).map { $0["id"] as? String }
        #expect(assumed.contains("replicaSync") && assumed.contains("dataset"))
        #expect(["inputs", "assumptions", "notModelled", "validation"].allSatisfy { answer[$0] != nil })
        let strict = try Self.ask(Self.safe, "--fail-on", "lose-worker:20s", "--strict")
        #expect(try strict.status == 3 && Self.needs(strict.answer).contains("replicaSync"))
    }

    @Test func lostKeysFail() throws {
        let dump = ClusterDump(directives: ["appendonly no", "save \"\"", "cluster-replica-no-failover yes"])
        let (status, answer) = try Self.ask([dump.text, ClusterDump.roles()], "--fail-on", "kill-master:1h")
        #expect(try status == 2 && Self.condition(answer)["harm"] as? String == "keysLost")
    }

    @Test("Manifests alone don't pass, because six pods may be six masters")
    func manifestsAlone() throws {
        let (status, answer) = try Self.ask(
            [ClusterDump(workers: 6, hasPods: false).text], "--fail-on", "lose-worker:1h")
        #expect(try status == 3 && Self.needs(answer) == ["roles", "replicaCount", "placement"])
    }

    @Test("Manifests alone pass if every placement and all roles are safe")
    func safeManifests() throws {
        let term = "{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: redis}}}"
        let rule = "      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [\(term)]}}\n"
        let text = ClusterDump(workers: 6, hasPods: false).text.replacing(
            "      containers:\n", with: rule + "      containers:\n")
        #expect(
            try Self.ask([text], "--fail-on", "lose-worker:1h", "--set", "cluster.replicas-per-master=1").status == 0)
    }

    @Test("Workers without zone labels may all be in one zone")
    func unknownZones() throws {
        let (status, answer) = try Self.ask(Self.safe, "--fail-on", "lose-zone:1h")
        #expect(try status == 3 && Self.needs(answer) == ["zones"])
    }

    @Test("Volumes of an unknown class may be on NFS")
    func unknownStorage() throws {
        let (status, answer) = try Self.ask(Self.safe, "--fail-on", "nfs-stall")
        #expect(try status == 3 && Self.needs(answer) == ["storage"])
    }

    @Test("CLUSTER NODES that matches no pod still says that no master has a replica")
    func sixMasters() throws {
        let masters = (0..<6).map { number in
            "\(String(repeating: "\(number + 1)", count: 40)) 10.9.0.\(number + 1):6379@16379 master - "
                + "0 1 \(number + 1) connected \(16384 * number / 6)-\(16384 * (number + 1) / 6 - 1)\n"
        }
        let files = [ClusterDump(workers: 6, hasPods: false).text, masters.joined()]
        let (status, answer) = try Self.ask(files, "--fail-on", "lose-worker:1h")
        #expect(try status == 2 && Self.condition(answer)["harm"] as? String == "shardLost")
    }

    @Test("place and check agree that the loss of half of the masters is fatal")
    func halfOfTheMasters() throws {
        let scratch = try Scratch()
        let path = try scratch.write("dump.yaml", ClusterDump(workers: 2, hasPods: false).text)
        let size = ["--set", "cluster.masters=4", "--set", "cluster.replicas-per-master=1"]
        let place = try Tool.run(["place", path, "-o", "json"] + size).object()
        #expect(place[number: "probabilities.majorityOnOneNode.value"] == 1)
        #expect(try Tool.run(["check", path, "--verbose"] + size).output.contains("always holds at least 2 of the 4"))
    }

    @Test("Without a quorum all writes stop, even if full coverage is not required")
    func scopeOfDowntime() throws {
        let dump = ClusterDump(directives: ["cluster-require-full-coverage no"])
        let roles = ClusterDump.roles([(0, 4), (3, 5), (2, 1)])
        let (_, answer) = try Self.ask([dump.text, roles], "--fail-on", "lose-worker")
        #expect((try Self.cluster(answer)["headline"] as? String)?.contains("worker-1 dies, all writes stop") == true)
    }

    @Test("A cloud replaces the pods of a lost worker, and a worker without a master causes no downtime")
    func cloudWorkers() throws {
        let dump = ClusterDump(workers: 6).text.replacing(
            "kind: Node\n", with: "kind: Node\nspec: {providerID: \"aws:///z/i-1\"}\n")
        let (_, answer) = try Self.ask([dump, ClusterDump.roles()], "--fail-on", "lose-zone", "--replications", "4")
        let events = try #require(Self.cluster(answer)["events"] as? [[String: Any]])
        #expect(events.map { $0[number: "downtime.p50"] == 0 } == [false, true])
        #expect(
            events.allSatisfy { $0[number: "withoutReplica.value"] == 0 && $0[number: "restoredAfter"] ?? 0 > 60_000 })
    }

    @Test("A policy file may be written as YAML")
    func policyFile() throws {
        let scratch = try Scratch()
        let policy = try scratch.write("policy.yaml", "\u{FEFF}---\r\n- \"lose-zone\": 15s  # zones\r\n...\r\n")
        let (status, answer) = try Self.ask(Self.safe, "--policy", policy)
        #expect(try status == 3 && Self.condition(answer)["allowed"] as? String == "15 s")
    }
}

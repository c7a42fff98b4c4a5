import Foundation
import ScratchModels
import Testing

/// `what-if` shows the steps of a repair, and can rehearse them.
@Suite struct WhatIfRepairTests {
    private func answer(_ event: String) throws -> [String: Any] {
        let words: [String] = event.split(separator: " ").map(String.init)
        let result = try Tool.run(["what-if", "models/two-nodes-six-pods"] + words + ["--runs", "2", "-o", "json"])
        let answer = try? JSONSerialization.jsonObject(with: Data(result.output.utf8)) as? [String: Any]
        return try #require((answer?["clusters"] as? [[String: Any]])?.first, "\(result.errors)")
    }

    @Test func aChangedClusterGetsTheCommandsAndTheirRisks() throws {
        let result = try Tool.run("what-if", "models/two-nodes-six-pods", "timeout=4s", "lose-worker", "--runs", "2")
        #expect(result.prose.contains("is really off") && result.prose.contains("kubectl delete pod"), "\(result)")
    }

    @Test func forceDeleteActsOnThePodsOfTheDeadWorker() throws {
        let repairs = try answer("lose-worker node=node1")["repairs"] as? [[String: Any]]
        #expect((repairs?.first?["steps"] as? [[String: Any]])?.map { $0["action"] as? String } == ["forceDelete"])
        let rehearsed = try answer("lose-worker node=node1 then force-delete after=1min")
        #expect(rehearsed["repairs"] == nil && "\(rehearsed["headline"] ?? "")".contains("stops writes for"))
    }
}

/// `replay` repairs the state that the logs, the dump and CLUSTER NODES show together.
@Suite struct ReplayRepairTests {
    /// Pod N runs on worker N % 3, but the replica kv-3 of kv-0 is on w1. Pods 3 to 5 follow pods 0 to 2.
    private struct Outage {
        var cordoned: String?
        var dead: String?
        var pending: [Int] = []
        /// They run at a new address, with a new node ID.
        var renamed: [Int] = []
        var failed: [Int] = []
        /// CLUSTER NODES lists no address for these.
        var withoutAddress: [Int] = []

        private let workers: [String] = ["w0", "w1", "w2", "w1", "w2", "w0"]

        static func id(_ number: Int) -> String { String(repeating: "\(number + 1)", count: 40) }

        private var objects: [String] {
            let nodes: [String] = ["w0", "w1", "w2"].map { name in
                """
                kind: Node
                metadata: {name: \(name), labels: {kubernetes.io/hostname: \(name)}}
                spec: {unschedulable: \(name == cordoned)}
                status:
                  allocatable: {cpu: "2", memory: 8Gi, pods: "110"}
                  conditions: [{type: Ready, status: "\(name == dead ? "Unknown" : "True")"}]
                  nodeInfo: {kubeletVersion: v1.31.2}
                """
            }
            // Two pods fill a worker.
            let container: String = """
                containers: [{name: redis, image: "redis:7.2", resources: {requests: {cpu: 900m}},
                    volumeMounts: [{name: data, mountPath: /data}],
                    command: [redis-server, --cluster-enabled, "yes", --appendonly, "yes", --cluster-node-timeout, \
                "3000"]}]
                """
            let pods: [String] = (0..<6).map { number in
                let isPending: Bool = pending.contains(number)
                let status: String = "phase: Running, podIP: 10.1.\(renamed.contains(number) ? 1 : 0).\(number + 1)"
                return """
                    kind: Pod
                    metadata: {name: kv-\(number), labels: {app: kv}}
                    spec: {\(isPending ? "" : "nodeName: \(workers[number]), ")\(container)}
                    status: \
                    {\(isPending ? "phase: Pending" : status + ", conditions: [{type: Ready, status: \"True\"}]")}
                    """
            }
            let set: String = """
                kind: StatefulSet
                metadata: {name: kv}
                spec:
                  replicas: 6
                  serviceName: kv
                  podManagementPolicy: Parallel
                  template: {metadata: {labels: {app: kv}}, spec: {\(container)}}
                  volumeClaimTemplates:
                    - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: \
                1Gi}}}}
                """
            return nodes + pods + [set]
        }

        private var listing: [String] {
            let observer: Int = (0..<6).first { !failed.contains($0) } ?? 0
            return (0..<6).map { number in
                let isLost: Bool = withoutAddress.contains(number)
                let flags: String =
                    (number == observer ? "myself," : "") + (number < 3 ? "master" : "slave")
                    + (failed.contains(number) ? ",fail" : "") + (isLost ? ",noaddr" : "")
                let slots: String = number < 3 ? [" 0-5460", " 5461-10922", " 10923-16383"][number] : ""
                return "\(Self.id(number)) \(isLost ? ":0@0" : "10.1.0.\(number + 1):6379@16379") \(flags) "
                    + "\(number < 3 ? "-" : Self.id(number - 3)) 0 0 \(number % 3 + 1) "
                    + (failed.contains(number) ? "disconnected" : "connected") + slots
            }
        }

        private func log(of number: Int) -> String {
            guard renamed.contains(number) else {
                return "1:\(number < 3 ? "M" : "S") 01 Jan 2027 12:00:10.000 # Cluster state changed: fail\n"
            }
            return """
                1:M 01 Jan 2027 12:00:05.000 * No cluster configuration found, I'm \
                \("abcdef".map { String(repeating: $0, count: 40) }[number])
                1:M 01 Jan 2027 12:00:05.010 * Ready to accept connections tcp

                """
        }

        func steps() throws -> [[String: Any]] {
            let folder = try ScratchModel()
            try folder.write(objects.joined(separator: "\n---\n") + "\n", to: "dump.yaml")
            try folder.write(listing.joined(separator: "\n") + "\n", to: "nodes.txt")
            for number in 0..<6 where renamed.contains(number) || !failed.contains(number) {
                try folder.write(log(of: number), to: "logs/kv-\(number).log")
            }
            let paths: [String] = ["logs", "dump.yaml", "nodes.txt"].map { "\(folder.path)/\($0)" }
            let result = try Tool.run(["replay"] + paths + ["--runs", "100", "-o", "json"])
            let answer = try? JSONSerialization.jsonObject(with: Data(result.output.utf8)) as? [String: Any]
            let repair = (answer?["logs"] as? [String: Any])?["repair"] as? [String: Any]
            return try #require(repair?["steps"] as? [[String: Any]], "\(result.errors)")
        }
    }

    private func actions(_ steps: [[String: Any]]) -> [String] { steps.compactMap { $0["action"] as? String } }
    private func commands(_ step: [String: Any]?) -> String { (step?["commands"] as? [String] ?? []).joined() }

    @Test func theReplicaOfAMasterWithoutItsVolumeTakesOver() throws {
        let steps = try Outage(renamed: [2], failed: [2]).steps()
        #expect(actions(steps) == ["takeover", "join", "forget"])
        #expect(commands(steps.first) == "kubectl exec kv-5 -- redis-cli CLUSTER FAILOVER TAKEOVER")
        #expect(steps.map { $0["canLoseWrites"] as? Bool } == [true, false, false])
        #expect(commands(steps.last).contains("CLUSTER FORGET \(Outage.id(2))"))
    }

    /// The logs are all that there is. The master kv-1 restarts without its files, and kv-4 was its replica.
    @Test(arguments: [false, true]) func aReplicaThatHasCopiedTheEmptyServerHasNoKeys(hasCopied: Bool) throws {
        let folder = try ScratchModel()
        func write(_ server: Int, _ lines: [(role: String, second: Int, text: String)]) throws {
            let text: [String] = lines.map { "1:\($0.role) 01 Jan 2027 12:00:\($0.second).000 * \($0.text)\n" }
            try folder.write(text.joined(), to: "kv-\(server).log")
        }
        let ok: String = "Cluster state changed: ok"
        for master in [0, 2] { try write(master, [("M", 10, ok), ("M", 40, "Cluster state changed: fail")]) }
        try write(
            1,
            [
                ("M", 10, ok), ("M", 30, "No cluster configuration found, I'm \(Outage.id(6))"),
                ("M", 30, "Running mode=cluster, port=7001."), ("M", 30, "Ready to accept connections"),
            ])
        try write(
            4,
            [
                ("S", 10, ok), ("S", 29, "Connection with master lost."),
                ("S", 31, "Connecting to MASTER 10.1.0.2:7001"),
                (
                    "S", 32,
                    hasCopied
                        ? "MASTER <-> REPLICA sync: Finished with success"
                        : "Error condition on socket for SYNC: No route to host"
                ),
            ])
        let answer = try Tool.run(["replay", folder.path, "-o", "json"]).object()
        let repair = (answer["logs"] as? [String: Any])?["repair"] as? [String: Any]
        let steps = try #require(repair?["steps"] as? [[String: Any]])
        #expect(actions(steps).starts(with: ["takeover", "join"]) && steps[0]["losesKeys"] as? Bool == hasCopied)
        #expect(commands(steps[1]).hasPrefix("redis-cli -h ADDRESS-OF-KV-1 -p 7001 CLUSTER MEET"))
    }

    /// Server 3 has replaced server 0, which was moving slot 3300 to server 1. The bus has ports of its own.
    @Test func aHalfOpenSlotIsReopened() throws {
        let folder = try ScratchModel()
        let states: [String] = [
            "master,fail - 0 0 1 disconnected 3300",
            "myself,master - 0 0 2 connected 5461-10922 [3300-<-\(Outage.id(0))]",
            "master - 0 0 3 connected 10923-16383", "master - 0 0 7 connected 0-3299 3301-5460",
            "slave \(Outage.id(1)) 0 0 2 connected", "slave \(Outage.id(2)) 0 0 3 connected",
        ]
        let lines: [String] = states.enumerated().map { "\(Outage.id($0)) 10.1.0.\($0 + 1):7000@17000 \($1)\n" }
        try folder.write(lines.joined(), to: "nodes.txt")
        let log: String = """
            1:M 01 Jan 2027 12:00:00.000 * Node configuration loaded, I'm \(Outage.id(1))
            1:M 01 Jan 2027 12:00:02.000 # Cluster state changed: ok
            1:M 01 Jan 2027 12:10:00.000 * Marking node \(Outage.id(0)) as failing (quorum reached).
            1:M 01 Jan 2027 12:10:00.000 # Cluster state changed: fail

            """
        try folder.write(log, to: "logs/kv-1.log")
        let answer = try Tool.run(["replay", "\(folder.path)/logs", "\(folder.path)/nodes.txt", "-o", "json"]).object()
        let repair = (answer["logs"] as? [String: Any])?["repair"] as? [String: Any]
        let steps = try #require(repair?["steps"] as? [[String: Any]])
        #expect(actions(steps).contains("reopenSlot") && !actions(steps).contains("takeover"))
        #expect(commands(steps.first).contains("redis-cli -h 10.1.0.4 -p 7000 CLUSTER SETSLOT \"$SLOT\" MIGRATING"))
    }

    @Test func meetNamesABusPortThatIsNotTheDefault() throws {
        let folder = try ScratchModel()
        let slots: [String] = ["0-5460", "5461-10922", "10923-16383"]
        let lines: [String] = (0..<6).map { number in
            let state: String =
                number < 3
                ? "master - 0 0 \(number + 1) connected \(slots[number])"
                : "slave \(Outage.id(number - 3)) 0 0 \(number - 2) connected"
            return "\(Outage.id(number)) 10.1.0.\(number + 1):7000@7500 \(number == 0 ? "myself," : "")\(state)\n"
        }
        try folder.write(lines.joined(), to: "nodes.txt")
        let log: String = """
            1:S 01 Jan 2027 12:00:00.000 * Node configuration loaded, I'm \(Outage.id(5))
            1:S 01 Jan 2027 12:00:02.000 # Cluster state changed: ok
            1:M 01 Jan 2027 12:10:00.000 * No cluster configuration found, I'm \(Outage.id(6))
            1:M 01 Jan 2027 12:10:00.010 * Ready to accept connections

            """
        try folder.write(log, to: "logs/kv-5.log")
        let result = try Tool.run("replay", "\(folder.path)/logs", "\(folder.path)/nodes.txt")
        #expect(result.prose.contains(/CLUSTER MEET 10\.1\.0\.\d 7000 7500/), "\(result)")
    }

    @Test func aWorkerIsUncordonedForItsPendingPods() throws {
        let steps = try Outage(cordoned: "w1", pending: [1, 3], failed: [1, 3]).steps()
        #expect(steps.map(commands) == ["kubectl uncordon w1"])
    }

    @Test func podsThatFitNowhereAreNotForceDeleted() throws {
        let steps = try Outage(dead: "w1", failed: [1, 3]).steps()
        #expect(steps.map(commands) == ["kubectl exec kv-4 -- redis-cli CLUSTER FAILOVER TAKEOVER"])
    }

    @Test func slotsThatBelongToNoPodAreAssignedAgain() throws {
        let steps = try Outage(renamed: [1, 4], failed: [1, 4], withoutAddress: [1, 4]).steps()
        #expect(actions(steps).starts(with: ["forget", "addSlots", "join"]))
        #expect(commands(steps.first).contains("CLUSTER FORGET \(Outage.id(1))"))
        #expect(steps.contains { commands($0).contains("5461 10922") && $0["losesKeys"] as? Bool == true })
    }
}

import Foundation
import ScratchModels
import Testing

@testable import CommandTests
@testable import Documents
@testable import WhatIfAnswers

@Suite("what-if weighs WAIT and the node timeout")
struct WhatIfChoiceTests {
    @Test("A sentence gives two downtimes as a range, and any other harm in words")
    func changeOfEvent() {
        func clause(_ after: DiffResult.Figure.Cell) -> String {
            let before = DiffResult.Figure.Cell(text: "4 s", value: 4000)
            return DiffResult.Figure(id: "drain", kind: .event, words: "", before: before, after: after, differs: true)
                .changeClause
        }
        #expect(
            clause(.init(text: "9 s", value: 9000, effect: "stops writes for 9 s")) == "a drain goes from 4 s to 9 s")
        #expect(
            clause(.init(text: "until you act", effect: "stops writes until you act"))
                == "a drain stops writes until you act")
    }

    /// A frozen master takes no writes, but one that is cut off with its clients does.
    @Test(
        "With WAIT no confirmed write is lost, and a row says how long WAIT fails",
        arguments: [(["freeze-master"], 0.0), (["cut-host", "clients=both"], 100.0)])
    func wait(event: [String], leastLostToday: Double) throws {
        let question: [String] = ["what-if", "models/two-hosts", "wait=1"] + event
        let output: Tool.Result = try Tool.run(
            question + ["--set", "environment.load=100", "--runs", "6", "-o", "json"])
        let result: DiffResult = try #require(SavedResult(output.output).result as? DiffResult)
        let lost: DiffResult.Figure = try #require(result.clusters[0].figures.first { $0.id == "writesLost" })
        #expect(try #require(lost.before.value) >= leastLostToday && lost.after.value == 0)
        let screen: [String] = result.screenLines(width: 100)
        #expect(screen.contains { $0.contains("WAIT fails in \(event[0])") }, "\(screen)")
    }

    @Test("The plan leaves NFS if only the AOF keeps the keys through a crash")
    func appendOnlyOffNFS() throws {
        let model = try ScratchModel(at: Tool.package.appending(path: "models/two-nodes-six-pods").path)
        for file in ["redis.conf", "kubernetes/redis-configmap.yaml"] {
            try model.replace("appendonly yes", by: "appendonly no", in: file)
        }
        let output = try ScratchModel()
        let plan = try Tool.run(model.path, "--accept", "lose-nfs", "--runs", "12", "--patch", output.path + "/plan")
        #expect(
            plan.prose.contains("aof: Set appendonly yes. [stage 3]") && !plan.prose.contains("Still DOWN"), "\(plan)")
        let design = try Tool.run(
            "what-if", model.path, "aof", "hook", "storage=local", "--runs", "6", "--patch", output.path + "/design")
        for (folder, result) in [("plan", plan), ("design", design)] {
            let steps = try String(contentsOfFile: "\(output.path)/\(folder)/rehearse.plan", encoding: .utf8)
            #expect(!steps.contains(/appendonly\W+yes/), "\(folder) turns on the AOF before the move")
            #expect(result.errors.contains(/what-if .*storage=local .*aof --patch next-stage/), "\(result)")
        }
        withExtendedLifetime((model, output)) {}
    }

    @Test("A value that helps in the event, but uncovers another fault, is compared again with the plan")
    func valueWithPlan() throws {
        let model = try ScratchModel()
        try model.write(
            """
            kind: StorageClass
            metadata: {name: data}
            volumeBindingMode: WaitForFirstConsumer
            provisioner: disk.csi.azure.com
            ---
            kind: StatefulSet
            metadata: {name: cache}
            spec:
              replicas: 6
              podManagementPolicy: Parallel
              selector: {matchLabels: {app: cache}}
              template:
                metadata: {labels: {app: cache}}
                spec:
                  topologySpreadConstraints:
                  - maxSkew: 1
                    topologyKey: topology.kubernetes.io/zone
                    whenUnsatisfiable: DoNotSchedule
                    labelSelector: {matchLabels: {app: cache}}
                  containers:
                  - name: server
                    image: valkey/valkey:9.0.0
                    command: [valkey-server, --cluster-enabled, "yes", --appendonly, "yes", --dir, /data]
                    volumeMounts: [{name: data, mountPath: /data}]
              volumeClaimTemplates:
              - metadata: {name: data}
                spec: {accessModes: [ReadWriteOnce], storageClassName: data, resources: {requests: {storage: 8Gi}}}
            """, to: "cluster.yaml")
        let today: [String] = ["workers=4", "zones=2", "cluster.replicas-per-master=1", "timeout=2s"]
        let question: [String] = ["what-if", model.path, "zones=2,3", "lose-zone", "--runs", "20"]
        let text: String = try withExtendedLifetime(model) {
            try Tool.run(question + today.flatMap { ["--set", $0] }).prose
        }
        #expect(text.contains("no longer survives a drain") && text.contains("plan vs plan zones=3"), "\(text)")
    }

    @Test("A cache is told that it needs no AOF")
    func cacheWithoutAppendOnly() throws {
        let cache: [String] = ["appendonly=no", "save=", "maxmemory=1gb", "maxmemory-policy=allkeys-lru"]
        let question: [String] = ["what-if", "models/valkey-three-zones", "aof", "kill-master", "--runs", "6"]
        let text: String = try Tool.run(question + cache.flatMap { ["--set", $0] }).prose
        #expect(text.contains("for a cache, use --accept lost-keys instead"), "\(text)")
    }

    @Test("The headline says how long WAIT fails")
    func priceOfWait() throws {
        let text: String = try Tool.run("what-if", Tool.twoNodes, "wait=1", "--set", "environment.load=100").prose
        #expect(text.contains("with wait=1, WAIT fails in freeze-master until a replica is back"), "\(text)")
        #expect(text.contains("lost writes in"), "\(text)")
    }

    @Test("On Kubernetes, a killed master stays away for the stated time, which no setting of the pod explains")
    func restartTimes() throws {
        let text: String = try Tool.run("what-if", Tool.twoNodes, "kill-master", "for=2s,20s", "--runs", "6").prose
        #expect(text.contains(/for=2s 4\.\d s, without a failover/), "\(text)")
        #expect(text.contains(/for=20s [7-9]\.\d s, with a failover/), "\(text)")
        let short: String = try Tool.run("what-if", Tool.twoNodes, "kill-master", "for=4s", "--runs", "6").prose
        #expect(short.contains("4.0 s to restart the container") && !short.contains("imagePullPolicy"), "\(short)")
    }

    @Test("A restart that is stated to take no time begins at once, while NFS still has the old lock")
    func instantRestart() throws {
        let text: String = try Tool.run("timeline", Tool.twoNodes, "kill-master", "for=0s", "--verbose").prose
        #expect(text.contains(/\s0\.0\d\d s redis-app-\d refuses to start: nodes\.conf/), "\(text)")
    }

    @Test(
        "The timeout to choose does not depend on the other values in the list",
        arguments: ["2s,5s,15s", "5s,15s,30s", "500ms,1s,2s", "30s,60s", "200ms,500ms"])
    func timeouts(list: String) throws {
        let text: String = try Tool.run("what-if", "models/six-processes", "timeout=\(list)", "--runs", "6").prose
        #expect(text.contains("Keep today's value: downtime and false failovers are well balanced at 5 s"), "\(text)")
        #expect(!text.contains("it gets better"), "\(text)")
    }

    @Test("A timeout that is far too long is replaced by the nearest to the best one")
    func longTimeout() throws {
        let question: [String] = ["what-if", "models/six-processes", "timeout=500ms,5s,20s", "--set", "timeout=30s"]
        let text: String = try Tool.run(question + ["--runs", "6"]).prose
        #expect(text.contains("Choose timeout=5s"), "\(text)")
    }

    @Test("A longer timeout is offered with the downtime that it adds")
    func shortTimeout() throws {
        let question: [String] = ["what-if", "models/six-processes", "timeout=5s,20s", "--set", "timeout=1s"]
        let text: String = try Tool.run(question + ["--runs", "6"]).prose
        #expect(text.contains(/well balanced at [57] s, but with timeout=5s, a [a-z' ]+ goes from/), "\(text)")
    }

    @Test("With WAIT, the advice on lag does not ask for WAIT")
    func waitAndLag() throws {
        let question: [String] = ["what-if", "models/six-processes", "wait=1", "replication-lag=30s", "kill-master"]
        let text: String = try Tool.run(question + ["--runs", "4"]).prose
        #expect(text.contains("Each WAIT takes 30 s") && !text.contains("Use WAIT"), "\(text)")
    }
}

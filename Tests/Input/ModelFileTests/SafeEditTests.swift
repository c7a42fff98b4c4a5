import Kubernetes
import Manifests
import ModelFile
import ModelSources
import Patching
import RedisCluster
import Runbook
import SavedText
import ScratchModels
import SystemModel
import Testing

@Suite("A patch preserves existing content")
struct SafeEditTests {
    private static let hook = FileChange([
        .preStop(HookScript(marker: "test v1", definition: ["first() { true; }"], function: "first"))
    ])
    private static let probe = FileChange([
        .readiness(
            HookScript(marker: "test v1", definition: ["synced() { grep master_link_status; }"], function: "synced"))
    ])
    private static let timeout = FileChange([.directive(name: "cluster-node-timeout", value: "7000")])
    private static let options = "args: [--cluster-enabled, \"yes\"]"

    /// - Parameters:
    ///   - server: lines of the server's container.
    ///   - before: containers that come first.
    private static func manifest(
        _ server: String, before: String = "", after: String = "", metadata: String = "", image: String = "redis:7.2"
    ) -> String {
        let lines = server.split(separator: "\n").map { "        \($0)" }.joined(separator: "\n")
        return """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: redis\(metadata)}
            spec:
              replicas: 6
              selector: {matchLabels: {app: redis}}
              template:
                metadata: {labels: {app: redis}}
                spec:
                  containers:
            \(before)
                  - name: redis
                    image: \(image)
            \(lines)
            \(after)

            """
    }

    private func apply(_ change: FileChange, to text: String) throws -> (files: ChangedFiles, model: SystemModel) {
        let model = try ScratchModel()
        try model.write(text, to: "kubernetes/all.yaml")
        let path = model.path
        let rereader = ModelRereader { try? ModelReader.read(ModelInput([path], patch: $0)) }
        let files = ChangedFiles(change, of: try model.read(), rereader: rereader)
        return (files, try ModelReader.read(ModelInput([path], patch: files.patch)).model)
    }

    private func edited(_ change: FileChange, _ text: String) throws -> String {
        try #require(try apply(change, to: text).files.texts.values.first)
    }

    @Test func anExistingHookRunsAfterwards() throws {
        let old = "lifecycle:\n  preStop:\n    exec:\n      command: [cp, /data/a, /b] # backup"
        let text = try edited(Self.hook, Self.manifest("\(Self.options)\n\(old)"))
        #expect(text.contains("# backup") && text.contains("\"$@\" && exit $status"))
        #expect(text.contains("- cp\n") && text.contains("- \"/data/a\"\n"), "\(text)")
    }

    @Test func anEditByHandCountsBesideAChartsValues() throws {
        let hook = "lifecycle: {preStop: {exec: {command: [redis-cli, cluster, failover]}}}"
        let server = "\(Self.options)\ncommand: [redis-server]\nenv: [{name: REDIS_NODES, value: a b c d e f}]"
        let text: String = Self.manifest(
            "\(server)\n\(hook)", metadata: ", labels: {helm.sh/chart: redis-cluster-13.0.5}")
        func read(_ patch: ModelPatch?) throws -> LoadedModel {
            var input = ModelInput(["chart"], patch: patch)
            input.files.generated["chart"] = GeneratedText(
                SourceFile(path: "chart", text: text), title: "chart", editedFile: "values.yaml")
            return try ModelReader.read(input)
        }
        let files = ChangedFiles(Self.hook + Self.probe, of: try read(nil))
        try #require(files.values != nil && files.omissions.map(\.what) == ["the preStop hook"])
        #expect(try read(files.patch).editable.workloads.map(\.hookFailsOverToSelf) == [false])
    }

    @Test func aSleepBecomesACommand() throws {
        let old = "lifecycle:\n  preStop:\n    sleep: {seconds: 4}"
        let text = try edited(Self.hook, Self.manifest("\(Self.options)\n\(old)"))
        #expect(!text.contains("sleep:") && text.contains("- sleep\n") && text.contains("- \"4\"\n"), "\(text)")
    }

    @Test func anHTTPHookIsLeftToTheUser() throws {
        let old = "lifecycle: {preStop: {httpGet: {port: 80}}}"
        let files = try apply(Self.hook, to: Self.manifest("\(Self.options)\n\(old)")).files
        #expect(files.texts.isEmpty && files.omissions.first?.why.contains("httpGet") == true)
    }

    @Test func anAnchorIsNeverChanged() throws {
        let calm = "lifecycle: &calm\n          preStop: {exec: {command: [sleep, '1']}}"
        let exporter = "      - name: exporter\n        image: exporter:1\n        "
        let text = try edited(Self.hook, Self.manifest("\(Self.options)\nlifecycle: *calm", before: exporter + calm))
        #expect(text.contains(calm) && text.ranges(of: "first() {").count == 1, "\(text)")
        let own = "\(Self.options)\nlifecycle: &calm\n  preStop: {exec: {command: [sleep, '1']}}"
        let shared = try apply(Self.hook, to: Self.manifest(own, after: exporter + "lifecycle: *calm")).files
        #expect(shared.texts.isEmpty && shared.omissions.count == 1)
    }

    @Test(arguments: [
        "args: [--cluster-enabled, 'yes', --cluster-node-timeout, '5000'] # cluster-node-timeout 5000",
        "command: [sh, -c]\nargs:\n- exec redis-server --cluster-enabled yes --cluster-node-timeout \"5000\"",
        "command: [sh, -c]\nargs:\n- |\n  redis-server --cluster-enabled yes --cluster-node-timeout 5000; echo ended",
    ])
    func onlyTheValueOfAnOptionChanges(server: String) throws {
        let text = Self.manifest(server)
        #expect(try edited(Self.timeout, text) == text.replacing("5000", with: "7000", maxReplacements: 1))
    }

    @Test(arguments: [
        "args: [--cluster-enabled, 'yes', --client-output-buffer-limit, 'slave 256mb 64mb 60', "
            + "--client-output-buffer-limit, 'pubsub 256mb 64mb 60']",
        "command: [sh, -c, 'redis-server --client-output-buffer-limit slave 256mb 64mb 60 --cluster-enabled yes "
            + "--client-output-buffer-limit pubsub 256mb 64mb 60']",
    ])
    func onlyTheLimitOfOneClassOfClientsChanges(server: String) throws {
        let (text, limit) = (Self.manifest(server), "replica 1gb 1gb 60")
        let changed = try edited(FileChange([.directive(name: "client-output-buffer-limit", value: limit)]), text)
        #expect(changed == text.replacing("slave 256mb 64mb 60", with: limit))
    }

    @Test func aDirectiveIsPatchedAlthoughTheServersReportItsOldValue() throws {
        let report = """
            ---
            apiVersion: rehearse/v1
            kind: ServerReport
            pod: redis-0
            config: {maxmemory: "41943040"}

            """
        let text = Self.manifest("args: [--cluster-enabled, 'yes', --maxmemory, 40mb]") + "\n" + report
        let files = try apply(FileChange([.directive(name: "maxmemory", value: "1gb")]), to: text).files
        #expect(files.omissions.isEmpty, "\(files.omissions)")
    }

    @Test func aValueFromAVariableIsLeftToTheUser() throws {
        let server = "args: [--cluster-enabled, 'yes', --cluster-node-timeout, $(T)]\nenv: [{name: T, value: '5000'}]"
        let files = try apply(Self.timeout, to: Self.manifest(server)).files
        #expect(files.texts.isEmpty && files.omissions.map(\.why) == ["its value comes from a variable"])
    }

    @Test func aLiveObjectGetsAPatch() throws {
        let live = ", uid: a1, resourceVersion: '7'"
        let (files, model) = try apply(Self.timeout, to: Self.manifest(Self.options, metadata: live))
        let patch = Fragment.file(of: files.patches)
        #expect(files.texts.isEmpty && model.conf.nodeTimeout == 7000)
        #expect(patch.contains("7000") && !patch.contains("resourceVersion") && !patch.contains("image"), "\(patch)")
        let secret = "args: [--cluster-enabled, 'yes', --requirepass, hunter2]"
        let refused = try apply(Self.timeout, to: Self.manifest(secret, metadata: live)).files
        #expect(refused.patches.isEmpty && refused.omissions.first?.why.contains("password") == true)
    }

    @Test(arguments: [
        ("redis-cli -a hunter2 ping", true), ("echo masterauth hunter2", true), ("echo redis://:hunter2@cache", true),
        ("echo user app on >hunter2", true), ("export REDIS_PASSWORD=hunter2", true),
        ("redis-cli -a $PASSWORD ping", false), ("echo requirepass $(cat /secret)", false), ("ls -a /data", false),
    ])
    func aPatchNeverRepeatsAPassword(command: String, isLiteral: Bool) throws {
        let old = "lifecycle: {preStop: {exec: {command: [sh, -c, '\(command)']}}}"
        let files = try apply(Self.hook, to: Self.manifest("\(Self.options)\n\(old)", metadata: ", uid: a1")).files
        #expect(files.patches.isEmpty == isLiteral && files.omissions.count == (isLiteral ? 1 : 0))
    }

    @Test(arguments: [("redis:4.0.14", "min-slaves-to-write"), ("redis:5.0.14", "min-replicas-to-write")])
    func directivesHaveTheNamesOfTheirVersion(image: String, name: String) throws {
        let model = try apply(FileChange(), to: Self.manifest(Self.options, image: image)).model
        #expect(RedisCLI(model).name(ofDirective: "min-replicas-to-write") == name)
    }

    @Test func aKnownChartGetsValues() throws {
        let server = "\(Self.options)\ncommand: [redis-server]\nenv: [{name: REDIS_NODES, value: a b c d e f}]"
        let text = Self.manifest(server, metadata: ", labels: {helm.sh/chart: redis-cluster-13.0.5}")
        let (files, model) = try apply(Self.hook + Self.probe, to: text)
        #expect(files.texts.isEmpty && files.values?["redis"]?["lifecycleHooks"]?["preStop"] != nil)
        #expect(files.patches.isEmpty && files.values?["redis"]?["customReadinessProbe"]?["exec"] != nil)
        let deployment = try #require(model.kubernetes)
        #expect(
            deployment.containers[0].readinessProbe?.waitsForLink == true && deployment.containers[0].preStop != nil)
    }

    @Test func aChartWithoutTheKeyGetsAPatch() throws {
        let text = Self.manifest(Self.options, metadata: ", labels: {helm.sh/chart: own-1.0.0}")
        let (files, model) = try apply(Self.probe, to: text)
        #expect(files.unsupportedByChart == ["readinessProbe"] && files.patches.count == 1)
        let deployment = try #require(model.kubernetes)
        #expect(deployment.containers[0].readinessProbe?.waitsForLink == true)
    }

    @Test func anExistingProbeKeepsItsTimingsAndCommand() throws {
        func manifest(_ handler: String) -> String {
            Self.manifest("\(Self.options)\nreadinessProbe:\n  periodSeconds: 7\n  \(handler)")
        }
        let command = try edited(Self.probe, manifest("exec: {command: [/bin/own-check, --quick]}"))
        #expect(
            ["periodSeconds: 7", "synced()", "/bin/own-check", "--quick"].allSatisfy(command.contains), "\(command)")
        let socket = try edited(Self.probe, manifest("tcpSocket: {port: 6379}"))
        #expect(socket.contains("synced()") && !socket.contains("tcpSocket"), "\(socket)")
        let refused = try apply(Self.probe, to: manifest("httpGet: {port: 9121}")).files
        #expect(refused.texts.isEmpty && refused.omissions.first?.why.contains("httpGet") == true)
    }

    @Test func anOperatorGetsAPatchOfItsResource() throws {
        let resource = """
            apiVersion: redis.redis.opstreelabs.in/v1beta2
            kind: RedisCluster
            metadata: {name: cache}
            spec:
              clusterSize: 3
              kubernetesConfig: {image: "quay.io/opstree/redis:v7.2.7"}
              redisConfig: {dynamicConfig: [maxmemory-policy noeviction]}
            """
        let (files, model) = try apply(Self.timeout + Self.hook, to: resource)
        let settings = files.patches.first?["spec"]?["redisConfig"]?["dynamicConfig"]
        #expect(files.patches.count == 1 && settings == ["maxmemory-policy noeviction", "cluster-node-timeout 7000"])
        #expect(model.conf.nodeTimeout == 7000 && files.omissions.map(\.what) == ["the preStop hook"])
    }

    @Test(arguments: [
        ("redis:7.2", "--requirepass $(cat /secret/pw)", "export REDISCLI_AUTH=\"$(cat /secret/pw)\"; redis-cli ROLE"),
        ("valkey/valkey:8", "--requirepass $PW", "export REDISCLI_AUTH=\"$PW\"; valkey-cli ROLE"),
        (
            "redis:7.2", "--user default off --user admin on \">$PW\" +@all",
            "export REDISCLI_AUTH=\"$PW\"; redis-cli --user admin ROLE"
        ),
    ])
    func callsLogIn(image: String, options: String, call: String) throws {
        let program = image.contains("valkey") ? "valkey-server" : "redis-server"
        let server =
            "command: [sh, -c]\nargs:\n- |\n  exec \(program) --cluster-enabled yes \(options)\n"
            + "env: [{name: PW, valueFrom: {secretKeyRef: {name: redis, key: pw}}}]"
        let cli = RedisCLI(try apply(FileChange(), to: Self.manifest(server, image: image)).model)
        #expect(cli.afterLogin(cli.call("ROLE")) == call)
    }
}

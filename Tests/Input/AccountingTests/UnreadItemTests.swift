import Assessment
import InputFields
import ModelFile
import PodAnalysis
import RedisCluster
import SavedText
import ScratchModels
import Survival
import SystemModel
import Testing

@testable import ClusterAnswers
@testable import Documents
@testable import Requests

@Suite("Input that is not understood passes no gate that it could affect")
struct UnreadItemTests {
    private static func hook(_ script: String, _ name: String = "preStop") -> [String] {
        ["lifecycle: {\(name): \(Ledger.exec(script))}"]
    }

    private static let selector = "selector: {matchLabels: {app: ledger}}"
    private static let inputs: [(Ledger, String?)] = [
        (Ledger(conf: ["loglevel debug", "maxclients 5000"]), nil),
        (Ledger(conf: ["maxclients 3"]), "directive/maxclients"),
        (Ledger(conf: ["loadmodule /conf/raft.so"]), "directive/loadmodule"),
        (Ledger(conf: ["bind 10.1.2.3"]), "directive/bind"),
        (Ledger(conf: ["loglevel ${LEVEL}"]), "directive/loglevel"),
        (Ledger(conf: ["new-thing yes"], image: "redis:12.0"), "directive/new-thing"),
        (Ledger(sidecar: "image: oliver006/redis_exporter"), nil), (Ledger(sidecar: "image: healer"), "sidecar/agent"),
        (Ledger(sidecar: "image: busybox, command: [tail, -f, /data/log]"), nil),
        (Ledger(container: hook("redis-cli config set min-replicas-to-write 1", "postStart")), "hook/postStart"),
        (Ledger(objects: [Ledger.object("PodMonitor", selector)]), nil),
        (Ledger(objects: [Ledger.object("AuthorizationPolicy", selector)]), "authorizationpolicy/extra"),
        (Ledger(objects: [Ledger.object("AuthorizationPolicy", "selector: {matchLabels: {app: web}}")]), nil),
        (Ledger(objects: [Ledger.object("ScaledObject", "scaleTargetRef: {name: ledger}")]), "scaledobject/extra"),
    ]

    @Test(arguments: inputs)
    func item(ledger: Ledger, id: String?) throws {
        let model = try ledger.read().model
        #expect(model.evidence.unread.map(\.id) == [id].compactMap(\.self))
        #expect(model.evidence.unread.allSatisfy { $0.location.contains(/all\.yaml:\d+:\d+/) })
        #expect(try model.answer() == (id == nil ? .passes : .undecided))
    }

    @Test(arguments: ["loglevel loud", "cluster-announce-hostname $(HOSTNAME) # its own name"])
    func aValueThatIsCertainlyRefusedFails(line: String) throws {
        let model: SystemModel = try Ledger(conf: [line]).write(isRunning: false).read().model
        #expect(model.defect == .refusedConfiguration)
        #expect(try model.answer() == .fails)
    }

    @Test func aStartScriptMayRejoin() throws {
        let script: String = "redis-server /conf/redis.conf --dir /data & redis-cli cluster meet $PEER 6379; wait"
        let model: SystemModel = try Ledger(command: "command: [sh, -c, '\(script)']").read().model
        #expect(model.evidence.unread.contains { $0.id == "script/start" && $0.scope == .restarts })
    }

    @Test func everyKnownDirectiveHasAClass() {
        #expect(RedisDirective.all.map(\.name).filter { DirectiveClass($0) == nil } == [])
    }

    @Test func anUnreadHookAffectsOnlyStops() throws {
        let model = try Ledger(container: Self.hook("/opt/leave")).read().model
        #expect(try [.loseWorker, .crash, .deletePod].map { try model.answer($0) } == [.passes, .passes, .undecided])
    }

    @Test func thePolicyFileVouchesForAnItem() throws {
        let files = try Ledger(sidecar: "image: healer").write()
        func answer(_ line: String) throws -> OverviewResult {
            try files.write("freeze-master: 1min\n\(line)\n", to: ".policy")
            var survey = OverviewSurvey(options: StudyOptions(try ClusterInput([files.path])), scope: .gate)
            survey.gate = try Gate(nil, file: "\(files.path)/.policy")
            return try survey.answer().result
        }
        #expect(try answer("vouch sidecar/other: it is idle").gate?.conditions.map(\.verdict) == [.undecided])
        let vouched = try answer("vouch sidecar/agent: it is idle")
        #expect(vouched.gate?.passed == true)
        #expect(vouched.clusters[0].assumed.contains { $0.text == "sidecar/agent is harmless (it is idle)" })
        #expect(throws: ModelError.self) { try answer("vouch sidecar/agent") }
    }

    @Test func shutdownInAHookHandsNothingOver() throws {
        var ledger = Ledger(conf: ["shutdown-on-sigterm failover"], image: "valkey/valkey:9.1.0")
        #expect(try ledger.read().model.answer(.deletePod) == .passes)
        ledger.container = Self.hook("valkey-cli shutdown save")
        #expect(try ledger.read().model.answer(.deletePod) == .fails)
    }

    @Test func aHookMayFindItsReplicaInAnArray() throws {
        let script = "w=($(redis-cli cluster replicas x)); redis-cli -h ${w[1]%:*} cluster failover; sleep 3"
        #expect(try Ledger(container: Self.hook(script)).read().model.answer(.deletePod) == .passes)
    }

    @Test(arguments: ["-r /conf/.", "/conf/*", "/conf/redis.conf"], ["", "--include"])
    func copiedConfiguration(source: String, option: String) throws {
        let script = "cp \(source) /tmp/c/; exec redis-server \(option) /tmp/c/redis.conf"
        let model = try Ledger(command: "command: [sh, -c, '\(script)']").read().model
        #expect(try model.conf.nodeTimeout == 1000 && model.answer() == .passes)
    }

    @Test func announcedNamesSurviveARestartOfAllPods() throws {
        let ledger = Ledger(
            command: "command: [sh, -c, 'exec redis-server /conf/redis.conf --cluster-announce-ip $HOSTNAME.ledger']",
            objects: [
                "kind: Service\nmetadata: {name: ledger}\n"
                    + "spec: {clusterIP: None, publishNotReadyAddresses: true, selector: {app: ledger}}"
            ])
        #expect(
            try ledger.read().model.answer(.restartAll) == .passes
                && Ledger().read().model.answer(.restartAll) == .fails)
    }

    @Test(arguments: [
        ("app: ledger-servers", true), ("app: ledg", true), ("app: redis", true), ("app: checkout", false),
        ("app: web, app.kubernetes.io/instance: ledger", false),
    ])
    func aPDBWithoutPodsGetsAWarningIfItIsNamedAfterTheServers(label: String, warns: Bool) throws {
        let budget = Ledger.object(
            "PodDisruptionBudget", "maxUnavailable: 1, selector: {matchLabels: {\(label)}}", group: "policy")
        #expect(try Ledger(objects: [budget]).read().warnings.contains { $0.what.contains("selects no pod") } == warns)
        #expect(try !Ledger().read().warnings.contains { $0.what.contains("selects no pod") })
    }

    // MARK: Operators

    private static let claim = "{spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"
    private static let redis = Ledger.object(
        "RedisCluster",
        "clusterSize: 3, persistenceEnabled: true, kubernetesConfig: {image: 'quay.io/opstree/redis:v7.2.6'}, "
            + "storage: {volumeClaimTemplate: \(claim), nodeConfVolume: true, nodeConfVolumeClaimTemplate: \(claim)}",
        group: "redis.redis.opstreelabs.in"
    ).replacing("/v1\n", with: "/v1beta2\n")

    private static func valkey(shards: Int = 3, replicas: Int = 1) -> String {
        Ledger.object(
            "ValkeyCluster", "shards: \(shards), replicas: \(replicas), persistence: {size: 1Gi}", group: "valkey.io"
        )
        .replacing("/v1\n", with: "/v1alpha1\n")
    }

    private func model(_ resource: String, operator image: String) throws -> SystemModel {
        let files = try ScratchModel()
        let manager = Ledger.object(
            "Deployment", "template: {spec: {containers: [{name: a, image: '\(image)'}]}}", group: "apps")
        try files.write(([resource, manager] + Ledger.workers).joined(separator: "\n---\n"), to: "kubernetes/all.yaml")
        return try files.read().model
    }

    @Test func operatorVersions() throws {
        #expect(try model(Self.redis, operator: "redis-operator:v0.26.0").answer(.deletePod) == .passes)
        #expect(try model(Self.redis, operator: "redis-operator:v0.14.0").answer(.deletePod) == .undecided)
        #expect(try model(Self.valkey(), operator: "valkey-operator:v0.6.0").answer(.deletePod) == .undecided)
        #expect(
            try ClusterState(model(Self.redis, operator: "redis-operator:v0.21.0")).verdict(
                of: .restartAll as FaultKind) == .fails(.keysLost))
    }

    @Test func oneShardHasOneMaster() throws {
        let model = try model(Self.valkey(shards: 1, replicas: 5), operator: "valkey-operator:v0.5.0")
        #expect(try model.shape.masters == 1 && model.answer() == .fails)
    }

    @Test func aGateWaitsForTheOperator() throws {
        let state = ClusterState(try model(Self.valkey(), operator: "valkey-operator:v0.5.0"))
        let assessment = Assessment(state, Effort(runCount: 4, seed: 1, threads: 2))
        #expect(try assessment.judge(.restartAll, within: 600e9).verdict.isSurvival)
    }
}

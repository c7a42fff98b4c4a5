import InputFields
import ModelFile
import ScratchModels
import SystemModel
import Testing

@Suite("Risks from the platform around the servers")
struct SurroundingsTests {
    private func finding(_ rule: Rule, in model: ScratchModel, _ options: [String] = []) throws -> Finding? {
        try model.read(options).readersFindings.first { $0.rule == rule }
    }

    @Test(arguments: [
        ("istio-injection: enabled", "", [], true), ("linkerd.io/inject: enabled", "", [], true),
        ("istio-injection: enabled", "", ["--cluster-announce-ip", "$(POD_IP)"], false),
        ("linkerd.io/inject: enabled", "config.linkerd.io/skip-inbound-ports: '80,16000-17000'", [], false),
        ("linkerd.io/inject: enabled", "config.linkerd.io/skip-inbound-ports: '6379'", [], true),
        ("istio.io/dataplane-mode: ambient", "", [], false), ("team: a", "", [], false),
    ])
    func aMeshHidesAddresses(label: String, annotation: String, options: [String], isFound: Bool) throws {
        let ledger = Ledger(
            command: "command: [\((["redis-server", "/conf/redis.conf"] + options).joined(separator: ", "))]",
            objects: ["kind: Namespace\nmetadata: {name: default, labels: {\(label)}, annotations: {\(annotation)}}"])
        let advice: String? = try finding(.proxiedAddresses, in: ledger.write())?.advice
        #expect((advice?.contains("cluster-announce-ip") == true) == isFound)
    }

    private static func neighbour(_ options: String) -> String {
        """
        kind: StatefulSet
        metadata: {name: orders}
        spec: {replicas: 6, serviceName: orders, template: {metadata: {labels: {app: orders}},
          spec: {containers: [{name: a, image: "redis:7.4", command: [redis-server, \(options)]}]}}}
        """
    }

    private static func policy(_ app: String) -> String {
        let pods: String = "podSelector: {matchLabels: {app: \(app)}}"
        return Ledger.object("NetworkPolicy", "\(pods), ingress: [{ports: [{port: 6379}]}, {from: [{\(pods)}]}]")
            .replacing("extra", with: app)
    }

    private static let cluster: String = neighbour("--cluster-enabled, 'yes'")

    @Test(arguments: [
        ([cluster], true), ([cluster, policy("ledger")], true), ([cluster, policy("ledger"), policy("orders")], false),
        ([neighbour("--cluster-enabled, 'yes', --port, '7000'")], false), ([neighbour("--appendonly, 'yes'")], false),
    ])
    func anotherClusterCanReachTheBus(objects: [String], isFound: Bool) throws {
        let model: ScratchModel = try Ledger(objects: objects).write(isRunning: false)
        let found: Finding? = try finding(.reachableCluster, in: model, ["environment.redis.statefulSet=ledger"])
        #expect((found?.sentence.contains("that of orders") == true) == isFound)
    }

    @Test(arguments: [
        ("v7.0.12", [], Defect.noStart), ("v7.0.12", OperatorManifests.storage, nil), ("v7.0.15", [], nil),
        ("v7.0.12", ["podSecurityContext: {runAsUser: 0}"], nil),
    ])
    func theOperatorsImageMayLackTheFolder(tag: String, fields: [String], defect: Defect?) throws {
        let resource = OperatorManifests.redisCluster(fields, kubernetes: "image: 'quay.io/opstree/redis:\(tag)'")
        let model: SystemModel = try OperatorManifests.model(resource).read().model
        #expect(
            model.defect == defect && (model.evidence.remedy?.contains("nodeConfVolume") == true) == (defect != nil))
    }

    @Test(arguments: [([], true), (["podSecurityContext: {fsGroup: 1000}"], false)])
    func theOperatorsUserNeedsFSGroup(fields: [String], isInDoubt: Bool) throws {
        let disks: String = """
            kind: StorageClass
            metadata: {name: disks, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}
            provisioner: ebs.csi.aws.com
            """
        let resource: String = OperatorManifests.redisCluster(OperatorManifests.storage + fields)
        let unread = try OperatorManifests.model(resource, objects: [disks]).read().model.evidence.unread
        #expect(unread.contains { $0.clause.contains("fsGroup") } == isInDoubt)
    }

    @Test func misplacedClaimTemplatesAreRefused() throws {
        let model: ScratchModel = try Ledger(pod: "volumeClaimTemplates: []").write()
        #expect(try model.errors().first?.contains("indent it like replicas") == true)
    }
}

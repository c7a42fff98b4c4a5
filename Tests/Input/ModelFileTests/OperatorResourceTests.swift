import Findings
import Foundation
import Kubernetes
import RedisCluster
import SavedText
import ScratchModels
import SystemModel
import Testing

@testable import InputFields
@testable import ModelFile
@testable import Settings

/// RedisCluster and ValkeyCluster are read as the objects that their operators create.
struct OperatorResourceTests {
    private typealias Resource = OperatorManifests

    private struct Reading {
        let loaded: LoadedModel
        let deployment: KubernetesDeployment
        let warnings: [String]

        var conf: RedisConf { loaded.model.conf }
        var pods: [PodSpec] { deployment.roster.sets.map(\.template.spec) }

        func warns(_ start: String) -> Bool {
            let prefix = "kubernetes/resource.yaml:" + start
            return warnings.contains { $0.hasPrefix(prefix) }
        }
    }

    private func read(_ resource: String, objects: [String] = []) throws -> Reading {
        let model = try Resource.model(resource, objects: objects)
        let loaded = try model.read()
        let deployment = try #require(loaded.model.kubernetes)
        return Reading(loaded: loaded, deployment: deployment, warnings: loaded.warnings.map(model.relative))
    }

    private func error(_ resource: String, objects: [String] = []) throws -> String {
        let errors = try Resource.model(resource, objects: objects).errors()
        return try #require(errors.first).replacingOccurrences(of: "kubernetes/resource.yaml:", with: "")
    }

    // MARK: RedisCluster

    @Test func redisClusterDefaults() throws {
        let reading = try read(Resource.redisCluster(Resource.storage))
        #expect(reading.deployment.roster.sets.map(\.name) == ["cache-leader", "cache-follower"])
        #expect(reading.loaded.model.shape.masters == 3 && reading.loaded.model.shape.pairing == [0, 1, 2])
        #expect(reading.conf.nodeTimeout == 5000 && reading.conf.appendOnly && !reading.conf.requireFullCoverage)
        #expect(reading.loaded.model.evidence.unreadConfiguration.isEmpty)
        #expect(reading.deployment.files.allSatisfy { $0.identity == .volume && $0.dataset == .volume })
        #expect(reading.deployment.stops.map(\.hook) == [[.failover(.plain)], [.failover(.plain)]])
        #expect(reading.deployment.containers[0].livenessProbe?.requirement == .dataset)
        #expect(reading.deployment.objects.podDisruptionBudgets.isEmpty)
        #expect(try read(Resource.redisCluster()).deployment.files[0].identity == .container)
    }

    @Test func redisClusterFields() throws {
        let leader =
            "redisLeader: {pdb: {enabled: true}, terminationGracePeriodSeconds: 45, livenessProbe: {periodSeconds: 3}, "
            + "resources: {limits: {memory: 2Gi}}, topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, "
            + "whenUnsatisfiable: ScheduleAnyway}]}"
        let follower =
            "redisFollower: {replicas: 6, pdb: {enabled: true, minAvailable: 1, maxUnavailable: 2}, affinity: "
            + "{podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: rack}]}}}"
        let reading = try read(
            Resource.redisCluster(
                [leader, follower, "TLS: {secret: {secretName: tls}}", "port: 7000"],
                kubernetes: "image: 'quay.io/opstree/redis:v7.2.4', minReadySeconds: 20, "
                    + "resources: {limits: {memory: 1Gi}}, redisSecret: {name: auth, key: password}"))
        let deployment = reading.deployment
        #expect(reading.loaded.model.shape.pairing == [0, 1, 2, 0, 1, 2])
        #expect(reading.loaded.model.engine.rawValue == "redis:7.2.7")
        #expect(
            deployment.objects.podDisruptionBudgets.map(\.rule) == [
                .minAvailable(.count(2)), .maxUnavailable(.count(2)),
            ])
        #expect(reading.pods.map(\.terminationGraceSeconds) == [45, 30])
        #expect(reading.pods.map(\.topologySpreadConstraints.count) == [1, 0])
        #expect(reading.pods.map { $0.affinity.podAnti.required.map(\.topologyKey) } == [[], ["rack"]])
        #expect(deployment.roster.sets.map(\.minReadySeconds) == [20, 20])
        #expect(deployment.containers.map(\.limits.memoryBytes) == [2 << 30, 1 << 30])
        #expect(deployment.containers.map { $0.livenessProbe?.periodSeconds } == [3, 10])
        #expect(deployment.login.password != nil && deployment.login.tlsPort == 7000)
        #expect(deployment.stops[0].hook == [.failover(.plain)])
    }

    @Test func redisClusterConfiguration() throws {
        let roles = ["redisLeader", "redisFollower"].map { "\($0): {redisConfig: {additionalRedisConfig: extra}}" }
        let extra = SmallManifests.configMap("extra", ("redis-additional.conf", "cluster-node-timeout 8000\nhz 20"))
        #expect(try read(Resource.redisCluster(roles), objects: [extra]).conf.nodeTimeout == 8000)
        let dynamic = "redisConfig: {dynamicConfig: [cluster-node-timeout 3000]}"
        let both = try read(Resource.redisCluster(roles + [dynamic]), objects: [extra])
        #expect(both.conf.nodeTimeout == 3000 && both.conf.hz == 20)
        #expect(try !read(Resource.redisCluster(roles)).loaded.model.evidence.unreadConfiguration.isEmpty)
        let misnamed = SmallManifests.configMap("extra", ("redis.conf", "cluster-node-timeout 8000"))
        let unread = try read(Resource.redisCluster(roles), objects: [misnamed])
        #expect(unread.conf.nodeTimeout == 5000 && unread.warns("7:54: ConfigMap extra has no redis-additional.conf"))
        let idle = try read(Resource.redisCluster(["redisConfig: {additionalRedisConfig: extra}"]), objects: [extra])
        #expect(idle.conf.nodeTimeout == 5000 && idle.warns("7:40: RedisCluster.spec.redisConfig.additionalRedis"))
    }

    @Test func aSecondPasswordInDynamicConfigIsInDoubt() throws {
        let resource = Resource.redisCluster(
            ["redisConfig: {dynamicConfig: [masterauth other]}"],
            kubernetes: "image: 'quay.io/opstree/redis:v7.2.4', redisSecret: {name: auth, key: password}")
        let clauses = try read(resource).loaded.model.evidence.unread.map(\.clause)
        #expect(clauses.contains("dynamicConfig sets a password beside redisSecret"))
    }

    /// An official image only works if the operator's agent writes the configuration.
    @Test func redisClusterWithAgent() throws {
        let reading = try read(
            Resource.redisCluster(
                ["redisConfig: {maxMemoryPercentOfLimit: 50}"],
                kubernetes: "image: 'redis:7.4', resources: {limits: {memory: 1Gi}}"))
        #expect(reading.conf.nodeTimeout == 15_000)
        #expect(reading.loaded.otherDirectives.last { $0.name == "maxmemory" }?.arguments == ["536870912"])
    }

    @Test(arguments: [
        ("0.19.1", "redis:7.4", true, false), ("0.19.1", "example.com/cache:7.4", false, true),
        ("0.20.0", "redis:7.4", false, true), ("0.19.1", "quay.io/opstree/redis:v7.0.15", false, false),
    ])
    func anotherImageNeedsTheAgent(version: String, image: String, fails: Bool, isUndecided: Bool) throws {
        let pod: String = Resource.operatorPod(image: "quay.io/opstree/redis-operator:v\(version)", on: "w1")
        let resource: String = Resource.redisCluster(Resource.storage, kubernetes: "image: '\(image)'")
        let model: SystemModel = try read(resource, objects: [pod]).loaded.model
        #expect((model.defect == .noCreation) == fails)
        #expect(model.evidence.unread.contains { $0.id == "operator/image" } == isUndecided)
    }

    @Test(arguments: [("cache", false), ("stock", true)])
    func aDefectBelongsToItsOwnResource(name: String, fails: Bool) throws {
        let pod: String = Resource.operatorPod(image: "redis-operator:v0.19.1", on: "w1")
        let stock: String = Resource.redisCluster(kubernetes: "image: 'redis:7.4'").replacing("cache", with: "stock")
        let files = try Resource.model(
            Resource.redisCluster(), objects: [pod, stock],
            environment: "redis: {statefulSet: [\(name)-leader, \(name)-follower]}")
        #expect((try files.read().model.defect != nil) == fails)
    }

    @Test func theOperatorsManifestMayTurnOnTheAgent() throws {
        let pod: String = Resource.operatorPod(image: "redis-operator:v0.26.0", on: "w1").replacing(
            "name: manager,",
            with: "name: manager, env: [{name: FEATURE_GATES, value: GenerateConfigInInitContainer=true}],")
        let resource: String = Resource.redisCluster(Resource.storage, kubernetes: "image: 'redis:7.4'")
        #expect(try read(resource, objects: [pod]).loaded.model.evidence.unread.isEmpty)
    }

    @Test func theFirstReleaseWithAClaimForNodesConfRequiresIt() throws {
        let pod: String = Resource.operatorPod(image: "quay.io/opstree/redis-operator:v0.15.0", on: "w1")
        let fields: [String] = ["persistenceEnabled: true", "storage: {volumeClaimTemplate: \(Resource.claim)}"]
        #expect(try error(Resource.redisCluster(fields), objects: [pod]).contains("nodeConfVolumeClaimTemplate"))
    }

    @Test func leadersWithoutFollowersAreAllMasters() throws {
        let shape = try read(Resource.redisCluster(["redisLeader: {replicas: 6}", "redisFollower: {replicas: 0}"]))
            .loaded.model.shape
        #expect(shape.masters == 6 && shape.nodes == 6)
    }

    // MARK: ValkeyCluster

    @Test func valkeyClusterDefaults() throws {
        let reading = try read(Resource.valkeyCluster(replicas: 2))
        #expect(reading.loaded.model.shape.pairing == [0, 1, 2, 0, 1, 2])
        #expect(reading.deployment.roster.names.prefix(2) == ["valkey-cache-0-0-0", "valkey-cache-1-0-0"])
        #expect(reading.conf.nodeTimeout == 2000 && reading.conf.failoverAtShutdown)
        #expect(reading.conf.replicaValidityFactor == 0 && !reading.conf.allowReplicaMigration)
        #expect(reading.deployment.objects.podDisruptionBudgets.map(\.rule) == [.maxUnavailable(.count(1))])
        #expect(reading.deployment.files[0].identity == .pod)
        #expect(try read(Resource.valkeyCluster(shards: 6, replicas: 0)).loaded.model.shape.masters == 6)
    }

    @Test func valkeyClusterFields() throws {
        let reading = try read(
            Resource.valkeyCluster([
                "config: {cluster-node-timeout: '9000', cluster-manual-failover-timeout: '40500'}",
                "persistence: {size: 1Gi}", "podDisruptionBudget: {mode: Disabled}",
                "resources: {limits: {memory: 1Gi}}", "networking: {tls: {certificate: {secretName: tls}}}",
                "containers: [{name: server, livenessProbe: {failureThreshold: 9}, env: [{name: A, value: b}]}]",
                "scheduling: {node: {spread: {shard: {mode: Required}, primaries: {mode: Preferred}}}, "
                    + "zone: {pinning: {zones: [a, b, c]}}}",
            ]))
        #expect(reading.conf.nodeTimeout == 2000 && reading.warns("7:12: cluster-node-timeout in spec.config has no"))
        #expect(reading.conf.manualFailoverTimeout == 40_500 && reading.pods[0].terminationGraceSeconds == 51)
        #expect(reading.deployment.files[0].identity == .volume && reading.deployment.login.tlsPort == 6379)
        #expect(reading.deployment.objects.podDisruptionBudgets.isEmpty)
        let server = reading.deployment.containers[0]
        #expect(server.livenessProbe?.failureThreshold == 9 && server.livenessProbe?.periodSeconds == 5)
        #expect(server.limits.memoryBytes == 1 << 30)
        #expect(Set(server.variables.map(\.name)).isSuperset(of: ["A", "POD_IP"]))
        #expect(reading.pods.map { $0.nodeSelector["topology.kubernetes.io/zone"] } == ["a", "b", "b", "c", "c", "a"])
        #expect(reading.pods.map(\.topologySpreadConstraints.count) == [1, 0, 1, 0, 1, 0])
        let apart = try #require(reading.pods[2].affinity.podAnti.required.first?.labelSelector)
        #expect(
            reading.deployment.roster.sets.filter { apart.matches($0.template.labels) }.map(\.name)
                == ["valkey-cache-1-0", "valkey-cache-1-1"])
    }

    // MARK: Diagnostics

    @Test func errorsPointIntoTheResource() throws {
        let spread = "scheduling: {zone: {spread: {shard: {mode: Required}, pods: {mode: Required}}}}"
        let cases: [(resource: String, error: String)] = [
            (Resource.redisCluster(kubernetes: ""), "6:21: RedisCluster.spec.kubernetesConfig has no image"),
            (Resource.redisCluster(["redisFollower: {replicas: 2}"]), "7:29: 2 followers for 3 leaders"),
            (Resource.redisCluster(["redisConfig:", "  dynamicConfig:", "  - hz 20", "  - hz many"]), "10:7: "),
            (Resource.redisCluster(["redisLeader: {resources: {limits: {memory: 1GB}}}"]), "7:46: "),
            (Resource.valkeyCluster(shards: 0), "5:11: ValkeyCluster.spec.shards is \"0\""),
            (Resource.valkeyCluster(["config:", "  hz: '20'", "  repl-timeout: soon"]), "9:5: "),
            (Resource.valkeyCluster(["persistence: {}"]), "7:16: ValkeyCluster.spec.persistence has no size"),
            (Resource.valkeyCluster([spread]), "7:63: a second spread over topology.kubernetes.io/zone"),
        ]
        for (resource, expected) in cases {
            let found = try error(resource)
            #expect(found.hasPrefix(expected), "\(found)")
        }
    }

    @Test func unknownFieldsAreReported() throws {
        let reading = try read(Resource.valkeyCluster(["affinity: {}", "persistance: {size: 1Gi}"]))
        #expect(reading.warns("7:3: an unknown field ValkeyCluster.spec.affinity: the pods are simulated without it"))
        #expect(
            reading.warnings.filter { $0.contains("persistance") }.map { $0.hasSuffix("\"persistence\"?") } == [true])
    }

    @Test func findingsPointToTheResource() throws {
        let loaded = try read("# The cache.\n" + Resource.redisCluster()).loaded
        let finding = try #require(loaded.findings.first { $0.rule.id == "lost-identity" })
        #expect(loaded.locations.location(of: finding).description.hasSuffix("kubernetes/resource.yaml:2:1"))
    }

    // MARK: Dumps

    /// The objects that an operator without a preStop hook has created, with leader i on worker i + 1 and its follower
    /// on i + 4.
    private static let dump: [String] = ["leader", "follower"].enumerated().flatMap { index, role -> [String] in
        let owner =
            "ownerReferences: [{apiVersion: redis.redis.opstreelabs.in/v1beta2, kind: RedisCluster, name: cache, "
            + "controller: true}]"
        let labels = "{app: cache-\(role), role: \(role), redis_setup_type: cluster}"
        let containers =
            "containers: [{name: cache-\(role), image: 'quay.io/opstree/redis:v7.0.15', "
            + "env: [{name: SETUP_MODE, value: cluster}]}]"
        let metadata = "metadata: {name: cache-\(role), namespace: data, \(owner)}"
        return [
            "kind: StatefulSet\n\(metadata)\nspec: {replicas: 3, selector: {matchLabels: \(labels)}, "
                + "template: {metadata: {labels: \(labels)}, spec: {\(containers)}}}",
            "kind: PodDisruptionBudget\n\(metadata)\nspec: {maxUnavailable: 1, selector: {matchLabels: \(labels)}}",
        ]
            + (0..<3).map { pod in
                "kind: Pod\nmetadata: {name: cache-\(role)-\(pod), namespace: data, labels: \(labels)}\n"
                    + "spec: {nodeName: w\(3 * index + pod + 1), \(containers)}"
            }
    }

    private static let changed: String = Resource.redisCluster([
        "redisLeader: {terminationGracePeriodSeconds: 45}", "redisConfig: {dynamicConfig: [cluster-node-timeout 3000]}",
    ])

    @Test func runningObjectsWinOverTheirDumpedResource() throws {
        let reading = try read(Self.changed + "status: {state: Ready}\n", objects: Self.dump)
        #expect(reading.pods[0].terminationGraceSeconds == 30)
        #expect(reading.deployment.objects.podDisruptionBudgets.count == 2)
        // Only the resource shows dynamicConfig.
        #expect(reading.conf.nodeTimeout == 3000)
    }

    @Test func changedResourceReplacesTheTemplates() throws {
        let dumped = Resource.redisCluster() + "status: {state: Ready}\n"
        let marked =
            Self.changed.replacing("{name: cache}", with: "{name: cache, annotations: {rehearse/patched: 'true'}}")
            + "status: {state: Ready}\n"
        for (resource, others) in [(Self.changed, []), (marked, []), (Self.changed, [dumped])] {
            let reading = try read(resource, objects: Self.dump + others)
            #expect(reading.pods.map(\.terminationGraceSeconds) == [45, 30] && reading.conf.nodeTimeout == 3000)
            #expect(reading.deployment.objects.podDisruptionBudgets.isEmpty)
            #expect(reading.deployment.roster.namespace == "data")
            #expect(reading.deployment.placement == ["w1", "w2", "w3", "w4", "w5", "w6"])
            #expect(reading.deployment.stops[0].hook.isEmpty)
        }
    }

    /// A running StatefulSet can't get new claim templates, so its pods would mount volumes that don't exist.
    @Test func storageCannotBeAddedToRunningSets() throws {
        let found = try error(Resource.redisCluster(Resource.storage), objects: Self.dump)
        #expect(found.hasPrefix("1:1: RedisCluster cache changes the volumes of StatefulSet cache-leader"), "\(found)")
    }

    // MARK: The operator itself

    @Test func operatorIsSimulatedOnlyIfItCanAct() throws {
        func settings(_ image: String, isReady: Bool = true) throws -> ClusterOperator? {
            let pod = Resource.operatorPod(image: image, on: "w2", isReady: isReady)
            let resource = image.contains("valkey") ? Resource.valkeyCluster() : Resource.redisCluster()
            return try read(resource, objects: [pod]).deployment.clusterOperator
        }
        #expect(
            try settings("example.org/redis-operator:v0.26.0")
                == ClusterOperator(
                    OperatorRelease(.redisOperator, tag: "0.26.0"), repairsAddresses: true, takesOver: false,
                    worker: "w2"))
        #expect(try settings("example.org/redis-operator:v0.21.0")?.repairsAddresses == false)
        #expect(try settings("example.org/redis-operator:v0.26.0", isReady: false) == nil)
        #expect(try settings("example.org/redis-operator:latest")?.release.isKnown == false)
        #expect(try settings("example.org/valkey-operator:v0.4.0")?.repairsAddresses == false)
        let paused = Resource.redisCluster().replacing(
            "{name: cache}", with: "{name: cache, annotations: {rediscluster.opstreelabs.in/skip-reconcile: 'true'}}")
        #expect(try read(paused).deployment.clusterOperator == nil)
        let nameless = try read(Resource.redisCluster(["clusterVersion: v6"]))
        #expect(nameless.deployment.clusterOperator?.repairsAddresses == false)
        let persistent = try read(Resource.valkeyCluster(["persistence: {size: 1Gi}"]))
        #expect(persistent.deployment.clusterOperator?.takesOver == false)
    }
}

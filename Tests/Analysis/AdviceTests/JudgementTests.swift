import Assessment
import ClusterModel
import Kubernetes
import ModelFile
import Statistics
import Survival
import SystemModel
import Testing

@testable import Planning
@testable import Studies

@Suite("A proposal's measures and commands match the simulated change")
struct JudgementTests {
    private static func kubernetes(
        _ name: String = "two-nodes-six-pods", _ change: (inout KubernetesDeployment) throws -> Void
    ) throws -> SystemModel {
        var model = try Models.load(name)
        var deployment = try #require(model.kubernetes)
        try change(&deployment)
        model.deployment = .kubernetes(deployment)
        return model
    }

    private static func part(_ disturbance: Disturbance, _ value: Double, error: Double) -> FalseFailovers.Part {
        let interval = Interval(low: value - error, high: value + error)
        return .init(disturbance: disturbance, perMonth: 10, probability: Estimate(value: value, interval: interval))
    }

    /// Fork and copy-on-write pauses are based on the same simulated strata, so their errors are correlated.
    @Test("Errors from the same simulations add linearly, and independent errors add in quadrature")
    func errors() {
        let alike = FalseFailovers(parts: [
            Self.part(.fork, 0.3, error: 0.03), Self.part(.copyOnWrite, 0.3, error: 0.04),
        ])
        #expect((alike.total.interval.high - alike.total.value - 0.7).magnitude < 1e-9)
        let apart = FalseFailovers(parts: [
            Self.part(.fork, 0.3, error: 0.03), Self.part(.network, 0.3, error: 0.04),
        ])
        #expect((apart.total.interval.high - apart.total.value - 0.5).magnitude < 1e-9)
    }

    @Test("A proposal prints the StatefulSet's whole selector, and keeps preferred anti-affinity")
    func selector() throws {
        let preferred = WeightedPodAffinityTerm(
            weight: 7, term: PodAffinityTerm(labelSelector: LabelSelector(), topologyKey: "zone"))
        let model = try Self.kubernetes { deployment in
            deployment.changeRoster { roster in
                roster.changeSets { set in
                    set.selector = LabelSelector(
                        matchLabels: ["app": "redis", "release": "7"],
                        matchExpressions: [LabelRequirement(key: "tier", operator: .isIn, values: ["cache", "on"])])
                    set.template.spec.affinity.podAnti.preferred = [preferred]
                }
            }
        }
        let lines = [
            "matchLabels: {app: redis, release: \"7\"}", "matchExpressions:",
            "  - {key: tier, operator: In, values: [cache, \"on\"]}", "  - {key: job-name, operator: DoesNotExist}",
        ]
        #expect(
            try Array(model.instructions(.workerPerPod).filter { !$0.hasPrefix("#") }.suffix(4))
                == lines.map { String(repeating: " ", count: 10) + $0 })
        let simulated = try #require(try model.layout(after: .workerPerPod).kubernetes)
        let rules = simulated.roster.sets[0].template.spec.affinity.podAnti
        #expect(rules.preferred == [preferred])
        #expect(rules.required.map(\.labelSelector) == [simulated.roster.sets[0].selector.excludingJobs])
        let budget = try model.instructions(.disruptionBudget)
        #expect(Array(budget.suffix(4)) == lines.map { "    " + $0 })
    }

    @Test("redis-cli commands mention REDISCLI_AUTH unless the container already sets it")
    func password() throws {
        let plain = try Self.kubernetes { _ in }
        for lines in plain.proposals().map({ $0.instructions(for: plain) }) where lines.joined().contains("redis-cli") {
            #expect(lines.count { $0.contains("REDISCLI_AUTH") } == 1, "\(lines)")
        }
        let model = try Self.kubernetes { deployment in
            deployment.containers[0].variables.append(ContainerVariable(name: "REDISCLI_AUTH", source: .other))
        }
        #expect(
            !model.proposals().contains {
                $0.kind != .failback && $0.instructions(for: model).joined().contains("REDISCLI_AUTH")
            })
    }

    @Test("More PersistentVolumes are requested only if they are provisioned manually")
    func volumes() throws {
        func asks(_ model: SystemModel) throws -> Bool {
            try model.instructions(.anotherReplica).contains { $0.contains("more PersistentVolumes") }
        }
        #expect(try asks(Self.kubernetes { _ in }))
        #expect(try !asks(Self.kubernetes { $0.objects.persistentVolumes = [] }))
    }

    @Test("A proposed setting is also written to redis.conf")
    func nextStart() throws {
        let model = try Self.kubernetes { _ in }
        let timeout = Proposals(ClusterState(model)).nodeTimeout(2000)
        #expect(timeout.title == "cluster-node-timeout 2000 instead of 5000")
        #expect(timeout.files == FileChange([.directive(name: "cluster-node-timeout", value: "2000")]))
        #expect(timeout.instructions(for: model).contains { $0.hasPrefix("# in redis.conf: cluster-node-timeout") })
    }

    @Test("With several StatefulSets, each is scaled up and the PDB selects the pods of all")
    func severalSets() throws {
        let model = try Self.kubernetes("../Tests/Fixtures/FixedModels/three-shards") {
            $0.placement = ["a", "b", "c", "a", "b", "c"]
        }
        let grown = try model.instructions(.anotherReplica)
        let scaled = grown.filter { $0.hasPrefix("kubectl scale") }
        #expect(scaled == (0..<3).map { "kubectl scale statefulset/redis-shard-\($0) --replicas=3" })
        #expect(grown.contains { $0.contains("add-node") && $0.contains("redis-shard-2-2 ") })
        let deployment = try #require(try model.layout(after: .anotherReplica).kubernetes)
        #expect(deployment.objects.statefulSets.map(\.replicas) == [3, 3, 3])
        let budget = try model.instructions(.disruptionBudget)
        #expect(budget.dropLast().last?.hasSuffix("{key: shard, operator: In, values: [\"0\", \"1\", \"2\"]}") == true)
    }

    @Test("One StatefulSet per shard, with anti-affinity, keeps each shard on two workers")
    func setPerShard() throws {
        let before = try Self.kubernetes { $0.placement = nil }
        var deployment = try #require(before.kubernetes)
        let sets = (0..<3).map { shard in
            var set = deployment.roster.sets[0]
            set.name += "-shard-\(shard)"
            set.replicas = 2
            set.selector.matchLabels["shard"] = "\(shard)"
            set.template.labels["shard"] = "\(shard)"
            set.template.spec.affinity.podAnti.required = [
                PodAffinityTerm(
                    labelSelector: LabelSelector(matchLabels: ["shard": "\(shard)"]),
                    topologyKey: "kubernetes.io/hostname")
            ]
            return set
        }
        deployment.objects.statefulSets = sets
        let order = [0, 1].flatMap { ordinal in (0..<3).map { PodRoster.Seat(set: $0, ordinal: ordinal) } }
        var after = before
        after.deployment = .kubernetes(
            KubernetesDeployment(
                version: deployment.version, objects: deployment.objects, roster: PodRoster(sets, order: order),
                containers: Array(repeating: deployment.containers[0], count: 3),
                stops: Array(repeating: deployment.stops[0], count: 3), dataOnNFS: true))
        func survived(_ model: SystemModel) -> Double {
            let state = ClusterState(model)
            return state.workers.reduce(0) { $0 + state.survivalProbability(of: [.loseWorker($1)]) }
        }
        #expect(survived(before) < 1 && abs(survived(after) - 1) < 1e-9)
    }

    @Test("A worker's loss is not simulated if no worker is schedulable")
    func noMachine() throws {
        let model = try Self.kubernetes { deployment in
            for index in deployment.objects.nodes.indices { deployment.objects.nodes[index].unschedulable = true }
            deployment.placement = nil
        }
        #expect(try Assessment(model, runs: 1).results(of: .loseWorker, runs: 1).isEmpty)
    }

    @Test("An empty cordoned worker is used before a new one is proposed")
    func idle() throws {
        let model = try Self.kubernetes { deployment in
            var idle = try #require(deployment.objects.nodes.last)
            idle.name = "idle"
            idle.labels["kubernetes.io/hostname"] = "idle"
            idle.unschedulable = true
            // Kubernetes sets this taint while a worker is cordoned.
            idle.taints.append(Taint(key: "node.kubernetes.io/unschedulable", effect: .noSchedule))
            deployment.objects.nodes.append(idle)
        }
        let proposal = try model.proposal(.anotherWorker)
        #expect(
            proposal.title.hasPrefix("Use the cordoned worker idle")
                && proposal.instructions(for: model).contains("kubectl uncordon idle")
        )
    }

    /// A rollout would promote other servers, and a master that has slots refuses CLUSTER REPLICATE.
    @Test("A new worker is filled without restarting masters, and the commands look up node IDs")
    func worker() throws {
        let model = try Models.load("two-nodes-six-pods")
        let worker = try model.instructions(.anotherWorker)
        #expect(!worker.contains { $0.contains("rollout restart") })
        #expect(worker.filter { $0.hasPrefix("kubectl delete pod redis-app-") }.count == 2)
        #expect(worker.contains("kubectl cordon node1 node2"))
        let pairs = try model.instructions(.replicasElsewhere)
        let commands = pairs.filter { $0.contains("CLUSTER REPLICATE") && !$0.hasPrefix("#") }
        #expect(commands.count == 2 && commands.allSatisfy { $0.hasSuffix("CLUSTER MYID)\"") })
    }

    @Test("If the placement is unknown, the scheduler also fills the new worker")
    func workerForNewPods() throws {
        let worker = try Self.kubernetes { $0.placement = nil }.proposal(.anotherWorker)
        #expect(worker.title.hasSuffix("before the pods are created") && worker.steps.count == 1)
    }

    @Test("No command assigns roles while the placement is unknown")
    func noRolesBeforePlacement() throws {
        let model = try Self.kubernetes("../Tests/Fixtures/FixedModels/leaders-and-followers") { $0.placement = nil }
        #expect(Set(model.proposals().map(\.kind)).isDisjoint(with: [.replicasElsewhere, .mastersElsewhere]))
    }

    @Test("A storage outage is simulated with writes, because idle servers would not notice it")
    func storage() throws {
        let idle = try Models.load("two-nodes-six-pods").configured { $0.environment.load = 0 }
        #expect(try Assessment(idle).result(of: .storageStall).runs.allSatisfy { $0.downtime > 20e9 })
    }

    /// The handover makes drains cheaper, and the PDB only serializes them. Each is evaluated for its own effect.
    @Test("The preStop failover hook is judged separately from the PDB")
    func handOver() throws {
        let model = try Models.load("two-nodes-six-pods")
        let budget = try model.instructions(.disruptionBudget)
        #expect(!budget.contains { $0.contains("preStop") })
        // The reference deployment runs Kubernetes 1.17.
        #expect(budget.contains("apiVersion: policy/v1beta1"))
        let planner = try Planner()
        let measures: [Measure] = try planner.model(with: [])
            .downtimes(of: [.deletePod], afterChangeTo: planner.model(with: [.handOver]), runs: 6)
        let outage: Measure = try #require(measures.first)
        #expect(outage.before.value > 5e9 && outage.after.value < 0.5e9)
    }

    /// As many pods as workers, and at most one pod per worker.
    @Test("More replicas come with the workers that they need")
    func roomForReplicas() throws {
        let model = try ThreeZones().load("min-replicas-to-write=1").model
        let proposal = try model.proposal(.anotherReplica)
        #expect(proposal.title == "Run 2 replicas for each master, on 3 more workers")
        #expect(proposal.instructions(for: model).count { $0.hasPrefix("# add worker") } == 3)
        let workers = try Situations(model.layout(after: .anotherReplica)).likeliest.workers.compactMap(\.self)
        #expect(Set(workers).count == 9, "\(workers)")

    }

    /// Six pods on six workers, spread evenly over zones: a third zone takes two of them.
    @Test("A third zone gets one worker for each pod that must run there")
    func thirdZone() throws {
        var zones = ThreeZones()
        zones.names = ["a", "b"]
        zones.podLines =
            "topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone, "
            + "whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: redis}}}]"
        let model = try zones.load().model.scheduled { deployment in
            // A volume that can't leave its zone would keep its pod there.
            for index in deployment.objects.persistentVolumes.indices {
                deployment.objects.persistentVolumes[index].nodeAffinity = nil
            }
            deployment.placement = [1, 2, 3, 6, 4, 5].map { "w\($0)" }
        }
        let proposals = model.proposals().filter { $0.kind == .anotherWorker }
        #expect(proposals.map { $0.title.prefix(52) } == ["Add workers node1 and node2 in a third zone and move"])
        #expect(
            proposals.first?.instructions(for: model).contains {
                $0.hasPrefix("kubectl cordon") && $0.contains("node2")
            } == true)
    }

    @Test("With two workers in separate zones, a new worker is advised in a third zone")
    func zoneForEachWorker() throws {
        let model = try Self.kubernetes { deployment in
            for index in deployment.objects.nodes.indices {
                deployment.objects.nodes[index].labels["topology.kubernetes.io/zone"] = "z\(index)"
            }
        }
        let proposal = try model.proposal(.anotherWorker)
        #expect(proposal.title.contains(" in a third zone and move "))
        #expect(try model.layout(after: .anotherWorker).domainLosses.isEmpty)
    }

    @Test("A loss that violates min-replicas-to-write is fatal, and the advice removes the setting")
    func refusedWrites() throws {
        let model = try Models.load("two-hosts", "min-replicas-to-write=1")
        let planner = try Planner(
            at: "\(Models.directory)/two-hosts", ["environment.redisConf.min-replicas-to-write=1"], runs: 12)
        let refused = try #require(try planner.today.losses().losses.first { $0.verdict == .fails(.writesRefused) })
        let result: FaultResult? = try planner.today.results(of: .loseWorker).first {
            $0.faults.contains(refused.fault)
        }
        #expect(refused.survived.value < 0.5 && result?.obstacle == .tooFewReplicas)
        let proposal = try model.proposal(.minReplicas)
        #expect(proposal.title == "min-replicas-to-write 0 instead of 1")
        let after = Assessment(try planner.model(with: [.minReplicas]))
        #expect(try after.losses().losses.contains { $0.survived.value == 1 })
    }
}

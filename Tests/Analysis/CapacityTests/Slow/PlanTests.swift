import DiscreteEvent
import Foundation
import Kubernetes
import ModelFile
import SavedText
import Settings
import Statistics
import SystemModel
import Testing

@testable import Capacity
@testable import CapacityTests

@Suite("Sizing the reference deployment")
struct PlanTests {
    /// Without requests the simulation, which takes seconds, is skipped. Memory and file limits don't need it.
    static func quiet(_ demand: inout Demand) {
        demand.reads.value = 0
        demand.writes.value = 0
    }

    static func limit(_ name: LimitUse.Name, _ model: CapacityModel) throws -> LimitUse {
        try #require(model.limits(model.demand).first { $0.name == name })
    }

    @Test("Servers, roles and workers are those of the model, and keys are shared by slots")
    func site() throws {
        let model = try ReferenceCapacity.model { $0.hottestShard = 1 }
        let uses = model.uses(model.demand)
        #expect(uses.map(\.server.name) == (0..<6).map { "redis-app-\($0)" })
        #expect(uses.map(\.server.isMaster) == [true, true, true, false, false, false])
        let workers = uses.map { model.site.workers[$0.server.worker ?? 9].name }
        #expect(workers == ["node1", "node2", "node2", "node1", "node2", "node1"])
        #expect((uses[..<3].reduce(0) { $0 + $1.keys } - model.demand.keys.value).magnitude < 1)
        #expect(uses[0].keys == uses[3].keys)
        #expect(uses[3].reads == 0 && uses[3].writes == uses[0].writes)
    }

    @Test("One master may own all slots")
    func oneOwner() throws {
        let model = try ReferenceCapacity.model { Self.quiet(&$0) }
        var system = model.model
        system.initialState.slots = [nil, 0...16383, nil]
        let owned = CapacityModel(system, directives: model.directives, volumeBytes: nil, demand: model.demand)
        #expect(owned.shardShares == [0, 1, 0])
        #expect(CapacityPlan(owned, seed: 1, runCount: 2).limits.allSatisfy { !$0.factor.isNaN })
    }

    @Test("After a worker's loss its masters' replicas take over, and a shard entirely on it is lost")
    func workerLost() throws {
        let model = try ReferenceCapacity.model()
        // node2 has masters 1 and 2 and the replica of master 1.
        let left = model.site.servers(without: [1])
        #expect(left.map(\.name) == ["redis-app-0", "redis-app-3", "redis-app-5"])
        #expect(left.map(\.isMaster) == [true, false, true])
        #expect(model.site.shardsLost(without: [1]) == 1)
    }

    @Test("A lost worker's pods move to another worker only if their volumes can follow")
    func volumesThatStay() throws {
        let scratch = FileManager.default.temporaryDirectory.appending(path: "rehearse-volumes-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: scratch) }
        try FileManager.default.copyItem(
            at: ReferenceCapacity.models.appending(path: "two-nodes-six-pods"), to: scratch)
        /// The bytes that move to node2 with the pods of node1.
        func arriving() throws -> Double {
            let model = try ReferenceCapacity.model(scratch.path)
            let other = model.situations(model.demand, model.uses(model.demand), without: [0])[1]
            return other.largestWithAll - other.largest
        }
        #expect(try arriving() > 0)
        let file = scratch.appending(path: "kubernetes/redis-pv.yaml")
        let home = "{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]}"
        let tied = try String(contentsOf: file, encoding: .utf8).replacingOccurrences(
            of: "  nfs:", with: "  nodeAffinity: {required: {nodeSelectorTerms: [\(home)]}}\n  nfs:")
        try tied.write(to: file, atomically: true, encoding: .utf8)
        #expect(try arriving() == 0)
    }

    @Test("Pods that required anti-affinity keeps off all other workers add no load to them")
    func podsThatStayApart() throws {
        let scratch = FileManager.default.temporaryDirectory.appending(path: "rehearse-apart-\(UUID().uuidString)")
        defer { try? FileManager.default.removeItem(at: scratch) }
        try FileManager.default.copyItem(
            at: ReferenceCapacity.models.appending(path: "two-nodes-six-pods"), to: scratch)
        let file = scratch.appending(path: "kubernetes/redis.yaml")
        let text = try String(contentsOf: file, encoding: .utf8)
        #expect(text.contains("preferredDuringSchedulingIgnoredDuringExecution"))
        let term = "{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: redis}}}"
        let apart = "requiredDuringSchedulingIgnoredDuringExecution: [\(term)]"
        let place = "          preferredDuringSchedulingIgnoredDuringExecution"
        try text.replacingOccurrences(of: place, with: "          \(apart)\n\(place)")
            .write(to: file, atomically: true, encoding: .utf8)
        let model = try ReferenceCapacity.model(scratch.path)
        let other = model.situations(model.demand, model.uses(model.demand), without: [0])[1]
        #expect(other.pods > 0 && other.largestWithAll == other.largest)
    }

    @Test("The AOF needs its largest size, a new base and a snapshot beside it: three times the dataset and more")
    func volume() throws {
        let model = try ReferenceCapacity.model()
        let files = model.uses(model.demand)[0].files
        let largest = max(64.0 * 1_048_576, 2 * files.snapshot)
        #expect(files.largestAppendOnly == largest)
        #expect(files.rewritePeak >= largest + 2 * files.snapshot)
        let limit = try Self.limit(.volume, model)
        #expect(limit.capacity == 200_000_000)
        #expect(limit.kind == .agreed)
        let never = try ReferenceCapacity.model(set: ["auto-aof-rewrite-percentage=0"])
        #expect(try Self.limit(.volume, never).use == .infinity)
        let without = try ReferenceCapacity.model(set: ["appendonly=no", "save="])
        #expect(without.uses(without.demand)[0].files.growth == 0)
    }

    @Test("Limits in redis.conf and in the manifest are compared with the right amounts")
    func directives() throws {
        let model = try ReferenceCapacity.model(set: ["maxmemory=50mb"])
        let limit = try Self.limit(.maxMemory, model)
        #expect(limit.capacity == 52_428_800)
        #expect(limit.use == model.uses(model.demand).map(\.memory.used).max())
        #expect(limit.consequence.contains("OOM"))
        let request = try Self.limit(.memoryRequest, model)
        #expect(request.capacity == 104_857_600)
        #expect(request.use > limit.use)
        #expect(!model.limits(model.demand).contains { $0.name == .memoryLimit })
        let small = try ReferenceCapacity.model(set: ["client-output-buffer-limit=replica 1mb 0 0"])
        #expect(try Self.limit(.resyncBuffer, small).capacity == 1_048_576)
    }

    @Test("A value that redis-server would reject is an error with its location")
    func refusedDirective() throws {
        let error = #expect(throws: ModelError.self) { try ReferenceCapacity.model(set: ["maxmemory=lots"]) }
        #expect(error?.description.contains("--set maxmemory=lots: maxmemory lots") == true)
    }

    @Test("Memory is itemised, and is higher while a child process runs")
    func memory() throws {
        let model = try ReferenceCapacity.model()
        let use = model.uses(model.demand)[0]
        let steady = use.memory.stack(.steady).resident
        #expect(steady > use.memory.used)
        for state in [MemoryState.doubling, .rewrite, .snapshot, .resync] {
            #expect(use.memory.stack(state).resident > steady, "\(state)")
        }
        // A hundred times the write rate copies more pages, but never more than exist.
        var busy = use.memory
        busy.writesPerSecond *= 1e9
        let copied = try #require(busy.stack(.rewrite).parts.first { $0.name == "copy on write" }).bytes
        #expect(copied < busy.heap)
        #expect(copied > busy.heap * 0.5)
    }

    /// The factor of `maxclients` multiplies the connections too, and the other factors don't. So each limit is checked
    /// with the growth that matches its factor.
    @Test("Growing keys, load and connections reach their limits at the calculated time", arguments: [false, true])
    func growth(ofConnections: Bool) throws {
        let model = try ReferenceCapacity.model { demand in
            demand.keys.growth = .linear(perMonth: demand.keys.value)
            demand.writes.growth = .linear(perMonth: demand.writes.value)
            demand.reads.growth = .linear(perMonth: demand.reads.value)
            if ofConnections { demand.connections.growth = .linear(perMonth: demand.connections.value) }
        }
        let plan = CapacityPlan(model, seed: 1, runCount: 2)
        let clients = try #require(plan.limits.first { $0.limit.name == .clients })
        #expect((clients.months != nil) == ofConnections)
        let others = plan.limits.filter { $0.limit.kind == .hard && $0.factor.isFinite && $0.limit.name != .clients }
        for limit in ofConnections ? [clients] : others {
            let months = try #require(limit.months)
            // After m months there is 1 + m times as much.
            #expect((months + 1 - limit.factor).magnitude < 0.01 * limit.factor, "\(limit.limit.name)")
        }
        let ratios = plan.limits.map(\.factor)
        #expect(ratios == ratios.sorted())
        #expect(plan.isEnough == true)
    }

    @Test("A limit that is exceeded today is reported, even if the workload shrinks", arguments: [false, true])
    func exceeded(shrinks: Bool) throws {
        let model = try ReferenceCapacity.model(set: ["maxmemory=2mb"]) { demand in
            Self.quiet(&demand)
            guard shrinks else { return }
            demand.keys.growth = .compound(perMonth: -0.5)
            demand.connections.growth = .compound(perMonth: -0.5)
        }
        let plan = CapacityPlan(model, seed: 1, runCount: 2)
        #expect(plan.isEnough == false)
        let limit = try #require(plan.limits.first { $0.limit.kind == .hard })
        #expect(limit.limit.name == .maxMemory && limit.isExceeded && limit.months == 0)
    }

    @Test("Commits are counted under every policy, and those of snapshots without an AOF")
    func commits() throws {
        func commits(_ set: String..., writes: Double = 300) throws -> Double {
            let model = try ReferenceCapacity.model(set: set) { demand in
                demand.writes.value = writes
                demand.hottestShard = 1
            }
            return model.commitsPerSecond(model.uses(model.demand))
        }
        let children = try commits("appendfsync=no")
        let everySecond = try commits("appendfsync=everysec") - children
        #expect((everySecond - 6).magnitude < 0.001)
        #expect(try commits("appendfsync=always") - children > everySecond)
        // A disk's commit time limits its commit rate, however much is written.
        let most = 1e9 / (try ReferenceCapacity.model()).model.environment.nfs.commit.mean
        let busiest = try commits("appendfsync=always", writes: 1e5) - commits("appendfsync=no", writes: 1e5)
        #expect((busiest / most - 1).magnitude < 0.001)
        #expect(try commits("appendonly=no", "save=60 1", writes: 3) > 0)
    }

    @Test("Hundreds of servers on dozens of workers are sized in seconds", .timeLimit(.minutes(1)))
    func large() throws {
        let directory = ReferenceCapacity.models.appending(path: "six-processes").path
        let loaded = try ModelReader.read(
            directory: directory, overrides: ["cluster.masters=200", "cluster.replicas-per-master=1"])
        var system = loaded.model
        guard case .processes(var processes) = system.deployment else {
            Issue.record("the servers are not on hosts")
            return
        }
        processes.hosts = (0..<40).map { "host\($0)" }
        processes.placement = (0..<400).map { $0 % 40 }
        system.deployment = .processes(processes)
        let demand = try DemandReader.read(
            ReferenceCapacity.models.appending(path: "two-nodes-six-pods/demand.yaml").path)
        let model = CapacityModel(
            system, directives: try loaded.sizingDirectives(), volumeBytes: nil, demand: demand)
        let limits = LimitForecast.all(of: model)
        #expect(limits.contains { $0.limit.name == .networkAfterLoss })
        #expect(model.workers(model.uses(demand)).allSatisfy { $0.situations.count == 40 })
    }

    @Test("The volumes allow six pods, and the cores forty")
    func fit() throws {
        let plan = CapacityPlan(try ReferenceCapacity.model { Self.quiet(&$0) }, seed: 1, runCount: 2)
        #expect(plan.fits.map(\.lost) == [nil, "node1", "node2"])
        #expect(plan.fits[0].pods.most == 6)
        // Each pod requests 100m, on two workers with 2 cores. Memory (100Mi of 4Gi) would allow 40 pods on each.
        #expect(plan.fits.map(\.podsWithVolumes.most) == [40, 20, 20])
        #expect(plan.fits[0].podsWithVolumes.reason?.contains("Insufficient cpu") == true)
    }

    @Test("A brief plan has the same limits, and schedules only the cluster's own pods")
    func brief() throws {
        let model = try ReferenceCapacity.model { $0.reads.value = 30 }
        let plans = [false, true].map { CapacityPlan(model, seed: 1, runCount: 1, isBrief: $0) }
        #expect(plans[0].limits.map(\.factor) == plans[1].limits.map(\.factor))
        #expect(plans[1].answers.map(\.situation) == [.asToday])
        #expect(plans[1].fits.map(\.podsWithVolumes.most) == [6])
    }

    @Test("Every limit is where a plain bisection finds it")
    func limitsByBisection() throws {
        let model = try ReferenceCapacity.model()
        for forecast in LimitForecast.all(of: model) {
            func exceeds(_ amounts: Demand) -> Bool {
                model.limits(amounts).contains { $0.name == forecast.limit.name && $0.ratio > 1 }
            }
            let factor = Bisection.first(in: 1e-6...1e6, within: 1 + 1e-9) {
                exceeds(
                    forecast.limit.name == .clients ? model.demand.withClients(times: $0) : model.demand.scaled(by: $0))
            }
            let months = LimitForecast.firstMonth { exceeds(model.demand.after(months: $0)) }
            #expect(abs(1 / forecast.factor - 1 / (factor ?? .infinity)) <= 1e-8 / forecast.factor)
            #expect(abs((forecast.months ?? -1) - (months ?? -1)) < 1e-5, "\(forecast.limit.name)")
        }
    }

    @Test("The search for a limit takes few steps on a smooth ratio, and finds a jump too")
    func firstExcess() throws {
        var positions: Set<Double> = []
        let smooth = LimitForecast.firstExcess(in: 1e-6...1e6) { position in
            positions.insert(position)
            return position * position / 7
        }
        #expect(abs(try #require(smooth) / 7.0.squareRoot() - 1) < 2e-9 && positions.count <= 18)
        let jump = LimitForecast.firstExcess(in: 1e-6...1e6) { $0 < 3 ? $0 / 10 : $0 }
        #expect(abs(try #require(jump) / 3 - 1) < 2e-9)
        #expect(LimitForecast.firstExcess(in: 1...9) { _ in 2 } == 1)
        #expect(LimitForecast.firstExcess(in: 1...9) { _ in 1 } == nil)
    }

    @Test("The highest traffic is the same whether or not its search begins at a similar cluster's")
    func requestForecast() throws {
        let today = try #require(RequestForecast(try ReferenceCapacity.model(), seed: 1))
        let same = try #require(RequestForecast(try ReferenceCapacity.model(), seed: 1, near: today))
        #expect(same.highestTraffic == today.highestTraffic)
        let strict = try ReferenceCapacity.model { $0.expectations.latency = 0.0003 }
        let alone = try #require(RequestForecast(strict, seed: 1))
        let near = try #require(RequestForecast(strict, seed: 1, near: today))
        #expect(alone.highestTraffic < 0.9 * today.highestTraffic)
        #expect(abs(near.highestTraffic - alone.highestTraffic) <= 0.05 * alone.highestTraffic)
    }

    @Test("A lost worker takes no pods, not even those that tolerate a cordon")
    func fitWithTolerations() throws {
        var deployment = try #require(try ReferenceCapacity.model().model.kubernetes)
        deployment.changeRoster { roster in
            roster.changeSets { $0.template.spec.tolerations = [Toleration(operator: .exists)] }
        }
        let fits = PodFit.all(deployment, workers: ["node1"], seed: 1)
        #expect(fits[0].podsWithVolumes.most - fits[1].podsWithVolumes.most == 20)
    }

    @Test("Room for more pods of other sets does not hide a pod that stays pending")
    func fitOfSeveralSets() throws {
        let shards = ReferenceCapacity.models.deletingLastPathComponent().appending(
            path: "Tests/Fixtures/FixedModels/three-shards"
        )
        .path
        var deployment = try #require(try ReferenceCapacity.model(shards).model.kubernetes)
        for index in deployment.objects.nodes.indices { deployment.objects.nodes[index].allocatablePods = 5 }
        deployment.changeRoster { roster in
            roster.changeSets { set in
                if set.name == "redis-shard-0" { set.template.spec.nodeSelector = ["kubernetes.io/hostname": "a"] }
            }
        }
        let fits = PodFit.all(deployment, workers: ["a", "b"], seed: 1)
        #expect(fits[0].pods.least > 6 && fits[1].pods.most == 4 && fits[2].pods.least > 6)
        #expect(fits[1].pods.reason?.contains("selector") == true)
    }

    @Test("The same seed gives the same plan, and servers without Kubernetes are sized too")
    func others() throws {
        let (one, other) = (try ReferenceCapacity.model("six-on-nfs"), try ReferenceCapacity.model("six-on-nfs"))
        let plans = [one, other].map { CapacityPlan($0, seed: 3, runCount: 2) }
        #expect(plans[0].limits.map(\.factor) == plans[1].limits.map(\.factor))
        #expect(plans[0].fits.isEmpty)
        #expect(plans[0].limits.contains { $0.limit.name == .storageCommits })
        let local = CapacityPlan(try ReferenceCapacity.model("six-processes") { Self.quiet(&$0) }, seed: 1, runCount: 2)
        #expect(!local.limits.contains { $0.limit.name.rawValue.hasPrefix("storage.") })
    }

    @Test("Hosts with unknown resources are not assumed to be large enough")
    func hosts() throws {
        let loaded = try ModelReader.read(directory: ReferenceCapacity.models.appending(path: "six-processes").path)
        var demand = try DemandReader.read(
            ReferenceCapacity.models.appending(path: "two-nodes-six-pods/demand.yaml").path)
        Self.quiet(&demand)
        func plan(_ resources: HostResources) throws -> CapacityPlan {
            var system = loaded.model
            guard case .processes(var processes) = system.deployment else { throw CancellationError() }
            processes.resources[processes.hosts[0]] = resources
            system.deployment = .processes(processes)
            let model = CapacityModel(
                system, directives: try loaded.sizingDirectives(), volumeBytes: nil, demand: demand)
            return CapacityPlan(model, seed: 1, runCount: 2)
        }
        let silent = try plan(HostResources())
        #expect(silent.isEnough == nil && silent.unknown == [.memory, .cores, .disk])
        let ample = HostResources(memoryBytes: 64e9, cores: 16, diskBytes: 1e12)
        #expect(try plan(ample).isEnough == true)
        for (small, name) in [
            (HostResources(memoryBytes: 1e6, cores: 16, diskBytes: 1e12), LimitUse.Name.workerMemory),
            (HostResources(memoryBytes: 64e9, cores: 16, diskBytes: 1e6), .disk),
        ] {
            let plan = try plan(small)
            #expect(plan.isEnough == false && plan.limits.contains { $0.limit.name == name && $0.isExceeded })
        }
    }
}

import Assessment
import Kubernetes
import Randomness
import Survival
import SystemModel

/// Gives each year its first layout, and asks the scheduler whenever a pod is recreated. Servers without Kubernetes
/// never move.
final class PodPlacer {
    private struct Start {
        let layout: Layout
        let volumes: Rescheduler.Volumes?
    }

    let upgrade: UpgradeProcedure
    /// By worker: it takes no new pods.
    var isClosed: [Bool]
    private let isCordonedToday: [Bool]
    /// A PodDisruptionBudget lets pods leave a worker only one at a time.
    private let evictsOneAtATime: Bool
    private var scheduler: Rescheduler?
    /// The layouts with which the years begin in turn, and the index of this year's.
    private let starts: [Start]
    private var current = 0

    /// The number of pods scheduled so far, and of those that the cache could not answer.
    private(set) var placements = 0
    var evaluations: Int { scheduler?.evaluations ?? 0 }

    init(_ topology: FixedTopology) {
        let state = topology.state
        let kubernetes = topology.state.kubernetes
        upgrade = UpgradeProcedure(state.model)
        isCordonedToday = kubernetes?.objects.nodes.map(\.unschedulable) ?? topology.workerNames.map { _ in false }
        isClosed = isCordonedToday
        evictsOneAtATime = kubernetes?.hasPDB ?? false
        let scheduler = kubernetes.map { Rescheduler(objects: $0.objects, roster: $0.roster, version: $0.version) }
        self.scheduler = scheduler
        starts = Self.sample(state.situations, count: SampleSize(state.model).isLarge ? 4 : 32).map { situation in
            let workers = state.servers.indices.map { situation.workers[$0] ?? state.servers[$0].worker.value }
            let layout = Layout(
                workerOfServer: workers.map { $0.flatMap(topology.workerNames.firstIndex) ?? -1 },
                masters: situation.masters, isAway: topology.workerNames.map { _ in false },
                shards: topology.shards)
            return Start(layout: layout, volumes: scheduler?.volumes(placedAt: workers))
        }
    }

    /// Situations at evenly spaced quantiles, if the scheduler places the pods.
    private static func sample(_ situations: Situations, count: Int) -> [Situation] {
        guard situations.all.count > 1 else { return [situations.likeliest] }
        var sample: [Situation] = []
        var cumulativeProbability: Double = 0
        for weighted in situations.all {
            cumulativeProbability += weighted.probability
            while sample.count < count, (Double(sample.count) + 0.5) / Double(count) <= cumulativeProbability {
                sample.append(weighted.situation)
            }
        }
        return sample
    }

    /// Starts a year: undoes the last year's `close` calls, and selects the volumes that `place` uses.
    func begin(year: Int) -> Layout {
        current = year % starts.count
        isClosed = isCordonedToday
        return starts[current].layout
    }

    func close(_ worker: Int) { isClosed[worker] = true }

    /// A worker that is cordoned today stays so.
    func open(_ worker: Int) { isClosed[worker] = isCordonedToday[worker] }

    /// Recreates a pod, which gets worker -1 if it stays Pending, and relinks its shard. Does nothing without
    /// Kubernetes.
    func place(_ pod: Int, in layout: inout Layout, random: inout RandomStream) {
        guard let volumes = starts[current].volumes else { return }
        placements += 1
        let node = scheduler?.node(
            for: pod, nodeOfPod: layout.workerOfServer, isClosed: isClosed, volumes: volumes, random: &random)
        layout.workerOfServer[pod] = node ?? -1
        relink(pod, in: &layout)
    }

    /// The restart of a pod makes the replicas of its shard look for their master again.
    func relink(_ pod: Int, in layout: inout Layout) {
        guard starts[current].volumes != nil, layout.shardOfServer[pod] >= 0 else { return }
        for server in layout.shards[layout.shardOfServer[pod]] { layout.isStopped[server] = false }
    }

    /// Evicts a worker's pods in random order, and returns whether one of them stays Pending.
    ///
    /// - Parameter isReplaced: a new worker takes this one's place and index, so the pods may land there again.
    func drain(_ worker: Int, isReplaced: Bool, in layout: inout Layout, random: inout RandomStream) -> Bool {
        let pods = random.shuffled(layout.workerOfServer.indices.filter { layout.workerOfServer[$0] == worker })
        if !isReplaced { close(worker) }
        if isReplaced || !evictsOneAtATime { for pod in pods { layout.workerOfServer[pod] = -1 } }
        for pod in pods { place(pod, in: &layout, random: &random) }
        return pods.contains { layout.workerOfServer[$0] < 0 }
    }
}

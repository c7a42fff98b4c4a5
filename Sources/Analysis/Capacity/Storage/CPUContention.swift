import Kubernetes
import Randomness
package import SystemModel

/// A worker whose pods want more CPU than it has, as seen by one always-busy thread: a server that loads its dataset,
/// or a child that writes one.
///
/// On a saturated worker, each busy cgroup gets CPU in proportion to its weight, plus any that the others leave unused
/// (kernel/sched/fair.c, calc_group_shares).
///
/// All pods without requests or limits share one weight: 1/40 of a requested core's with cgroup v2, and 1/500 with
/// cgroup v1. Beside busy cgroups with 1/2, 3/4 and 9/10 of all weights, Redis 7.0.15 took 2.13, 3.90 and 9.89 times
/// as long to load 800,000 keys.
struct OverloadedWorker {
    /// The allocatable CPU, in millicores.
    let allocatableMilli: Int
    let version: KubernetesVersion
    /// The total CPU request of its pods, in millicores.
    private(set) var requested = 0
    private var pods = 0
    /// Totals of the pods in each QoS class's cgroup.
    private var burstable = (requested: 0, weight: 0)
    private var bestEffortWeight = 0
    private var guaranteedWeight = 0

    init(allocatableMilli: Int, _ version: KubernetesVersion) {
        self.allocatableMilli = allocatableMilli
        self.version = version
    }

    mutating func add(_ pod: PodSpec) { add(request: pod.requests(version).cpuMilli, pod.qualityOfService) }

    private mutating func add(request milli: Int, _ quality: QualityOfService) {
        let weight = version.cpuShares(ofRequest: milli)
        requested &+= milli
        pods += 1
        switch quality {
        case .guaranteed: guaranteedWeight += weight
        case .burstable: burstable = (burstable.requested &+ milli, burstable.weight + weight)
        case .bestEffort: bestEffortWeight += weight
        }
    }

    /// Assumes that unlisted pods have requested all remaining CPU.
    mutating func fill() {
        let unrequested = allocatableMilli &- requested
        if unrequested > 0 { add(request: unrequested, .burstable) }
    }

    /// The fraction of a core that the thread gets.
    ///
    /// - Parameters:
    ///   - pod: the thread's pod, which must already be on this worker.
    ///   - busy: the fraction of the CPU that the other pods try to use, 0 ... 1.
    func share(of pod: PodSpec, busy: Double) -> Double {
        let weight = Double(version.cpuShares(ofRequest: pod.requests(version).cpuMilli))
        // Guaranteed pods compete directly with the Burstable and the BestEffort cgroup. Each of those two divides its
        // CPU among its pods by their weights.
        let burstableGroupWeight = burstable.weight > 0 ? version.cpuShares(ofRequest: burstable.requested) : 0
        let bestEffortGroupWeight = bestEffortWeight > 0 ? version.cpuShares(ofRequest: 0) : 0
        let totalWeight = Double(guaranteedWeight + burstableGroupWeight + bestEffortGroupWeight)
        let weightFraction =
            switch pod.qualityOfService {
            case .guaranteed: weight / totalWeight
            case .burstable: Double(burstableGroupWeight) / totalWeight * weight / Double(burstable.weight)
            case .bestEffort: Double(bestEffortGroupWeight) / totalWeight * weight / Double(bestEffortWeight)
            }
        let cores = Double(allocatableMilli) / 1000
        let idleFraction = pods > 1 ? 1 - busy : 1
        return min(1, max(cores * idleFraction, cores * weightFraction))
    }
}

extension KubernetesDeployment {
    /// The fraction of a core that the most starved server gets while it is busy.
    ///
    /// - Parameter busy: the fraction of the workers' CPU that the other pods try to use, 0 ... 1.
    package func coreShare(besideBusy busy: Double) -> Double {
        guard busy > 0 else { return 1 }
        guard let placement = defaultPlacement else { return coreShareIfSpreadEvenly(besideBusy: busy) }
        var workers = workers(with: placement)
        if !listsOthers { for name in workers.keys { workers[name]?.fill() } }
        return placement.enumerated().compactMap { pod, node in
            node.flatMap { workers[$0] }?.share(of: spec(of: pod), busy: busy)
        }.min() ?? 1
    }

    private func coreShareIfSpreadEvenly(besideBusy busy: Double) -> Double {
        let templates = roster.sets.map(\.template.spec)
        let workers = workers(with: [])
        let podsPerWorker = (roster.seats.count + workers.count - 1) / max(workers.count, 1)
        let shares = workers.values.flatMap { worker in
            templates.map { pod in
                var worker = worker
                for _ in 0..<podsPerWorker { worker.add(pod) }
                worker.fill()
                return worker.share(of: pod, busy: busy)
            }
        }
        return shares.min() ?? 1
    }

    /// Whether the files list any pods besides the cluster's own. They often cover only one namespace.
    package var listsOthers: Bool { objects.pods.contains { !$0.isFinished && $0.nodeName != nil && !roster.owns($0) } }

    /// The value of pods × pods × nodes above which computing a placement takes too long.
    private static let maxWork = 2_000_000

    /// The worker of each pod: from the model, or else the scheduler's first placement, since identical workers are
    /// equally crowded. Nil if that would take too long; the servers are then assumed to be spread evenly.
    fileprivate var defaultPlacement: [String?]? {
        if let placement { return placement }
        guard roster.seats.count * roster.seats.count * objects.nodes.count <= Self.maxWork else { return nil }
        var sampler = PlacementSampler(placementStudy)
        var choice = RandomStream(seed: 1, runNumber: 0, purpose: .scheduler, entity: 0)
        var binding = RandomStream(seed: 1, runNumber: 0, purpose: .volumeBinding, entity: 0)
        return sampler.draw(choice: &choice, binding: &binding).assignment.map(\.node)
    }

    private func spec(of pod: Int) -> PodSpec { roster.set(of: pod).template.spec }

    private func workers(with placement: [String?]) -> [String: OverloadedWorker] {
        let empty = objects.nodes.map {
            ($0.name, OverloadedWorker(allocatableMilli: $0.allocatable.cpuMilli, version))
        }
        var workers = Dictionary(empty) { first, _ in first }
        for pod in objects.pods where !pod.isFinished && !roster.owns(pod) {
            if let node = pod.nodeName { workers[node]?.add(pod.spec) }
        }
        for (pod, node) in placement.enumerated() {
            if let node { workers[node]?.add(spec(of: pod)) }
        }
        return workers
    }

    /// Whether the CPU requests on every worker fit its allocatable CPU.
    fileprivate var hasRoom: Bool {
        workers(with: defaultPlacement ?? []).values.allSatisfy { $0.requested <= $0.allocatableMilli }
    }
}

/// The CPU setting that lets a server load at full single-thread speed, or as close to it as the workers have room for.
package struct ProcessorRise: Sendable {
    /// The current and the proposed value, in millicores; nil if no change is needed.
    package typealias Change = (now: Int, then: Int)

    package private(set) var limit: Change?
    package private(set) var request: Change?
    package private(set) var deployment: KubernetesDeployment
    /// The fraction of a core that a server gets after the change.
    package private(set) var cores: Double

    /// One core, in millicores.
    private static let core = 1000
    /// Requests are tried in multiples of this many millicores.
    private static let step = 100

    /// Nil if a server already gets a full core, or if no change would give it more CPU.
    ///
    /// - Parameter busy: the fraction of the workers' CPU that the other pods try to use, 0 ... 1.
    package init?(_ deployment: KubernetesDeployment, besideBusy busy: Double) {
        self.deployment = deployment
        // The placement is computed once: the pods stay where they are.
        if busy > 0 { self.deployment.placement = deployment.defaultPlacement }
        let coresBefore = self.deployment.cores(besideBusy: busy)
        if let lowestLimit = deployment.containers.compactMap(\.limits.cpuMilli).min(), lowestLimit < Self.core {
            limit = (lowestLimit, Self.core)
            self.deployment.changeServers { $0.limitToCore() }
        }
        cores = self.deployment.cores(besideBusy: busy)
        if cores < 1 { raiseRequest(besideBusy: busy) }
        if cores <= coresBefore { return nil }
        self.deployment.placement = deployment.placement
    }

    private mutating func raiseRequest(besideBusy busy: Double) {
        let currentRequest = deployment.containers.map { $0.requests.cpuMilli ?? 0 }.min() ?? 0
        let baseDeployment = deployment
        for milli in stride(from: (currentRequest / Self.step + 1) * Self.step, through: Self.core, by: Self.step) {
            var raised = baseDeployment
            raised.changeServers { $0.requests.cpuMilli = max($0.requests.cpuMilli ?? 0, milli) }
            guard raised.hasRoom else { return }
            let share = raised.cores(besideBusy: busy)
            guard share > cores else { continue }
            request = (currentRequest, milli)
            deployment = raised
            cores = share
            if share >= 1 { return }
        }
    }
}

extension KubernetesDeployment {
    /// The fraction of a core that a server gets while loading, given its CPU limit and its busy neighbours.
    package func cores(besideBusy busy: Double) -> Double {
        min(coreLimit ?? 1, coreShare(besideBusy: busy))
    }

    /// Changes the server's container in each set.
    fileprivate mutating func changeServers(_ change: (inout Container) -> Void) {
        let servers = zip(roster.sets, containers).map { (set: $0.name, container: $1.name) }
        for index in containers.indices { change(&containers[index]) }
        changeRoster { roster in
            roster.changeSets { set in
                let name = servers.first { $0.set == set.name }?.container
                for index in set.template.spec.containers.indices
                where set.template.spec.containers[index].name == name {
                    change(&set.template.spec.containers[index])
                }
            }
        }
    }
}

extension Container {
    /// Raises the CPU limit to one core. An omitted request would rise with the limit, so it is set to the old limit.
    fileprivate mutating func limitToCore() {
        guard let limit = limits.cpuMilli, limit < 1000 else { return }
        requests.cpuMilli = requests.cpuMilli ?? limit
        limits.cpuMilli = 1000
    }
}

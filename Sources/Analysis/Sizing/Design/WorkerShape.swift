import Capacity
import SystemModel

/// The size of the workers of a new cluster.
package struct WorkerShape: Sendable, Equatable {
    package struct Machine: Sendable, Equatable {
        package let cores: Int
        package let gibibytes: Int
    }

    /// The allocatable resources.
    package let cores: Double
    package let bytes: Double
    /// The size under which it is sold; nil if the user has stated an allocatable size.
    package let machine: Machine?

    private static let machines: [Machine] = [2, 4, 8, 16, 32, 64].flatMap { (cores: Int) -> [Machine] in
        [2, 4, 8].map { Machine(cores: cores, gibibytes: cores * $0) }
    }

    /// The common shapes, the smallest first. A stated size selects the machines that just reach it.
    static func choices(cores: Double?, bytes: Double?) -> [WorkerShape] {
        var matching: [Machine] = machines
        for (stated, size) in [(cores, \Machine.cores), (bytes.map { $0 / 0x1p30 }, \Machine.gibibytes)] {
            guard let stated else { continue }
            let sizes: [Int] = matching.map { $0[keyPath: size] }.sorted()
            let nearest: Int? = sizes.first { Double($0) >= stated } ?? sizes.last
            matching.removeAll { $0[keyPath: size] != nearest }
        }
        let shapes: [WorkerShape] = matching.map { machine in
            // An estimate: the system and the kubelet reserve 0.1 cores plus 1 %, and 1 GiB plus 8 %.
            let freeTenthsOfCore: Int = machine.cores * 99 / 10 - 1
            let freeGibibytes: Int = min(machine.gibibytes * 92 / 100 - 1, allocatableOnAKS(of: machine))
            return WorkerShape(
                cores: cores ?? Double(freeTenthsOfCore) / 10, bytes: bytes ?? Double(freeGibibytes) * 0x1p30,
                machine: cores == nil && bytes == nil ? machine : nil)
        }
        return shapes.sorted { $0.weight < $1.weight }
    }

    /// In whole GiB. With its default of 250 pods, AKS reserves a quarter of the memory, up to 5,050 MB, and 100Mi for
    /// evictions (azure-aks-docs, node-resource-reservations.md). The kernel keeps about 2 % before that.
    private static func allocatableOnAKS(of machine: Machine) -> Int {
        let capacity: Double = 0.98 * Double(machine.gibibytes) * 1024
        return Int((capacity - min(capacity / 4, 5050) - 100) / 1024)
    }

    /// The amount of hardware in GiB. A core counts as 8 GiB, and so does the upkeep of a worker.
    var weight: Int { 8 + 8 * (machine?.cores ?? Int(cores)) + (machine?.gibibytes ?? Int(bytes / 0x1p30)) }

    /// The allocatable resources in Kubernetes' units.
    package var cpu: String { cores == cores.rounded() ? "\(Int(cores))" : "\((cores * 1000).rounded() / 1000)" }
    package var memory: String { ClusterDesign.quantity(bytes) }

    /// "3.8 cores and 28Gi allocatable"
    package var summary: String { "\(cpu) \(cores == 1 ? "core" : "cores") and \(memory) allocatable" }
}

/// The resources that a pod needs from its worker. Each pod counts as the busiest master, because the loss of another
/// worker can promote all replicas of this one.
struct PodNeeds {
    let sizes: ServerSizes
    /// The memory of one copy of all keys.
    let dataBytes: Double
    /// The fraction of a worker's network link.
    let link: Double
    /// The cores that its thread takes if nothing limits it.
    private let busyCores: Double
    /// The cores with which a fork ends within the time that the memory limit allows for; 0 if it never forks.
    private let forkCores: Double

    /// The kubelet's default is 110, which includes the system's pods.
    private static let maxPods: Int = 100

    init(_ model: CapacityModel, for demand: Demand) {
        sizes = ServerSizes(model, for: demand)
        let uses: [ServerUse] = model.uses(demand.withHeadroom)
        dataBytes = model.uses(demand).filter(\.server.isMaster).map(\.memory.keyspace.total).reduce(0, +)
        let traffic: Double = uses.map { max($0.network.sent, $0.network.received) }.max() ?? 0
        link = traffic / demand.hardware.workerBandwidth
        busyCores = max(sizes.cores, min(1, uses.map(\.mainThread.cores).max() ?? 0))
        let forks: Bool = model.model.shape.isReplicated || sizes.volume != nil
        forkCores = forks ? 1 / ServerSizes.slowdown(demand.server) : 0
    }

    /// Why the worker is too small for this many pods; nil if it is not.
    func shortage(of pods: Int, on worker: WorkerShape) -> String? {
        let count: Double = Double(pods)
        let cores: Double = max(count * busyCores + min(1, worker.cores / 2), count * (sizes.cores + forkCores))
        // DaemonSets and the failback job request a part of the allocatable memory.
        let requested: Double = count * sizes.orderable.memoryRequest + min(0x1p29, worker.bytes / 10)
        if max(requested, count * sizes.orderable.memoryLimit) > worker.bytes { return "too little memory" }
        if cores > worker.cores { return "too few cores" }
        if count * link > 1 { return "too slow a network (demand.hardware.workerBandwidth)" }
        return pods > Self.maxPods ? "no room" : nil
    }
}

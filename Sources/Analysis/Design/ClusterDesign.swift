package import Capacity
import Sizing

/// One candidate for a new cluster: a layout, with the sizes and the safeguards that follow from it.
package struct ClusterDesign: Sendable, Equatable {
    package let layout: ClusterLayout
    package let sizes: ServerSizes
    /// That of `sizes`, rounded up as far as the memory limit allows.
    package let maxMemory: Double
    /// `cluster-node-timeout`, ms.
    package var nodeTimeout: Int64
    package let workerSafety: RoleRules.Safety
    package let zoneSafety: RoleRules.Safety

    package init(_ layout: ClusterLayout, sizes: ServerSizes, nodeTimeout: Int64) {
        self.layout = layout
        self.sizes = sizes.orderable
        maxMemory = ServerSizes.rounded(
            maxMemory: sizes.maxMemory, within: sizes.orderable.memoryLimit / sizes.memoryLimit,
            by: ServerSizes.orderable)
        self.nodeTimeout = nodeTimeout
        let rules = RoleRules(layout)
        workerSafety = rules.safety(losing: .worker)
        zoneSafety = rules.safety(losing: .zone)
    }

    /// Whether it needs the failback job, which moves the masters back to their planned places after failovers.
    package var hasFailback: Bool { workerSafety == .withFailback || zoneSafety == .withFailback }
    package var hasWorkerPerPod: Bool { layout.podsPerWorker == 1 }

    package var worker: WorkerSize { WorkerSize(pods: layout.podsPerWorker, sizes) }

    /// Workers, cores and GiB, and then the simpler layout. Compare it lexicographically.
    package var cost: [Int] {
        [
            layout.workers, layout.workers * worker.cores, layout.workers * worker.gibibytes, layout.servers,
            layout.zones,
        ]
    }

    /// A score for each way in which one design can be safer than another, in the order of the clauses in `gains`.
    /// More is safer.
    private var margins: [Int] {
        func rank(_ safety: RoleRules.Safety) -> Int {
            guard safety.isSurvived else { return 0 }
            return safety == .always ? 2 : 1
        }
        let pacesDrains = hasWorkerPerPod && layout.replicas > 0
        return [rank(workerSafety), rank(zoneSafety), layout.replicas, pacesDrains ? 1 : 0]
    }

    var safetyRank: Int { margins.reduce(0, +) }

    /// The advantages over another design, as clauses; empty unless it is at least as safe in every way.
    package func gains(over other: ClusterDesign) -> [String] {
        guard zip(margins, other.margins).allSatisfy({ $0 >= $1 }) else { return [] }
        func clause(_ safety: RoleRules.Safety, _ domainNoun: String) -> String {
            "survives the loss of a \(domainNoun)" + (safety == .always ? " wherever the masters are" : "")
        }
        let clauses = [
            clause(workerSafety, "worker"), clause(zoneSafety, "zone"), "has another copy of each shard",
            "has a PodDisruptionBudget that paces drains",
        ]
        return clauses.indices.filter { margins[$0] > other.margins[$0] }.map { clauses[$0] }
    }
}

extension WorkerSize {
    /// Enough for all pods to reach their limits at once.
    init(pods: Int, _ sizes: ServerSizes) {
        self.init(bytes: Double(pods) * sizes.memoryLimit, cores: Double(pods) * sizes.cores)
    }
}

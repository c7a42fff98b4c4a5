import Capacity
package import Sizing
package import SystemModel
import Wording

/// The designs among which the search chooses, for one workload.
///
/// It offers the fewest workers that hold the pods, up to three more, and one for each pod. Designs with replicas have
/// the preStop hook and the readiness probe, and the failback job if failovers can make a worker or zone fatal.
package struct DesignSpace {
    /// Choices that the user has made. Nil leaves a choice to the search.
    package struct Fixed: Sendable {
        package var shards: Int?
        package var replicas: Int?
        package var workers: Int?
        package var zones: Int?
        /// ms.
        package var nodeTimeout: Int?

        package init() {}
    }

    /// The cheapest first, each with the longest node timeout.
    package private(set) var designs: [ClusterDesign] = []
    /// ms, the longest first. A shorter timeout risks more false failovers.
    package let nodeTimeouts: [Int64]
    /// The choices that can't hold the workload.
    package private(set) var tooSmall: [Rejection] = []
    private let demand: Demand

    package static let defaultTimeouts: [Int64] = [15000, 10000, 5000, 3000, 2000]
    package static let maxShards = 100

    /// - Parameter sample: a cluster with the engine and the configuration to size for. Its shape does not matter.
    package init(
        like sample: SystemModel, directives: SizingDirectives, demand: Demand, fixed: Fixed,
        latency: LatencyCheck = LatencyCheck(seed: 1)
    ) {
        self.demand = demand
        nodeTimeouts = fixed.nodeTimeout.map { [Int64($0)] } ?? Self.defaultTimeouts
        func sketch(_ shards: Int, _ replicas: Int, podsPerWorker: Int = 1) -> CapacityModel {
            // The pods of a worker share its link when they resync.
            var shared: Demand = demand
            shared.hardware.workerBandwidth /= Double(podsPerWorker)
            let shape = ClusterShape(masters: shards, replicasPerMaster: replicas)
            return CapacityModel(sketchOf: sample, shape: shape, directives: directives, demand: shared)
        }
        for shards in shardCounts(fixed.shards, latency, sketch: { sketch($0, fixed.replicas ?? 1) }) {
            for replicas in fixed.replicas.map({ [$0] }) ?? [0, 1, 2] {
                add(shards: shards, replicas: replicas, fixed) {
                    ServerSizes(sketch(shards, replicas, podsPerWorker: $0), for: demand)
                }
            }
        }
        designs.sort { $0.cost.lexicographicallyPrecedes($1.cost) }
    }

    /// The fewest shards that hold the workload and the next two, because some counts can't keep a quorum.
    private mutating func shardCounts(_ fixed: Int?, _ latency: LatencyCheck, sketch: (Int) -> CapacityModel) -> [Int] {
        let range = fixed.map { $0...$0 } ?? 3...Self.maxShards
        var maxRequests: Double = .infinity
        var reason: String?
        let fewestThatFit = range.first { shards in
            let model: CapacityModel = sketch(shards)
            if let excess = excess(of: ServerSizes(model, for: demand)) {
                reason = excess
                return false
            }
            if model.busiestRequests(demand.withHeadroom) <= maxRequests {
                guard let bound = latency.exceededBound(of: model) else { return true }
                maxRequests = bound
            }
            let target: Demand.Expectations = demand.expectations
            reason =
                "the \(target.quantileName) latency would not stay below \(Phrase.duration(target.latency * 1e9)) "
                + "(demand.expect.latency.\(target.quantileName)) with the margin"
            return false
        }
        let mostThatFail = fewestThatFit.map { $0 - 1 } ?? range.upperBound
        if range.contains(mostThatFail), let reason {
            let orFewer = mostThatFail > range.lowerBound ? " or fewer" : ""
            tooSmall.append(Rejection("\(mostThatFail) shards\(orFewer)", reason))
        }
        guard let fewestThatFit else { return [] }
        return Array(fewestThatFit...min(fewestThatFit + 2, range.upperBound))
    }

    /// Why servers of these sizes are too large; nil if they are not.
    private func excess(of sizes: ServerSizes) -> String? {
        switch ServerExcess(of: sizes, allowsBusyThread: demand.hotKey > 0) {
        case nil: nil
        case .thread where demand.hotKey > 0: "the thread that serves the hot key would be overloaded"
        case .thread: "a server's thread would be over \(Digits.fixed(SizeBounds.thread * 100, 0)) % busy"
        case .memory:
            "a server would peak at \(Phrase.bytes(sizes.memoryRequest)), and the maximum is "
                + Phrase.bytes(SizeBounds.serverMemory)
        }
    }

    /// - Parameter sized: the sizes of a server, given the number of pods on its worker.
    private mutating func add(shards: Int, replicas: Int, _ fixed: Fixed, sized: (Int) -> ServerSizes) {
        let sizes: ServerSizes = sized(1).orderable
        let servers = shards * (replicas + 1)
        guard excess(of: sizes) == nil else { return }
        for zones in fixed.zones.map({ [$0] }) ?? [1, 3] where zones <= servers {
            // With uneven zones, the constraints that spread pods over zones and over workers could block each other.
            let even = (max(3, zones)...servers).filter { $0.isMultiple(of: zones) || $0 == servers }
            let fitting = even.filter { WorkerSize(pods: (servers + $0 - 1) / $0, sizes).isWithinBounds }
            let usual = fitting.filter { $0 <= fitting[0] + 3 || $0 == servers }
            let workerCounts = fixed.workers == nil ? usual : even.filter { $0 == fixed.workers }
            for workers in workerCounts {
                let layout = ClusterLayout(shards: shards, replicas: replicas, workers: workers, zones: zones)
                designs.append(ClusterDesign(layout, sizes: sized(layout.podsPerWorker), nodeTimeout: nodeTimeouts[0]))
            }
        }
    }
}

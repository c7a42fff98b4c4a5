package import Assessment
import ClusterModel
package import DiscreteEvent
import RedisCluster
package import Statistics
package import SystemModel

/// A cause of delay in a healthy server, which may exceed the node timeout.
package enum Disturbance: String, Sendable, CaseIterable {
    /// fork() for a snapshot or a rewrite blocks one master.
    case fork
    /// Page faults after a fork block one master.
    case copyOnWrite
    /// The NFS server stops responding.
    case storage
    /// A worker's packets are dropped.
    case network
    /// A long command of the workload blocks one master.
    case slowCommand

    /// The paths of its length and its rate in the environment. Slow commands come from the workload.
    fileprivate var settings: [String] {
        let names: [String] =
            switch self {
            case .fork: ["forkPause", "forkPausesPerMonth"]
            case .copyOnWrite: ["copyOnWritePause", "copyOnWritePausesPerMonth"]
            case .storage: ["storageStall", "storageStallsPerMonth"]
            case .network: ["networkLoss", "networkLossesPerMonth"]
            case .slowCommand: []
            }
        return names.map { "disturbances.\($0)" }
    }

    /// The effect on the servers. All pauses have the same one.
    fileprivate var mechanism: Mechanism {
        switch self {
        case .fork, .copyOnWrite, .slowCommand: .pause
        case .storage: .stall
        case .network: .cut
        }
    }

    /// The fraction of its occurrences that are shorter than this many ns.
    fileprivate func fraction(shorterThan length: Double, in model: SystemModel) -> Double {
        let lengths = model.environment.disturbances
        switch self {
        case .fork: return lengths.forkPause.probability(below: length)
        case .copyOnWrite: return lengths.copyOnWritePause.probability(below: length)
        case .storage: return lengths.storageStall.probability(below: length)
        case .network: return lengths.networkLoss.probability(below: length)
        case .slowCommand:
            let commands = model.commandsNearNodeTimeout
            let longer = commands.filter { $0.seconds * 1e9 >= length }.reduce(0) { $0 + $1.perSecond }
            return longer > 0 ? 1 - longer / commands.reduce(0) { $0 + $1.perSecond } : 1
        }
    }

    /// How often per month it lasts at least this multiple of the node timeout, in the whole cluster.
    fileprivate func perMonth(_ model: SystemModel, longerThan multiple: Double) -> Double {
        perMonth(model) * (1 - fraction(shorterThan: multiple * Double(model.conf.nodeTimeout) * 1e6, in: model))
    }

    /// The rate for the whole cluster: pauses are counted per master, packet losses per worker.
    package func perMonth(_ model: SystemModel) -> Double {
        let rates = model.environment.disturbances
        let faults = StandardFaults(model)
        switch self {
        case .fork: return rates.forkPausesPerMonth * Double(model.shape.masters)
        case .copyOnWrite: return rates.copyOnWritePausesPerMonth * Double(model.shape.masters)
        case .storage: return faults.model.isOnNFS ? rates.storageStallsPerMonth : 0
        case .network:
            let workers = faults.workers.count
            return workers > 1 ? rates.networkLossesPerMonth * Double(workers) : 0
        case .slowCommand:
            return model.commandsNearNodeTimeout.isEmpty ? 0 : model.rate(of: .slowCommand).value * 30 / 365.25
        }
    }
}

private enum Mechanism: CaseIterable { case pause, stall, cut }

/// How often per month a replica is promoted although its master would have recovered by itself.
///
/// The model's environment gives each disturbance's rate and distribution of lengths. The lengths are divided into
/// ranges, called strata. `promotions` simulates the probability of a promotion in each stratum, and `weighted`
/// combines these by how likely each stratum is. So a rare disturbance needs no more runs than a daily one.
package struct FalseFailovers: Sendable {
    package struct Part: Sendable {
        package let disturbance: Disturbance
        /// How often the disturbance itself occurs.
        package let perMonth: Double
        /// The probability that it ends in a promotion.
        package let probability: Estimate
    }

    package let parts: [Part]
    /// False if even a master that pauses for over three node timeouts is usually not replaced. A low rate is then no
    /// good news.
    package private(set) var canFailOver: Bool = true

    /// The estimated setting behind the most false failovers; nil unless estimates cause more than half of them.
    package func mainEstimate(in model: SystemModel) -> String? {
        let estimated: [(key: String, rate: Double)] = parts.compactMap { part in
            part.disturbance.settings.compactMap(model.environment.keyIfEstimated).first.map {
                ($0, part.perMonth * part.probability.value)
            }
        }
        guard 2 * estimated.reduce(0, { $0 + $1.rate }) > total.value else { return nil }
        return estimated.max { $0.rate < $1.rate }?.key
    }

    /// False failovers per month. Disturbances with the same mechanism share simulations, so their errors add up;
    /// errors of different mechanisms are independent.
    package var total: Estimate {
        let value = parts.reduce(0) { $0 + $1.perMonth * $1.probability.value }
        func combinedError(_ deviation: (Part) -> Double) -> Double {
            Mechanism.allCases.reduce(0) { squares, mechanism in
                let error = parts.filter { $0.disturbance.mechanism == mechanism }.map(deviation).reduce(0, +)
                return squares + error * error
            }.squareRoot()
        }
        let below = combinedError { $0.perMonth * ($0.probability.value - $0.probability.interval.low) }
        let above = combinedError { $0.perMonth * ($0.probability.interval.high - $0.probability.value) }
        return Estimate(value: value, interval: Interval(low: max(0, value - below), high: value + above))
    }

    /// The edges of the strata, as multiples of the node timeout. The last stratum is open.
    static let edges = [SystemModel.shortestSuspiciousPause, 0.95, 1.05, 1.2, 1.4, 1.7, 2.2, 3.0]
    /// The number of evenly spaced lengths that are simulated in a stratum.
    static let lengths = 4
    /// About how many lengths are simulated to find the shortest one that ends in a promotion.
    private static let searchSteps = 4
    /// Disturbances that occur less often than this in a month are not simulated, and count as promotions.
    private static let negligibleRate = 1e-5

    /// The number of runs that this takes.
    ///
    /// - Parameter each: the runs per case.
    package static func runCount(_ model: SystemModel, each: Int) -> Int {
        mechanisms(model).count * searchSteps * runsPerLength(each)
    }

    private static func runsPerLength(_ each: Int) -> Int { max(1, (each + lengths - 1) / lengths) }

    private static func mechanisms(_ model: SystemModel) -> [Mechanism] {
        Mechanism.allCases.filter { mechanism in
            Disturbance.allCases.contains { $0.mechanism == mechanism && $0.perMonth(model) > 0 }
        }
    }

    /// For each disturbance and each of `edges`, how often per month it lasts longer; 0 if that is negligible.
    package static func exposure(of model: SystemModel) -> [Double] {
        Disturbance.allCases.flatMap { disturbance in
            edges.map { disturbance.perMonth(model, longerThan: $0) }.map { $0 > negligibleRate ? $0 : 0 }
        }
    }

    init(parts: [Part]) { self.parts = parts }

    /// Nil if interrupted.
    package static func estimate(_ model: SystemModel, _ effort: Effort) -> FalseFailovers? {
        var promoted: [(mechanism: Mechanism, strata: [Share])] = []
        for mechanism in mechanisms(model) {
            guard let strata = promotions(model, mechanism, effort) else { return nil }
            promoted.append((mechanism, strata))
        }
        let parts = Disturbance.allCases.filter { $0 != .slowCommand || $0.perMonth(model) > 0 }.map { disturbance in
            let strata = promoted.first { $0.mechanism == disturbance.mechanism }?.strata ?? []
            return Part(
                disturbance: disturbance, perMonth: disturbance.perMonth(model),
                probability: weighted(
                    strata, disturbance, model,
                    scale: disturbance == .network ? fractionWithMaster(model) : 1))
        }
        var result = FalseFailovers(parts: parts)
        result.canFailOver = (promoted.first { $0.mechanism == .pause }?.strata.last?.value ?? 1) >= 0.5
        return result
    }

    /// The fraction of workers that hold a master. Only these are cut off in the simulation.
    private static func fractionWithMaster(_ model: SystemModel) -> Double {
        let meanWorkersWithMaster = Situations(model).all.reduce(0.0) { sum, weighted in
            let situation = weighted.situation
            return sum + weighted.probability
                * Double(Set(situation.masters.compactMap { situation.workers[$0] }).count)
        }
        return min(1, meanWorkersWithMaster / Double(max(1, StandardFaults(model).workers.count)))
    }

    /// The range of a stratum's lengths, as multiples of the node timeout.
    private static func bounds(_ stratum: Int) -> (low: Double, high: Double) {
        let low = edges[stratum]
        // Anything longer than three node timeouts has the same effect as four.
        return (low, stratum + 1 < edges.count ? edges[stratum + 1] : low + 1)
    }

    /// The lengths that are simulated, ascending, ns.
    private static func grid(_ model: SystemModel) -> [Int64] {
        edges.indices.flatMap { stratum in
            let (low, high) = bounds(stratum)
            return (0..<lengths).map { number in
                let multiple = low + (high - low) * (Double(number) + 0.5) / Double(lengths)
                return Int64(multiple * Double(model.conf.nodeTimeout) * 1e6)
            }
        }
    }

    /// The probability of a promotion in each stratum; nil if interrupted.
    ///
    /// A run whose replica is promoted during one disturbance takes the same course in every longer one, so the
    /// shortest such length of each run is found by bisection.
    private static func promotions(_ model: SystemModel, _ mechanism: Mechanism, _ effort: Effort) -> [Share]? {
        let grid = grid(model)
        // The number of strata, from the shortest, that are reached often enough to be worth simulating.
        let relevantStrata = edges.count { edge in
            let disturbances = Disturbance.allCases.filter { $0.mechanism == mechanism }
            return disturbances.reduce(0.0) { $0 + $1.perMonth(model, longerThan: edge) } > negligibleRate
        }
        // For each run, the range of grid indices that contains its shortest length with a promotion. The initial upper
        // bound is one past the simulated lengths, and means that none of them ends in a promotion.
        var ranges = Array(repeating: 0...(relevantStrata * lengths), count: runsPerLength(effort.runCount))
        while ranges.contains(where: { $0.count > 1 }) {
            let undecidedRuns = ranges.indices.filter { ranges[$0].count > 1 }
            // The longest comes first, because some disturbances never end in a promotion.
            let probes = undecidedRuns.map { run in
                let range = ranges[run]
                return range.upperBound == relevantStrata * lengths
                    ? range.upperBound - 1 : (range.lowerBound + range.upperBound) / 2
            }
            guard
                let promoted = simulate(model, mechanism, lengths: probes.map { grid[$0] }, runs: undecidedRuns, effort)
            else {
                return nil
            }
            for (run, (probe, isPromoted)) in zip(undecidedRuns, zip(probes, promoted)) {
                ranges[run] = isPromoted ? ranges[run].lowerBound...probe : (probe + 1)...ranges[run].upperBound
            }
        }
        return edges.indices.compactMap { stratum in
            let indices = (stratum * lengths)..<((stratum + 1) * lengths)
            let count = ranges.reduce(0) { count, range in count + indices.count { $0 >= range.lowerBound } }
            return Share(count, of: lengths * ranges.count)
        }
    }

    /// Whether each run ends in a promotion.
    private static func simulate(
        _ model: SystemModel, _ mechanism: Mechanism, lengths: [Int64], runs: [Int], _ effort: Effort
    ) -> [Bool]? {
        let faults = StandardFaults(model)
        let stallTimeout = (3 * model.conf.nodeTimeout + 5000) * 1_000_000
        let scenarios = lengths.map { length in
            let master = Target.masters(count: 1)
            let action: Action =
                switch mechanism {
                case .pause: .freeze(master, duration: length)
                case .stall: .nfs(.stall, .all, duration: length)
                case .cut: .cutNode(.workerOf(master), duration: length)
                }
            return faults.scenario("disturbance", action, horizon: length + stallTimeout)
        }
        let jobs = runs.enumerated().map { Effort.Job(scenario: $0.offset, run: $0.element) }
        return effort.map(model, scenarios, jobs: jobs) { simulation, run in
            guard let scenario = simulation.scenario else { return false }
            var observer = PromotionObserver(
                settling: SettlingObserver(scenario, stallTimeout: stallTimeout, waitsForKubernetes: false))
            return simulation.replicate(run, observedBy: &observer, from: 0).promoted
        }
    }

    /// Weights the strata by the disturbance's distribution of lengths. Their intervals combine as independent errors.
    private static func weighted(_ strata: [Share], _ disturbance: Disturbance, _ model: SystemModel, scale: Double)
        -> Estimate
    {
        func fraction(below multiple: Double) -> Double {
            disturbance.fraction(shorterThan: multiple * Double(model.conf.nodeTimeout) * 1e6, in: model)
        }
        var value = 0.0
        var squaredErrorBelow = 0.0
        var squaredErrorAbove = 0.0
        for (index, share) in strata.enumerated() {
            let (low, high) = bounds(index)
            let isLast = index + 1 == edges.count
            let upper = isLast ? 1 : fraction(below: high)
            let weight = scale * max(0, upper - fraction(below: low))
            value += weight * share.value
            squaredErrorBelow +=
                weight * weight * (share.value - share.interval.low) * (share.value - share.interval.low)
            squaredErrorAbove +=
                weight * weight * (share.interval.high - share.value) * (share.interval.high - share.value)
        }
        let interval = Interval(
            low: max(0, value - squaredErrorBelow.squareRoot()), high: min(1, value + squaredErrorAbove.squareRoot()))
        return Estimate(value: value, interval: interval)
    }
}

extension Environment {
    /// The key of `--set` for a path whose value is an estimate or a default; nil if it is stated or measured.
    package func keyIfEstimated(_ path: String) -> String? {
        let isEstimated: Bool = provenance.contains {
            $0.path == path && [.guess, .omitted].contains($0.origin)
        }
        return isEstimated ? "environment.\(path)" : nil
    }
}

extension Distribution {
    /// The fraction of durations below `length` ns, by bisection of the quantiles.
    package func probability(below length: Double) -> Double {
        var low = 0.0
        var high = 1.0
        if quantile(0) >= length { return 0 }
        if quantile(1) < length { return 1 }
        // 60 halvings exceed the precision of a Double.
        for _ in 0..<60 {
            let middle = (low + high) / 2
            if quantile(middle) < length { low = middle } else { high = middle }
        }
        return low
    }
}

/// Ends a run at its first promotion, or else when the cluster has settled.
private struct PromotionObserver: WorldObserver {
    var settling: SettlingObserver
    private(set) var canStop: Bool = false

    init(settling: SettlingObserver) { self.settling = settling }

    mutating func observe(at time: Int64, _ world: ClusterSimulation) -> Int64? {
        let nextPoll: Int64? = settling.observe(at: time, world)
        canStop = settling.canStop || world.hasPromoted
        // The other observer does not poll before the disturbance is over.
        return nextPoll.map { min($0, time + 1_000_000_000) }
    }
}

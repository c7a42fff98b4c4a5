import Survival
import SystemModel

/// Which losses of a worker or a zone the cluster survives in its currently observed state. This is decided by
/// `ClusterState.verdict`, without a simulation.
package struct LiveSurvival: Sendable, Equatable {
    /// The source of the servers' placement.
    package enum Placement: Sendable, Equatable {
        /// Each address is a host.
        case addresses
        /// - Parameters:
        ///   - listedAt: when kubectl last listed the pods, in µs; nil if it never did.
        ///   - zones: the zone of each worker.
        case pods(listedAt: Int64?, zones: [String: String])
    }

    /// Only decided losses, with a survival of 0 or 1.
    package private(set) var workers: [LossSurvival] = []
    package private(set) var zones: [LossSurvival] = []
    /// Why some or all losses have no verdict; nil if all have one.
    package private(set) var unknownReason: String?

    package init(unknownReason: String) { self.unknownReason = unknownReason }

    package init(_ liveState: LiveClusterState, _ placement: Placement) {
        do {
            let observed = try ObservedModel(liveState, placement)
            // During an outage the roles are changing, and a further loss can't improve anything.
            let isDown = liveState.shards.contains(where: \.isDown)
            decide(ClusterState(observed.model), isDown: isDown)
        } catch {
            unknownReason = error.reason
        }
    }

    private mutating func decide(_ state: ClusterState, isDown: Bool) {
        var missingEvidence = Set<MissingEvidence>()
        func loss(_ name: String, _ fault: Fault) -> LossSurvival? {
            switch isDown ? .fails(.downAlready) : state.verdict(of: fault) {
            case .survives: return LossSurvival(name: name, survival: 1)
            case .fails: return LossSurvival(name: name, survival: 0)
            case .undecided(let missing):
                missingEvidence.formUnion(missing)
                return nil
            }
        }
        workers = state.occupiedWorkers.compactMap { loss($0, .loseWorker($0)) }
        zones = state.zones.compactMap { loss($0.name, .loseDomain($0)) }
        unknownReason = MissingEvidence.allCases.first(where: missingEvidence.contains).map(Self.reason)
    }

    private static func reason(_ missing: MissingEvidence) -> String {
        switch missing {
        case .configuration: "a server does not answer CONFIG GET"
        case .writeHealth, .replicaSync: "a server does not answer INFO"
        case .zones: "the zone of a worker is unknown"
        default: "\(missing.rawValue) is unknown"
        }
    }

    /// A simulation of the same state can make a verdict worse, but never better.
    package func lowered(by forecast: SimulatedForecast) -> LiveSurvival {
        func lower(_ exact: [LossSurvival], _ simulated: [LossSurvival]) -> [LossSurvival] {
            let ratios = Dictionary(simulated.map { ($0.name, $0.survival) }, uniquingKeysWith: min)
            return exact.map { LossSurvival(name: $0.name, survival: min($0.survival, ratios[$0.name] ?? 1)) }
        }
        var result = self
        result.workers = lower(workers, forecast.workers)
        result.zones = lower(zones, forecast.zones)
        return result
    }
}

/// The loss of one worker or zone.
package struct LossSurvival: Sendable, Equatable {
    package var name: String
    /// The probability that writes resume without help, with all keys.
    package var survival: Double

    package init(name: String, survival: Double) {
        self.name = name
        self.survival = survival
    }
}

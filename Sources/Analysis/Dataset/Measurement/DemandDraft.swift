import InputFields
import SystemModel

/// A workload whose numbers are replaced one by one, except for those that the user has set.
struct DemandDraft {
    private(set) var demand: Demand
    /// The path, value and source of each number that has been replaced.
    private var measuredSources: [Environment.Provenance] = []
    private let source: String

    /// - Parameter source: the default source, for numbers that name no other.
    init(_ base: Demand, source: String) {
        demand = base
        // These belong to an earlier measurement, and a new one sets them only if they apply.
        demand.shards = []
        demand.unexplained = 0
        demand.hitRate = nil
        demand.provenance.removeAll { $0.path == "hitRate" }
        if demand.origin(of: "accumulatingKeys") != .option {
            demand.accumulateKeys(at: 0)
            demand.provenance.removeAll { $0.path == "accumulatingKeys" }
        }
        demand.observed = Demand.Observed()
        // A history takes precedence, so it is applied to the new measurement too.
        if base.isFromHistory { demand.provenance.removeAll { $0.path == "asOf" } }
        self.source = source
    }

    var observed: Demand.Observed {
        get { demand.observed }
        set { demand.observed = newValue }
    }

    func hasMeasured(_ path: String) -> Bool { measuredSources.contains { $0.path == path } }

    /// Whether the user has set one of these paths, or a path below them.
    func isSet(_ paths: String...) -> Bool {
        demand.provenance.contains { line in
            line.origin == .option && paths.contains { line.path == $0 || line.path.hasPrefix("\($0)[") }
        }
    }

    /// Replaces a number. `path` is its key in demand.yaml, such as `server.loadRate`.
    mutating func setMeasured(
        _ path: String, _ setting: WritableKeyPath<Demand, Double>, _ value: Double, _ unit: QuantityUnit = .plain
    ) {
        setMeasured(path, text: unit.text(value)) { $0[keyPath: setting] = value }
    }

    mutating func setMeasured(_ path: String, _ setting: WritableKeyPath<Demand, Double?>, _ value: Double) {
        setMeasured(path, text: QuantityUnit.plain.text(value)) { $0[keyPath: setting] = value }
    }

    mutating func setMeasured(
        _ path: String, text: String, source other: String? = nil, _ change: (inout Demand) -> Void
    ) {
        guard !isSet(path) else { return }
        change(&demand)
        measuredSources.append(.init(path: path, value: text, source: other ?? source))
    }

    /// The workload, with the latest source of each number.
    var finished: Demand {
        var finished = demand
        finished.provenance.removeAll { line in
            measuredSources.contains { line.path == $0.path || line.path.hasPrefix("\($0.path)[") }
        }
        finished.provenance += measuredSources
        return finished
    }
}

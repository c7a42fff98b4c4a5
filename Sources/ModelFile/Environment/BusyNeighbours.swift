import DiscreteEvent
import SystemModel

/// How busy the other pods of the servers' workers are, and what that costs an event loop.
extension LoadedModel {
    static let neighbours = "process.busyNeighbours"

    /// Whether a duration of the environment is what the demand's dataset takes: nobody has measured it.
    package func isOfDemand(_ path: String) -> Bool {
        model.environment.provenance.contains { $0.path == path && $0.source == Self.datasetOfDemand }
    }

    /// With servers that work beside busy neighbours, once the times of the dataset are known.
    ///
    /// - Parameters:
    ///   - share: the part of a core that a server gets while it works.
    ///   - areListed: the requests of other pods are among the files.
    package func besideNeighbours(share: Double, areListed: Bool) -> LoadedModel {
        guard case .kubernetes = model.deployment else { return self }
        guard model.environment.process.busyNeighbours > 0 else { return withIdleNeighbours }
        var loaded = self
        loaded.model.environment.process.work(atShare: share)
        let steps = share < 0.01 ? 100.0 : 10
        let percent = (share * 100 * steps).rounded() / steps
        let text =
            "beside busy pods a server gets \(percent) % of a core while it works, "
            + (areListed
                ? "by the requests of the pods on its worker"
                : "assuming that pods which the files don't show request the rest of its worker")
        loaded.assumed.append(CheckReport.Line("processors", text))
        return loaded
    }

    /// Said where a dataset takes long enough to load for it to matter.
    private var withIdleNeighbours: LoadedModel {
        let settings = model.environment.provenance
        guard isOfDemand("process.loading"), model.environment.process.loading.quantile(0.5) > 1e9,
            !settings.contains(where: { $0.path == Self.neighbours }),
            let last = settings.lastIndex(where: { $0.path.hasPrefix("process.") })
        else { return self }
        var loaded = self
        let value = "\(model.environment.process.busyNeighbours)"
        loaded.model.environment.provenance.insert(
            .init(path: Self.neighbours, value: value, source: Environment.Provenance.unstated), at: last + 1)
        loaded.assumed.append(CheckReport.Line(Self.neighbours, value))
        return loaded
    }
}

extension Environment.Process {
    /// What takes a server some of a core's time lasts longer where it gets but a part of one. A server with a request
    /// hardly notices, for it works half a percent of the time; one without may get less than that.
    ///
    /// The kernel lets a short turn run at once, and the thread then waits until it is owed time again (fair.c,
    /// entity_eligible). A loop that always has work comes as far either way.
    ///
    /// - Parameter share: of a core; or, of a server that has had a part already, how many times as much.
    package mutating func work(atShare share: Double) {
        for time in [\Self.tickCost, \.packetCost, \.connectCost, \.startUp] {
            self[keyPath: time] = (try? self[keyPath: time].scaled(by: 1 / share)) ?? self[keyPath: time]
        }
    }
}

import DiscreteEvent
import InputFields
import Settings
package import SystemModel

/// The CPU load from other pods on the servers' workers, and how much it slows an event loop.
///
/// A CPU limit is simulated as slowing loading and resyncs, but not elections: in real failovers with limits of 50m and
/// 100m, only one of 12,000 CFS periods was throttled.
///
/// One known difference is unexplained. For pods that request no CPU on a busy cgroup v1 worker, real elections take
/// 0.5 s longer than simulated ones, from the vote request to the win.
extension LoadedModel {
    /// Whether a duration was derived from the workload's dataset rather than measured.
    package func isFromWorkload(_ path: String) -> Bool {
        model.environment.provenance.contains { $0.path == path && $0.source == Self.workloadDatasetSource }
    }

    /// Returns the model with servers slowed by busy neighbours. Call it once the dataset times are known.
    ///
    /// - Parameters:
    ///   - share: the fraction of a core that a server gets while it is busy.
    ///   - areListed: whether the files include the requests of other pods.
    package func withBusyNeighbours(share: Double, areListed: Bool) -> LoadedModel {
        guard case .kubernetes = model.deployment else { return self }
        guard model.environment.process.busyNeighbours > 0 else { return withIdleNeighbours }
        var loaded = self
        loaded.model.environment.process.work(atShare: share)
        // Two decimals below 1 %, and otherwise one.
        let roundingScale = share < 0.01 ? 100.0 : 10
        let percent = (share * 100 * roundingScale).rounded() / roundingScale
        let text =
            "next to busy pods, a server gets \(percent) % of a core when it needs one, "
            + (areListed
                ? "based on the requests of the pods on its worker"
                : "assuming that unlisted pods request the rest of its worker's CPU")
        loaded.assumed.append(ModelStatement("processors", text))
        return loaded
    }

    /// Reports the assumption of idle neighbours if it matters: if the dataset takes more than 1 s to load.
    private var withIdleNeighbours: LoadedModel {
        let settings = model.environment.provenance
        guard isFromWorkload("process.loading"), model.environment.process.loading.quantile(0.5) > 1e9,
            !settings.contains(where: { $0.path == SettingPath.busyNeighbours }),
            let last = settings.lastIndex(where: { $0.path.hasPrefix("process.") })
        else { return self }
        var loaded = self
        let value = "\(model.environment.process.busyNeighbours)"
        loaded.model.environment.provenance.insert(
            .init(path: SettingPath.busyNeighbours, value: value, source: Environment.Provenance.defaultSource),
            at: last + 1)
        loaded.assumed.append(ModelStatement(SettingPath.busyNeighbours, value))
        return loaded
    }
}

extension Environment.Process {
    /// Stretches CPU-bound times for a server that gets only part of a core. A server with a CPU request is hardly
    /// affected, because it is busy 0.5 % of the time; one without a request may get less than that.
    ///
    /// The kernel runs a short burst at once, and the thread then waits until it is eligible again (fair.c,
    /// entity_eligible). A loop that is always busy makes the same progress either way.
    ///
    /// - Parameter share: the fraction of a core or, if a fraction was already applied, the factor on it.
    package mutating func work(atShare share: Double) {
        for time in [\Self.tickCost, \.packetCost, \.connectCost, \.startUp] {
            self[keyPath: time] = (try? self[keyPath: time].scaled(by: 1 / share)) ?? self[keyPath: time]
        }
    }
}

package import Assessment
package import Clients
import ClusterModel
import RedisCluster
package import Statistics
package import SystemModel

/// The application's recovery time: from a fault until a client's writes succeed on every slot. Different clients are
/// compared over the same runs.
package struct ClientStudy: Sendable {
    package struct Row: Sendable {
        package let client: ClientBehaviour
        package let access: ClientAccess
        /// The time to the first success after the last failure; 0 if nothing failed, infinite if writes still fail.
        package let back: Durations
    }

    package let rows: [Row]
    /// The other presets of the same libraries.
    private var alternatives: [Row] = []
    /// The servers' own recovery time: until the last period in which some slot has no master ends.
    package let servers: Durations?
    /// Why the servers have not recovered, or what they still lack; nil if nothing is wrong.
    package let remains: EndState?
    package let isComplete: Bool

    private struct RunSummary: Sendable {
        var back: [Double]
        var servers: Double
        var remains: String?
    }

    /// How long the client is connected and active before the fault.
    private static let lead: Int64 = 2_000_000_000

    package init(
        _ model: SystemModel, _ scenario: Scenario, clients: [ClientBehaviour], usesService: Bool = true,
        _ effort: Effort
    ) {
        let accesses: [ClientAccess] = usesService && model.kubernetes != nil ? [.addresses, .service] : [.addresses]
        let pairs = Self.withAlternatives(clients).flatMap { client in accesses.map { (client: client, access: $0) } }
        let seed = effort.seed
        let conf = model.conf
        let pause =
            model.engine.rules.endsPause
            ? nil : conf.manualFailoverTimeout * ManualFailover.pauseFactor * 1_000_000
        let reader = EndStateReader(model, scenario)
        let results = effort.map(model, scenario) { simulation, index -> RunSummary in
            simulation.recorder.keepsServing = true
            var watch = ClientObserver(
                pairs: pairs, seed: seed, runNumber: index, start: -ClientStudy.lead, pause: pause)
            let outcome = simulation.replicate(index, observedBy: &watch, from: -ClientStudy.lead)
            let last = simulation.recorder.servingChanges.last { $0.time > 0 && $0.process >= 0 }?.time ?? 0
            let recoveryTime: Double
            if outcome.unservedAtHorizon {
                recoveryTime = .infinity
            } else if outcome.anySlotUnserved == 0 {
                recoveryTime = 0
            } else {
                recoveryTime = Double(last)
            }
            let remains = index < EndState.inspectedRuns ? reader.sentence(simulation, outcome) : nil
            return RunSummary(back: watch.back(by: scenario.horizon), servers: recoveryTime, remains: remains)
        }
        guard let results else {
            rows = []
            servers = nil
            remains = nil
            isComplete = false
            return
        }
        let all = pairs.indices.compactMap { index in
            Durations(results.map { $0.back[index] }).map {
                Row(client: pairs[index].client, access: pairs[index].access, back: $0)
            }
        }
        rows = Array(all.prefix(clients.count * accesses.count))
        alternatives = Array(all.dropFirst(rows.count))
        servers = Durations(results.map(\.servers))
        remains = EndState(results.map(\.remains))
        isComplete = true
    }
}

extension ClientStudy {
    /// The remedy for a client that recovers much later than the servers.
    package struct Cure: Sendable {
        package let advice: String
        /// The forecast with the advised settings; nil if no setting helps.
        package let row: Row?
    }

    /// The clients, and the other presets of their libraries, among which `cure` chooses.
    private static func withAlternatives(_ clients: [ClientBehaviour]) -> [ClientBehaviour] {
        clients
            + ClientBehaviour.presets.filter { other in
                clients.contains { $0.library == other.library } && !clients.contains { $0.name == other.name }
            }
    }

    /// Nil if the client is back within 15 s after the servers (p90), or if the servers don't recover.
    package func cure(for row: Row) -> Cure? {
        let time = row.back.p90.value
        guard let servers = servers?.p90.value, time > servers + 15e9 else { return nil }
        let others = (rows + alternatives).filter { $0.access == row.access && $0.client.library == row.client.library }
        if let best = others.min(by: { $0.back.p90.value < $1.back.p90.value }), best.back.p90.value < 0.8 * time {
            return Cure(advice: "Use \(best.client.summary)", row: best)
        }
        let advice =
            "No known setting cures it. Give each command a deadline, and create a new client after repeated timeouts"
        return time.isFinite ? nil : Cure(advice: advice, row: nil)
    }

    /// The alternative configuration of the same library that recovers soonest, for the first library that has one. Nil
    /// if none does.
    package var bestChange: BestChange? {
        let changes = rows.filter(\.client.hasDefaultSettings).lazy.compactMap { plain in
            let others = rows.filter { $0.access == plain.access && $0.client.library == plain.client.library }.map {
                other in
                BestChange(
                    title: "If you use \(plain.client.name) with its defaults: \(other.client.summary)",
                    measure: Measure(
                        name: "the application is back, p50", unit: .duration,
                        before: plain.back.p50, after: other.back.p50),
                    command: nil)
            }
            return BestChange.best(of: others)
        }
        return changes.first
    }
}

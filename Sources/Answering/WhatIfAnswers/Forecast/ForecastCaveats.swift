import Experiments
import Kubernetes
import Quantities
import Requests
import Survival
import SystemModel
import Wording

/// Explanations of a forecast that answers another question than the user may expect.
extension ForecastReport {
    var caveats: [String] { [clientsOfCut].compactMap(\.self) + cautions }

    var cautions: [String] {
        [emptyWorkers, idleServers].compactMap(\.self) + (ReplicationLagText(scenario, in: model)?.sentences ?? [])
            + stepsNotSimulated
    }

    /// The verdict on a storage fault is for servers that take writes, but a user's scenario runs as it is.
    private var idleServers: String? {
        guard model.environment.load == 0, scenario.events(in: model).contains(where: \.needsWrites) else { return nil }
        return "These figures are for idle servers, and the cause is for busy ones: add --set demand.writes=1k."
    }

    /// Says where the clients of a complete cut are. Other network faults have that among their own notes.
    private var clientsOfCut: String? {
        guard !scenario.isPartialNetworkFault else { return nil }
        let clauses: [String] = scenario.networkAssumptions(in: model, parameterPrefix: "--set scenario.").map(\.text)
        return clauses.isEmpty ? nil : "Assumed: \(clauses.joined(separator: "; "))."
    }

    /// A warning if the first steps hit workers without servers. Later steps are left out, because pods may have moved
    /// by then.
    private var emptyWorkers: String? {
        let workers = scenario.timeline.filter { $0.at == 0 && $0.action.victims != nil }.flatMap(\.action.workers)
        // If every run has downtime, the workers matter even without servers: they may host the storage.
        let isEverHarmless = (0..<table.count).contains { table[$0].anySlotUnserved == 0 }
        guard !workers.isEmpty, isEverHarmless else { return nil }
        let probability = probabilityOfNoServer(on: workers)
        guard probability >= 0.05 else { return nil }
        let subject = "No server runs on \(Phrase.list(workers, "or"))"
        let roundsTo100Percent = probability > 0.9995
        guard roundsTo100Percent else {
            return "\(subject) in \(Phrase.percent(probability)) of placements, and the figures include those."
        }
        return "\(subject), so these figures say nothing about a worker that has servers."
    }

    private func probabilityOfNoServer(on workers: [String]) -> Double {
        func avoidsThem(_ placement: [String?]) -> Bool { !workers.contains { placement.contains($0) } }
        switch model.deployment {
        case .processes(let deployment):
            return avoidsThem(deployment.placement.map { deployment.hosts[$0] }) ? 1 : 0
        case .kubernetes(let deployment):
            if let pinned = deployment.placement { return avoidsThem(pinned) ? 1 : 0 }
            let outcomes = deployment.likelyPlacements.outcomes.filter { avoidsThem($0.assignment.map(\.node)) }
            return outcomes.map(\.probability).reduce(0, +)
        }
    }

    /// A reminder that `--with` affects only the recommended fix.
    private var stepsNotSimulated: [String] {
        guard !forcedSteps.isEmpty else { return [] }
        return [
            "These figures are for today's cluster: --with \(forcedSteps.joined(separator: ",")) changes only the fix."
        ]
    }

}

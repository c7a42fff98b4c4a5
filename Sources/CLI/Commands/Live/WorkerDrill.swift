import Documents
import Replay
import Survival
import SystemModel
import Wording

/// The forecasts for the drain or the loss of each worker. All are made before the fault, because the user may hit
/// another worker than the one that `compare` names.
struct WorkerDrill: Sendable {
    struct Worker: Sendable {
        let name: String
        let pods: [String]
        let forecast: LiveForecast
    }

    /// The one that the user is asked to hit comes first.
    let workers: [Worker]

    /// Nil unless the scenario hits one worker, and the model has the worker of each pod.
    init?(_ scenario: Scenario, in model: SystemModel, forecast: (Scenario) -> LiveForecast) {
        guard let placement = model.placedPods else { return nil }
        let preferred: [String?] =
            [scenario.timeline.first?.action.workers.first] + placement.masters.map { placement.workers[$0] }
        workers = (preferred + placement.workers).compactMap(\.self).distinct.compactMap { name in
            let servers: [Int] = placement.workers.indices.filter { placement.workers[$0] == name }
            return scenario.drilling(name).map {
                Worker(name: name, pods: servers.map(model.name(ofProcess:)), forecast: forecast($0))
            }
        }
        if workers.isEmpty { return nil }
    }

    /// Nil if the pods were on different workers, or are not known by these names.
    func worker(running pods: [String]) -> Worker? { workers.first { pods.allSatisfy($0.pods.contains) } }

    func table(width: Int) -> [String] {
        let rows: [[String]] = workers.map { [$0.name, ForecastText($0.forecast).downtime] }
        return Report.Table(header: ["worker", "forecast downtime (p5 to p95)"], rows: rows, left: [0, 1]).lines(
            width: width)
    }
}

import Advice
import Assessment
import ModelFile
import SystemModel

extension LoadedModel {
    /// A rolling restart or a drain is observed until it finishes, unless the file sets a horizon.
    func watched(_ scenario: Scenario, seed: Int, workers: Int) -> Scenario {
        guard !setsHorizon(ofScenario: scenario.name) else { return scenario }
        let effort = Effort(
            replications: 1, seed: UInt64(seed), workers: workers, shouldStop: { Interruption.isRequested })
        return MaintenanceDuration.withFullHorizon(scenario, model, effort)
    }
}

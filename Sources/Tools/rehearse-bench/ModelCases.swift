import ClusterModel
import ModelFile
import Scenarios
import SystemModel

/// The models whose speed is reported: the shipped six processes, failing and idle, and a hundred nodes.
struct ModelCases {
    private let cases: [Case]

    private struct Case {
        let name: String
        let model: SystemModel
        let scenario: Scenario
        /// The target in simulated seconds per CPU second; nil if there is none.
        var targetPace: Double?
    }

    /// - Parameters:
    ///   - directory: the path of the shipped `models/six-processes`.
    ///   - word: only cases whose names contain it are run; nil is all.
    init(directory: String, named word: String?) throws {
        let six = try ModelReader.read(directory: directory)
        let hundred = try ModelReader.read(directory: directory, overrides: ["cluster.masters=50"])
        let all = [
            Case(
                name: "six-processes kill-master", model: six.model, scenario: try six.scenario(named: "kill-master")),
            Case(
                name: "six-processes idle, 1000 s", model: six.model, scenario: Self.idle(seconds: 1000),
                targetPace: 100_000),
            Case(
                name: "100 nodes idle, 20 s", model: hundred.model, scenario: Self.idle(seconds: 20), targetPace: 200),
        ]
        cases = all.filter { word == nil || $0.name.contains(word ?? "") }
    }

    func run(rounds: Int, pholdRate: Double, targets: inout Targets) throws {
        for one in cases {
            let simulation = ClusterSimulation(model: one.model, scenario: one.scenario, seed: 1)
            ModelBenchmark(
                name: one.name, simulation: simulation, faultBeforeEnd: one.scenario.horizon,
                targetPace: one.targetPace
            ).run(rounds: rounds, seconds: 1, pholdRate: pholdRate, targets: &targets)
        }
        if let one = cases.first(where: { $0.name.contains("kill-master") }) {
            WorkerScaling(name: one.name, model: one.model, scenario: one.scenario).run(targets: &targets)
        }
    }

    /// A scenario without faults that lasts this long.
    private static func idle(seconds: Int64) -> Scenario {
        Scenario(name: "idle", question: "", parameters: [], timeline: [], horizon: seconds * 1_000_000_000)
    }
}

import ClusterModel
import ModelFile
import SystemModel

/// How much processor time a large cluster takes, without waiting for a whole run.
struct LargeCluster {
    private let nodes: Int
    private let simulation: ClusterSimulation

    /// - Parameter directory: the path of the shipped `models/six-processes`.
    init(nodes: Int, directory: String) throws {
        let loaded = try ModelReader.read(directory: directory, overrides: ["cluster.masters=\(nodes / 2)"])
        self.nodes = loaded.model.shape.nodes
        let idle = Scenario(name: "idle", question: "", parameters: [], timeline: [], horizon: 1_000_000_000_000)
        simulation = ClusterSimulation(model: loaded.model, scenario: idle, seed: 1)
    }

    /// Prints the mean over `seconds` simulated seconds, after one warm-up second. Seconds differ from each other,
    /// because servers that started together ping together.
    func run(seconds: Int) {
        simulation.prepare(0)
        simulation.run(until: 1_000_000_000)
        let before = simulation.eventsDispatched
        let start = threadCPUSeconds()
        simulation.run(until: Int64(seconds + 1) * 1_000_000_000)
        let used = threadCPUSeconds() - start
        let events = Double(simulation.eventsDispatched - before)
        print(
            "\(nodes) servers: \(fixed(used / Double(seconds), 2)) CPU seconds per simulated second, "
                + "\(fixed(events / used / 1e6, 2)) million events per CPU second")
    }
}

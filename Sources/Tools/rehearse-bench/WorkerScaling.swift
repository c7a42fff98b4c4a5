import Experiments
import SystemModel

/// Compares two threads with one on the same runs: by wall clock, which needs two idle cores, and by CPU time, which
/// rises if the threads share anything. Two separate processes reach a speedup of at most 1.9.
struct WorkerScaling {
    let name: String
    let model: SystemModel
    let scenario: Scenario

    private static let runCount = 1000

    func run(targets: inout Targets) {
        let runner = Runner(model: model, scenario: scenario, seed: 1)
        let one = spent { _ = runner.run(runCount: Self.runCount, threads: 1) }
        let two = spent { _ = runner.run(runCount: Self.runCount, threads: 2) }
        let speedUp = one.wall / two.wall
        print("\(name), \(Self.runCount) runs on 2 threads")
        print("  \(fixed(speedUp, 2)) times as fast as on 1 \(targets.judge("two threads", speedUp >= 1.8, "1.8"))")
        print(
            "  \(fixed(two.cpu / one.cpu, 2)) times the CPU time; 1 thread had \(fixed(one.cpu / one.wall, 2)) cores"
        )
    }

    private func spent(_ work: () -> Void) -> (wall: Double, cpu: Double) {
        let wall = wallSeconds()
        let cpu = processCPUSeconds()
        work()
        return (wallSeconds() - wall, processCPUSeconds() - cpu)
    }
}

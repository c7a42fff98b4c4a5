package import ClusterModel
import Parallelism
import Synchronization

/// The threads, the warm-ups and the counts that all simulations of one command share.
package final class SimulationPool: Sendable {
    /// An amount of simulation. Unlike its duration, it is the same on every machine and with any number of threads.
    package struct Work: Sendable, Equatable {
        package let runs: Int
        /// Messages, timers and steps of Kubernetes.
        package let events: Int
    }

    let threads: ThreadPool
    package let warmUps = SharedWarmUps()
    let skipsIdleGossip: Bool
    private let runs = Atomic(0)
    private let events = Atomic(0)

    /// - Parameter skipsIdleGossip: false only in the test that compares the runs with and without that shortcut.
    package init(threads: Int, skipsIdleGossip: Bool = true) {
        self.threads = ThreadPool(size: threads)
        self.skipsIdleGossip = skipsIdleGossip
    }

    /// The work so far.
    package var work: Work {
        Work(runs: runs.load(ordering: .relaxed), events: events.load(ordering: .relaxed) + warmUps.eventCount)
    }

    package func countRun(events count: Int) {
        events.add(count, ordering: .relaxed)
        runs.add(1, ordering: .relaxed)
    }
}

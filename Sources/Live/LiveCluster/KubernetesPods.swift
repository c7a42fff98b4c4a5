import Foundation
import Synchronization

/// Polls kubectl for the pods of a selector on a dedicated thread, once a second or when requested.
package final class KubernetesPods: Sendable {
    private let arguments: [String]
    private let state = Mutex<(isStopped: Bool, kubectl: Process?)>((false, nil))

    /// The interval between two queries.
    private static let interval: TimeInterval = 1
    /// The first run also discovers the API, which takes a while if the cluster has many custom resources.
    private static let timeout = Duration.seconds(20)

    /// - Parameter kubectl: its path, or its name in PATH.
    package init(selector: String, namespace: String?, kubectl: String = "kubectl") {
        var arguments = [kubectl, "get", "pods", "--selector", selector, "--output", "json"]
        if let namespace { arguments += ["--namespace", namespace] }
        self.arguments = arguments
    }

    /// All callbacks run on this object's thread. A failed kubectl call is retried.
    ///
    /// - Parameter isDue: called once a second.
    package func watch(
        isDue: @escaping @Sendable () -> Bool = { true },
        pods: @escaping @Sendable ([PodObservation]) -> Void, problem: @escaping @Sendable (String) -> Void
    ) {
        Thread.detachNewThread { [self] in
            while !isStopped {
                let due = Date(timeIntervalSinceNow: KubernetesPods.interval)
                defer { Thread.sleep(until: due) }
                guard isDue() else { continue }
                do {
                    pods(try ask())
                } catch {
                    // A kubectl that we stopped fails as expected.
                    guard !isStopped else { return }
                    problem("kubectl: \((error as? Kubectl.Failure)?.phrase ?? "its output is not a list of pods")")
                }
            }
        }
    }

    private var isStopped: Bool { state.withLock { $0.isStopped } }

    private func ask() throws -> [PodObservation] {
        defer { state.withLock { $0.kubectl = nil } }
        return try PodList.observations(
            Kubectl.answer(arguments, timeout: KubernetesPods.timeout) { kubectl in
                try state.withLock { state in
                    guard !state.isStopped else { throw Kubectl.Failure(phrase: "stopped") }
                    try kubectl.run()
                    state.kubectl = kubectl
                }
            })
    }

    /// Stops polling, and ends a running kubectl.
    package func stop() {
        state.withLock { state in
            state.isStopped = true
            if let kubectl = state.kubectl, kubectl.isRunning { kubectl.terminate() }
        }
    }
}

import Foundation
import Synchronization

/// Asks kubectl for the pods of a selector, once a second or as often as is wanted, on a thread of its own.
package final class KubernetesPods: Sendable {
    private let arguments: [String]
    private let state = Mutex<(isStopped: Bool, kubectl: Process?)>((false, nil))

    /// Between two questions.
    private static let interval: TimeInterval = 1
    /// The first run also discovers the API, which takes a while if the cluster has many custom resources.
    private static let timeout = Duration.seconds(20)

    /// - Parameter kubectl: its path, or its name along PATH.
    package init(selector: String, namespace: String?, kubectl: String = "kubectl") {
        var arguments = [kubectl, "get", "pods", "--selector", selector, "--output", "json"]
        if let namespace { arguments += ["--namespace", namespace] }
        self.arguments = arguments
    }

    /// All are called on a thread of this object's. A kubectl that fails is asked again.
    ///
    /// - Parameter isDue: asked once a second.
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
                    problem("kubectl: \((error as? Kubectl.Failure)?.words ?? "its output is not a list of pods")")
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
                    guard !state.isStopped else { throw Kubectl.Failure(words: "stopped") }
                    try kubectl.run()
                    state.kubectl = kubectl
                }
            })
    }

    /// Asks no more, and ends a kubectl that runs.
    package func stop() {
        state.withLock { state in
            state.isStopped = true
            if let kubectl = state.kubectl, kubectl.isRunning { kubectl.terminate() }
        }
    }
}

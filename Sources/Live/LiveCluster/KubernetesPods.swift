import FoundationEssentials
import OperatingSystem
import Synchronization

/// Polls kubectl for the pods of a selector on a dedicated thread, once a second or when requested.
package final class KubernetesPods: Sendable {
    private let arguments: [String]
    private let stopRequested = Atomic<Bool>(false)

    /// The interval between two queries.
    private static let interval: Duration = .seconds(1)
    /// The first run also discovers the API, which takes a while if the cluster has many custom resources.
    private static let timeout = Duration.seconds(20)

    /// - Parameter kubectl: its path, or its name in PATH.
    package init(selector: String, namespace: String?, kubectl: String = "kubectl", options: [String] = []) {
        var arguments = [kubectl, "get", "pods", "--selector", selector, "--output", "json"]
        if let namespace { arguments += ["--namespace", namespace] }
        self.arguments = arguments + options
    }

    /// All callbacks run on this object's thread. A failed kubectl call is retried.
    ///
    /// - Parameter isDue: called once a second.
    package func watch(
        isDue: @escaping @Sendable () -> Bool = { true },
        pods: @escaping @Sendable ([PodObservation]) -> Void, problem: @escaping @Sendable (String) -> Void
    ) {
        Threads.detach { [self] in
            while !isStopped {
                let due = ContinuousClock.now + KubernetesPods.interval
                defer { Threads.sleep(for: due - .now) }
                guard isDue() else { continue }
                do {
                    pods(try ask())
                } catch {
                    if isStopped || error as? Kubectl.Failure == .interrupted { continue }
                    problem("kubectl: \((error as? Kubectl.Failure)?.phrase ?? "its output is not a list of pods")")
                }
            }
        }
    }

    private var isStopped: Bool { stopRequested.load(ordering: .relaxed) }

    private func ask() throws -> [PodObservation] {
        try PodList.observations(Kubectl.answer(arguments, timeout: KubernetesPods.timeout) { isStopped })
    }

    /// Stops polling, and ends a running kubectl.
    package func stop() { stopRequested.store(true, ordering: .relaxed) }
}

package import Kubernetes
import Synchronization

/// Remembers the scheduler's decisions about one deployment's pods, for all threads. The runs of a scenario ask the
/// same few questions, and so do both sides of a comparison, and a Pending pod at each retry.
package final class SchedulingDecisions: Sendable {
    private struct Question: Hashable {
        let pod: Int
        let assignment: [Placement]
    }

    private struct Answer {
        let objects: ClusterObjects
        let bestNodes: [String]
    }

    private let answers = Mutex<[Question: [Answer]]>([:])
    /// The number of questions after which all are forgotten. It bounds the memory if placements seldom repeat.
    private let capacity: Int
    /// Bounds the time of a lookup if the same question comes with many different objects, such as volumes.
    private static let answersPerQuestion: Int = 4

    /// Keeps 1,024 questions for up to 128 pods. A question lists every pod, so a larger cluster gets fewer.
    init(podCount: Int) { capacity = max(64, 131_072 / max(podCount, 128)) }

    /// The nodes with the highest score; empty if the pod fits on none.
    package func bestNodes(
        for pod: Int, given assignment: [Placement], in objects: ClusterObjects, decide: () -> [String]
    ) -> [String] {
        let question = Question(pod: pod, assignment: assignment)
        let known: [Answer] = answers.withLock { $0[question] ?? [] }
        if let answer = known.first(where: { $0.objects == objects }) { return answer.bestNodes }
        let answer = Answer(objects: objects, bestNodes: decide())
        answers.withLock { answers in
            if answers.count >= capacity { answers.removeAll() }
            answers[question] = [answer] + known.prefix(Self.answersPerQuestion - 1)
        }
        return answer.bestNodes
    }
}

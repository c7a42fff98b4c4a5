import Kubernetes
import Parallelism

/// The distributions of placements that a deployment and its variants have needed so far. Most changes, such as a hook
/// or a setting, don't affect the scheduler, and a distribution can take seconds.
final class PlacementCache: Sendable {
    private struct Question: Equatable {
        let method: PlacementMethod
        let inputs: PlacementStudy.Inputs
    }

    private let known = Memo<Question, PlacementDistribution?>()

    func distribution(of study: PlacementStudy, by method: PlacementMethod) -> PlacementDistribution? {
        known.value(for: Question(method: method, inputs: study.inputs)) {
            switch method {
            case .likely: study.likely()
            case .exact(let limit): study.exact(limit: limit)
            case .sampled(let trials): study.distribution(trials: trials, seed: 1, limit: 1)
            }
        }
    }
}

/// How a distribution of placements is found; see `PlacementStudy`.
package enum PlacementMethod: Sendable, Equatable {
    case likely
    case exact(limit: Int)
    case sampled(trials: Int)
}

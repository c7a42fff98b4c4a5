package import Kubernetes
import Parallelism

/// Caches the probabilities with which the scheduler puts the pods on each set of workers, which can take seconds to
/// compute. Changed copies of a deployment share it, because most changes, such as a hook or a setting, don't affect
/// the scheduler. It also keeps the `PlacementStart` of each copy that is simulated.
final class PlacementCache: Sendable {
    private struct Key: Equatable {
        let method: PlacementMethod
        let inputs: PlacementStudy.Inputs
    }

    private let known = Memo<Key, PlacementDistribution?>()

    private struct StartKey: Equatable {
        let placement: [String?]?
        let version: KubernetesVersion
        let objects: ClusterObjects
        let roster: PodRoster
    }

    private let starts = Memo<StartKey, PlacementStart>()

    func start(of deployment: KubernetesDeployment) -> PlacementStart {
        let key = StartKey(
            placement: deployment.placement, version: deployment.version, objects: deployment.objects,
            roster: deployment.roster)
        return starts.value(for: key) {
            let study = deployment.placementStudy
            let pinned: [Placement]? = key.placement?.map { $0.map(Placement.node) ?? .notCreated }
            return PlacementStart(study: study, objects: pinned.map(study.settled) ?? key.objects)
        }
    }

    func distribution(of study: PlacementStudy, by method: PlacementMethod) -> PlacementDistribution? {
        known.value(for: Key(method: method, inputs: study.inputs)) {
            switch method {
            case .likely: study.likely()
            case .exact(let limit): study.exact(limit: limit)
            // A limit of 1 makes the study give up the exact enumeration at once.
            case .sampled(let trials): study.distribution(trials: trials, seed: 1, limit: 1)
            }
        }
    }
}

/// The scheduler's view of a deployment's pods, and its Kubernetes objects at the start of a run.
package struct PlacementStart: Sendable {
    package let study: PlacementStudy
    /// If the deployment has a placement, the claims of its pods are bound.
    package let objects: ClusterObjects
    package let decisions: SchedulingDecisions

    /// The placement that a run has drawn, and the objects with its claims bound.
    package typealias Drawn = (assignment: [Placement], objects: ClusterObjects)

    private struct Run: Equatable {
        let seed: UInt64
        let number: Int
    }

    private let draws = Memo<Run, Drawn>(capacity: 128)

    fileprivate init(study: PlacementStudy, objects: ClusterObjects) {
        self.study = study
        self.objects = objects
        decisions = SchedulingDecisions(podCount: study.pods.count)
    }

    /// Runs with the same number begin with the same placement in every event, so it is drawn once.
    package func drawn(inRun number: Int, seed: UInt64, by draw: () -> Drawn) -> Drawn {
        draws.value(for: Run(seed: seed, number: number), draw)
    }
}

/// How a distribution of placements is found; see `PlacementStudy`.
package enum PlacementMethod: Sendable, Equatable {
    case likely
    case exact(limit: Int)
    case sampled(trials: Int)
}

import Kubernetes
import SavedText
import SystemModel

/// Pods that a StatefulSet will create, but that have no Pod object while others do: the dump was taken during a scaling
/// or a restart, or it is partial.
///
/// The others stay where they are. Were they all placed anew, a worker that is fatal today could be called safe.
struct AbsentPods {
    /// By number.
    let numbers: [Int]
    /// The node of every pod; nil for one that gets none.
    private(set) var nodes: [String?]
    private let roster: PodRoster

    /// - Parameter down: pods that exist and don't run. Under OrderedReady they keep later ones from being created.
    init(
        _ numbers: [Int], beside known: [String?], down: [Int], of deployment: KubernetesDeployment,
        _ shape: ClusterShape
    ) {
        let roster = deployment.roster
        (self.roster, nodes) = (roster, known)
        self.numbers = numbers.sorted { (roster.seats[$0].ordinal, $0) < (roster.seats[$1].ordinal, $1) }
        let study = deployment.placementStudy
        for pod in self.numbers {
            let seat = roster.seats[pod]
            let earlier = (0..<seat.ordinal).map { roster.number(set: seat.set, ordinal: $0) }
            let isHeldUp = earlier.contains { nodes[$0] == nil || down.contains($0) }
            if isHeldUp, roster.set(of: pod).podManagementPolicy == .orderedReady { continue }
            let decision = study.recreate(pod: pod, given: nodes.map { $0.map(Placement.node) ?? .notCreated })
            nodes[pod] = worst(of: decision.tied, for: pod, shape)
        }
    }

    /// The scheduler breaks a tie at random, so the answer must not rest on luck: beside its own shard, else beside the
    /// most masters.
    private func worst(of tied: [String], for pod: Int, _ shape: ClusterShape) -> String? {
        let master = shape.master(of: pod) ?? pod
        let shard = [master] + shape.replicas(of: master)
        func crowd(_ node: String) -> (Int, Int) {
            (shard.count { nodes[$0] == node }, (0..<shape.masters).count { nodes[$0] == node })
        }
        return tied.max { crowd($0) < crowd($1) }
    }

    var withoutNode: [Int] { numbers.filter { nodes[$0] == nil } }

    func warning(at place: Place) -> Diagnostic {
        let shown = numbers.prefix(4).map { pod in
            "\(roster.name(of: pod)) \(nodes[pod].map { "on \($0)" } ?? "not running")"
        }
        let more = numbers.count > shown.count ? ["\(numbers.count - shown.count) more"] : []
        return Diagnostic(
            at: place, "no Pod object for \(numbers.count) of \(nodes.count) pods",
            "the answer assumes the riskiest of the scheduler's choices (\((shown + more).joined(separator: ", ")))",
            instead: "wait until all pods run, then dump them again")
    }
}

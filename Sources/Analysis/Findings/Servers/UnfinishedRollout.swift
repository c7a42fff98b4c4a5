import InputFields
import Kubernetes
import SystemModel

extension ServerSet {
    var unfinishedRollout: [Finding] {
        let count = model.outdatedPods.keys.count { self.set.ordinal(ofPod: $0) != nil }
        guard count > 0 else { return [] }
        let state =
            switch self.set.updateStrategy {
            case .onDelete: "paused by updateStrategy OnDelete"
            case .rollingUpdate(let partition) where partition > 0: "paused at partition \(partition)"
            case .rollingUpdate, .recreate: "not finished"
            }
        return [
            Finding(
                .unfinishedRollout, .warning, object,
                "its rollout is \(state): \(count) of \(self.set.replicas) pods still have the image, hooks and "
                    + "probes of an older revision",
                advice: "finish the rollout; the plan of rehearse CLUSTER does that with handovers",
                isFundamental: true)
        ]
    }
}

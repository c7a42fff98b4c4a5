import InputFields
import Kubernetes

extension ServerSet {
    var oneAfterTheOther: [Finding] {
        guard self.set.podManagementPolicy == .orderedReady, self.set.replicas > 1 else { return [] }
        return [
            note(
                .orderedReady,
                "OrderedReady: a pod that is stuck on a dead worker keeps every pod of a higher ordinal from being "
                    + "recreated",
                advice:
                    "be ready to delete the Node object or force-delete the pod, or use podManagementPolicy: Parallel")
        ]
    }
}

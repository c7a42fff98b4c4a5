import Kubernetes
import ModelFile

extension ServerSet {
    var noReadinessProbe: [Finding] {
        guard container.readinessProbe == nil else { return [] }
        return [
            note(
                "no readiness probe: a pod counts as Ready as soon as it runs, so a rolling update stops the next one "
                    + "before this one has its data again",
                advice:
                    "set minReadySeconds (Kubernetes 1.23 or later), so that a replica has its data before the next "
                    + "pod stops: rehearse maintenance tries it")
        ]
    }
}

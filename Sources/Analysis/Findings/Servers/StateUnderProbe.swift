import InputFields
import Kubernetes
import Runbook

extension ServerSet {
    /// A liveness probe must not check a condition that a restart can't fix.
    var stateUnderProbe: [Finding] {
        guard let probe = container.livenessProbe, probe.requirement == .state || probe.requirement == .link else {
            return []
        }
        let wait = Self.text(probe.errorWindow)
        let isOfState = probe.requirement == .state
        return [
            Finding(
                .stateUnderProbe, isOfState ? .problem : .warning, object,
                isOfState
                    ? "its liveness probe checks cluster_state: if the cluster is down for \(wait), the kubelet "
                        + "stops every server, including those that would bring it back"
                    : "its liveness probe checks master_link_status: replicas are stopped if their master is down "
                        + "for \(wait), just when they should take over",
                advice: "check that in the readinessProbe, and use redis-cli ping as the livenessProbe")
        ]
    }
}

import InputFields
import Kubernetes
import SavedText
import SystemModel

extension ServerSet {
    var livenessProbe: [Finding] {
        guard let probe = container.livenessProbe, probe.requirement != .nothing else { return [] }
        let detectsHangs = probe.requirement != .connection && probe.failsOnTimeout(under: deployment.version)
        guard detectsHangs else {
            let why =
                probe.requirement == .connection
                ? "only opens a connection, which the kernel accepts even if the server does not respond"
                : "waits forever for an answer, which does not count as a failure before Kubernetes 1.20"
            return [
                note(
                    .weakLivenessProbe,
                    "its liveness probe \(why): a server that hangs is not restarted",
                    advice:
                        "rely on the cluster's failover alone, or make the probe run redis-cli ping with the timeout "
                        + "command"
                )
            ]
        }
        return [
            note(
                .livenessProbe,
                "if a server does not answer for \(Self.text(probe.failureWindow)), the kubelet restarts its container",
                advice: "make that longer than a failover takes, so that a replica is master by then")
        ]
    }

    /// Only releases after 1.17 have startup probes.
    var startupProbe: LivenessProbe? { deployment.version == .v117 ? nil : container.startupProbe }

    static func text(_ seconds: Double) -> String { DurationText.text(ofNanoseconds: seconds.rounded() * 1e9) }
}

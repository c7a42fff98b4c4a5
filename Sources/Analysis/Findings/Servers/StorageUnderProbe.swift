import DiscreteEvent
import InputFields
import Kubernetes
import SystemModel

extension ServerSet {
    /// While an NFS server waits for a lost client it blocks the other clients too, whose servers stop responding.
    var storageUnderProbe: [Finding] {
        guard deployment.dataOnNFS, let probe = container.livenessProbe, probe.requirement != .nothing,
            probe.requirement != .connection,
            probe.failsOnTimeout(under: deployment.version)
        else { return [] }
        let nfs = model.environment.nfs
        // The server waits in its grace period after a restart, and with NFS 4.1 also to recall a delegation.
        let recall = nfs.version == .v41 ? nfs.recall.quantile(0.5) : 0
        let longest = max(nfs.fullGrace.quantile(0.5), recall) / 1e9
        guard longest > probe.failureWindow else { return [] }
        let failures = Int((longest / Double(probe.periodSeconds)).rounded(.up)) + 1
        return [
            Finding(
                .storageUnderProbe, .warning, object,
                "NFS may block its servers for \(Self.text(longest)) while it waits for a lost NFS client, but their "
                    + "liveness probe tolerates only \(Self.text(probe.failureWindow)): "
                    + "the kubelet stops servers that are "
                    + "only waiting",
                advice: "set failureThreshold: \(failures) in the livenessProbe")
        ]
    }
}

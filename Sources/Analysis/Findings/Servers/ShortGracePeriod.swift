import InputFields
import Kubernetes
import RedisCluster
import SystemModel

extension ServerSet {
    /// The grace period, less the preStop hook's sleeps, is no longer than the server may need to shut down.
    var shortGracePeriod: [Finding] {
        let grace = Int64(self.set.template.spec.terminationGraceSeconds)
        // After a handover the server has no replica to wait for, so a sleep that follows one does not count.
        let hasHandedOver = stop.hook.contains(.awaitTakeover)
        var sleep: Int64 = 0
        for case .sleep(let time, let afterFailover) in stop.hook where !(afterFailover && hasHandedOver) {
            sleep += time / 1_000_000_000
        }
        guard model.engine.rules.waitsForReplicas, grace - sleep <= model.conf.shutdownTimeoutSeconds else { return [] }
        let slept = sleep > 0 ? ", of which its preStop hook sleeps \(sleep) s," : ""
        return [
            Finding(
                .shortGracePeriod, .warning, object,
                "terminationGracePeriodSeconds is \(grace)\(slept) and shutdown-timeout is "
                    + "\(model.conf.shutdownTimeoutSeconds): a server that waits for a lagging replica is killed "
                    + "before it has flushed its AOF",
                advice: "make the grace period a few seconds longer than "
                    + (sleep > 0 ? "the sleep plus shutdown-timeout" : "shutdown-timeout"))
        ]
    }
}

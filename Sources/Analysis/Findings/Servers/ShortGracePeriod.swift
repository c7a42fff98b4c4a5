import Kubernetes
import ModelFile
import RedisCluster
import SystemModel

extension ServerSet {
    var shortGracePeriod: [Finding] {
        let grace = Int64(self.set.template.spec.terminationGraceSeconds)
        let sleep = stop.longestSleep / 1_000_000_000
        guard grace - sleep <= model.conf.shutdownTimeoutSeconds else { return [] }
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

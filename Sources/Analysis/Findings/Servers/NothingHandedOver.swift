import InputFields
import Kubernetes
import RedisCluster
import SystemModel

extension ServerSet {
    /// Nothing makes a replica take over before its master is stopped.
    var nothingHandedOver: [Finding] {
        guard container.preStop == nil, !model.conf.failoverAtShutdown, model.shape.isReplicated else {
            return []
        }
        return [
            note(
                .noHandover,
                "no preStop hook: \(model.engine.version.product.displayName) does not hand over to a replica "
                    + "on SIGTERM, so stopping a "
                    + "master for longer than the node timeout causes a failover",
                advice: "add a preStop hook that sends CLUSTER FAILOVER to a replica and waits for the promotion"
                    + (model.engine.rules.handsOverAtShutdown ? ", or set shutdown-on-sigterm failover" : ""))
        ]
    }
}

import Kubernetes
import ModelFile
import RedisCluster
import SystemModel

extension ServerSet {
    var nothingHandedOver: [Finding] {
        guard container.preStop == nil, !model.conf.failoverAtShutdown, model.shape.isReplicated else {
            return []
        }
        return [
            note(
                "no preStop hook: \(model.engine.server) does no handover on SIGTERM, so each master that is stopped "
                    + "for longer than the node timeout costs a failover",
                advice: "let preStop send CLUSTER FAILOVER to a replica and wait for it"
                    + (model.engine.rules.handsOverAtShutdown ? ", or set shutdown-on-sigterm failover" : ""))
        ]
    }
}

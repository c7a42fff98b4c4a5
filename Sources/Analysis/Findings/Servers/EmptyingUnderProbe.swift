import DiscreteEvent
import InputFields
import Kubernetes
import RedisCluster
import SystemModel

extension ServerSet {
    /// A replica does not respond while it frees its old data before a full resync, which takes minutes in large
    /// shards. The liveness probe restarts it, and it starts over.
    var emptyingUnderProbe: [Finding] {
        guard let probe = container.livenessProbe, ![.nothing, .connection].contains(probe.requirement),
            probe.failsOnTimeout(under: deployment.version), model.shape.isReplicated,
            !model.conf.replicaLazyFlush, !model.engine.rules.answersWhileEmptying
        else { return [] }
        let seconds = model.environment.process.emptying.quantile(0.5) / 1e9
        guard seconds > probe.failureWindow else { return [] }
        return [
            Finding(
                .emptyingUnderProbe, .problem, object,
                "before a full resync, a replica frees its old keys and does not respond for \(Self.text(seconds)); "
                    + "its liveness probe restarts it after \(Self.text(probe.failureWindow)), again and again",
                advice: "set replica-lazy-flush yes in redis.conf")
        ]
    }
}

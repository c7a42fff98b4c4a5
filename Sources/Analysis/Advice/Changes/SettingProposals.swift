import Assessment
import DiscreteEvent
import RedisCluster
import SystemModel

/// Directives of redis.conf.
extension Proposals {
    /// Toggles min-replicas-to-write.
    var minReplicas: Proposal? {
        guard model.shape.isReplicated else { return nil }
        let now = (0..<model.shape.nodes).map { model.conf(of: $0).minReplicasToWrite }.max() ?? 0
        let other = now == 0 ? 1 : 0
        let warning = now == 0 ? [] : ["# a lost master may take more acknowledged writes with it: rehearse losses"]
        return setting(
            .minReplicas, "min-replicas-to-write", "\(other)",
            title: "min-replicas-to-write \(other)" + (now == 0 ? "" : " instead of \(now)"), warning)
    }

    var failoverAllowed: Proposal? {
        guard model.shape.isReplicated, model.conf.replicaNoFailover else { return nil }
        return setting(.connection, "cluster-replica-no-failover", "no", title: "cluster-replica-no-failover no")
    }

    /// A replica with many keys is silent while it frees them before a copy, unless another thread does it.
    var lazyFlush: Proposal? {
        let time = model.environment.process.emptying.quantile(0.5)
        guard model.shape.isReplicated, time > 1e9, !model.conf.emptiesInBackground,
            !model.engine.rules.answersWhileEmptying
        else { return nil }
        return setting(.lazyFlush, "replica-lazy-flush", "yes", title: "replica-lazy-flush yes")
    }

    /// - Parameter timeout: ms.
    func nodeTimeout(_ timeout: Int64) -> Proposal {
        let now = model.conf.nodeTimeout
        let words = "cluster-node-timeout \(timeout) instead of \(now)"
        return setting(
            .nodeTimeout, "cluster-node-timeout", "\(timeout)", title: timeout < now ? words : "A longer \(words)")
    }

    /// Command-line options override redis.conf. If the files don't show where a directive is set, the user must find
    /// the place.
    private func setting(
        _ kind: Proposal.Kind, _ name: String, _ value: String, title: String, _ remarks: [String] = []
    ) -> Proposal {
        let source = faults.isKubernetes ? "the container's command" : "the command line"
        let files = FileChange([.directive(name: name, value: value)])
        let changed = model.configured { $0.setEverywhere(name, to: value) }
        let commands = remarks + shell.everywhere("CONFIG SET \(name) \(value)")
        return Proposal(
            kind: kind, title: title, model: changed, files: files,
            commands: commands,
            apply: commands + [
                "# and for the next start, where the server gets it from (redis.conf or \(source)): \(name) \(value)"
            ])
    }
}

import Assessment
import DiscreteEvent
import RedisCluster
import Runbook
package import SystemModel

/// Directives of redis.conf.
extension Proposals {
    /// Toggles min-replicas-to-write.
    var minReplicas: Proposal? {
        guard model.shape.isReplicated else { return nil }
        let current = (0..<model.shape.nodes).map { model.conf(of: $0).minReplicasToWrite }.max() ?? 0
        let name = "min-replicas-to-write"
        if current == 0 { return setting(.minReplicas, name, "1", title: "\(name) 1") }
        let warning = Step.note("a master failure may lose more acknowledged writes")
        return setting(.minReplicas, name, "0", title: "\(name) 0 instead of \(current)", [warning])
    }

    var failoverAllowed: Proposal? {
        guard model.shape.isReplicated, model.conf.replicaNoFailover else { return nil }
        let name = "cluster-replica-no-failover"
        return setting(
            .connection, name, "no", title: "\(name) no", layout: model.configured { $0.setEverywhere(name, to: "no") }
        ).repairing(.failoverDisabled)
    }

    /// A replica with many keys is unresponsive while it frees them before a full resync, unless another thread does
    /// it.
    var lazyFlush: Proposal? {
        // Under a strict probe, an unknown dataset counts as full, as it does for the fix of that probe.
        let sized: SystemModel = model.hasRiskyProbe ? model.fullest ?? model : model
        let freeingNanoseconds = sized.environment.process.emptying.quantile(0.5)
        guard model.shape.isReplicated, freeingNanoseconds > 1e9, !model.conf.replicaLazyFlush,
            !model.engine.rules.answersWhileEmptying
        else { return nil }
        return setting(.lazyFlush, "replica-lazy-flush", "yes", title: "replica-lazy-flush yes")
    }

    /// Each running server writes its AOF first. One that restarts with `appendonly yes` and no AOF would be empty.
    var appendOnly: Proposal? {
        guard !model.conf.appendOnly else { return nil }
        let exception: String = model.looksLikeCache ? " (for a cache, use --accept lost-keys instead)" : ""
        var proposal = Proposal(
            kind: .appendOnly,
            title: "Set appendonly yes, so that a restarted master has its latest writes" + exception,
            files: FileChange([.directive(name: "appendonly", value: "yes")]),
            steps: (0..<model.shape.nodes).map { shell.configure($0, "appendonly", "yes") },
            condition: "Run the commands before you change the files: a server that restarts without an AOF is empty. "
                + "The volumes need room for the AOF (see rehearse capacity).")
        proposal.steps.insert(.hint("first on each running server, and only then in the files:"), at: 0)
        proposal.settings = ["appendonly=yes"]
        return proposal
    }

    /// - Parameter timeout: ms.
    func nodeTimeout(_ timeout: Int64) -> Proposal {
        let current = model.conf.nodeTimeout
        let phrase = "cluster-node-timeout \(timeout) instead of \(current)"
        return setting(
            .nodeTimeout, "cluster-node-timeout", "\(timeout)", title: timeout < current ? phrase : "A longer \(phrase)"
        )
    }

    /// CONFIG SET changes the running servers, and the files keep the value after a restart.
    func setting(
        _ kind: Proposal.Kind, _ name: String, _ value: String, title: String, layout: SystemModel? = nil,
        _ remarks: [Step] = []
    ) -> Proposal {
        let directive = shell.cli.name(ofDirective: name)
        var proposal = Proposal(
            kind: kind, title: title, layout: layout, files: FileChange([.directive(name: directive, value: value)]),
            steps: remarks + (0..<model.shape.nodes).map { shell.configure($0, name, value) })
        proposal.settings = ["\(directive)=\(value)"]
        return proposal
    }
}

extension SystemModel {
    /// True if the servers may evict any key and persist none. The owner of such a cluster may accept lost keys.
    package var looksLikeCache: Bool {
        workload?.directives.maxMemoryPolicy.hasPrefix("allkeys") == true && !conf.appendOnly && !conf.savePoints
    }
}

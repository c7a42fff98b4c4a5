import Kubernetes
package import SystemModel

/// A readiness probe that keeps a restarted replica from being Ready until it has its master's data.
///
/// Rolling updates and PodDisruptionBudgets go by readiness. Without the probe they stop a master whose replica runs
/// but cannot take over yet.
package enum SyncProbe {
    package static let summary = "readiness probe that waits for a replica's sync"

    package static func change(for model: SystemModel) -> FileChange {
        FileChange([
            .readiness(HookScript(marker: "sync-probe v1", definition: script(for: model), function: "in_sync"))
        ])
    }

    /// A replica that has been in sync stays Ready if its master dies, because it is about to be promoted. One whose
    /// master is down passes too: under OrderedReady that master may only be created once the replica is Ready.
    ///
    /// INFO reports a link that has never been up as down since -1 or, before Redis 6.2, since 1970.
    private static func script(for model: SystemModel) -> [String] {
        let cli = RedisCLI(model)
        let body = [
            "info=$(\(cli.call("INFO")))",
            "echo \"$info\" | grep -q ^loading:0 || exit 1",
            "# Pass unless this is a replica that has not been in sync since it started.",
            "echo \"$info\" | grep -Eq '^master_link_down_since_seconds:(-1|[0-9]{10})' || exit 0",
            "# Don't wait for a master that is down.",
            "nodes=$(\(cli.call("CLUSTER NODES")))",
            "master=$(echo \"$nodes\" | grep myself | cut -d ' ' -f 4)",
            "echo \"$nodes\" | grep -Eq \"^$master [^ ]* [^ ]*(fail|noaddr)\"",
        ]
        return ["in_sync() ("] + ([cli.loginLine].compactMap(\.self) + body).map { "  \($0)" } + [")"]
    }
}

extension KubernetesDeployment {
    /// No replica is Ready before it is in sync.
    package var waitsForSync: Bool { containers.allSatisfy { $0.readinessProbe?.waitsForLink == true } }
}

import RedisCluster
package import SystemModel

/// The simulator's limitations and validation, which every result states.
package enum SimulatorLimitations {
    private static let newest = [ServerVersion.Product.valkey, .redis].compactMap { Engine.newest(of: $0)?.version }
        .map { "\($0.product.displayName) \($0.number)" }.joined(separator: " and ")

    /// Matches docs/accuracy.md.
    static let notModelled = [
        "The single slots of a resharding, which change owner in batches.",
        "Servers that Valkey 8.1 and later re-add automatically after CLUSTER RESET or FORGET.",
        "Pod preemption, per-worker volume limits, kubelet evictions and cluster autoscaling.",
        "Pauses of routine forks, except in latency and false failovers.",
        "Bursts of writes, except through the memory peaks that servers report.",
        "Differences between shards, unless the workload lists them: each is as large and as busy as the busiest.",
        "CPU use by other pods on the worker, unless environment.process.busyNeighbours is set.",
        "The bandwidth that clients use. Partial packet loss does not slow down a full resync, NFS or the kubelet.",
        "NFS: freezes are underestimated if round trips take 1 s or more.",
        "Releases after \(newest).",
    ]

    /// The additional limitations of `capacity`.
    package static let notSized = [
        "Contention: servers that share a core, a network link or the kernel's page cache slow each other down. "
            + "busyNeighbours affects the limits, but not the latencies.",
        "Hot keys within a shard, unless measured forks or demand.writeSpread show them.",
        "Lua, Pub/Sub and client-side caching. Streams and modules' types count only with their measured bytes.",
        "Fragmentation that grows over months: the ratio is constant.",
        "The page cache and socket buffers of the kernel, which count against a container's limit but can be reclaimed "
            + "or are small.",
        "Slot migration, lazy freeing, and how growth changes the hit rate of a cache.",
    ]

    package static func evidence(for model: SystemModel) -> [String] {
        var evidence = [
            "The protocol was validated against 192 trials on real Redis 7.0.15 clusters on loopback "
                + "(SIGKILL, SIGSTOP or SIGTERM of one master; node timeout 5 s): no milestone's times differ "
                + "significantly from the simulated ones (Kolmogorov-Smirnov test, 1 % level).",
            "The validation report (reports/live.html) compares every state transition with at least 72 trials of "
                + "each of 7 faults on Redis 7.0.15 and on Valkey 9.1, and lists the disagreements.",
        ]
        switch model.deployment {
        case .kubernetes(let deployment):
            evidence.append(
                "The Kubernetes v1.17 scheduler passes the upstream test cases. Kubelets and controllers were "
                    + "validated on Kubernetes 1.20: with 157 deleted and 27 killed masters, no stage's times differ "
                    + "significantly from the simulated ones (1 % level). On Kubernetes 1.34, the median downtime of "
                    + "these faults was within 0.3 s of the forecast.")
            if deployment.dataOnNFS { evidence.append(onNFS) }
        case .processes(let deployment):
            if deployment.storage == .nfs { evidence.append(onNFS) }
        }
        return evidence + [
            "Before you rely on a number, record your own cluster (rehearse record) and validate the simulation "
                + "against it (rehearse replay)."
        ]
    }

    private static let onNFS =
        "The effects of NFS storage are based on measurements of Redis 7.0.15 on a real NFS server."
}

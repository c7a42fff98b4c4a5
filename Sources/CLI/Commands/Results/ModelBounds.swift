import RedisCluster
import SystemModel

/// The simulator's limitations and validation, which every result states.
enum ModelBounds {
    private static let newest = [ServerVersion.Product.valkey, .redis].compactMap { Engine.newest(of: $0)?.version }
        .map { "\($0.product.spoken) \($0.number)" }.joined(separator: " and ")

    /// Matches docs/accuracy.md.
    static let notModelled = [
        "The steps of a resharding, and atomic slot migration: keys take their time, and then all slots change hands "
            + "at once.",
        "Servers that Valkey 8.1 and later add again by themselves after CLUSTER RESET or FORGET.",
        "Preemption of pods, limits on the number of volumes of a worker, evictions by the kubelet, and autoscaling of "
            + "workers.",
        "Memory: a server is OOM-killed only where the scenario says so (outOfMemory). Forks stop a server only in "
            + "tradeoff and advise, for as long as environment.disturbances says.",
        "Replicas that are disconnected by client-output-buffer-limit.",
        "CPU that other pods of the worker use, unless environment.process.busyNeighbours says how much.",
        "Bandwidth, and packet loss other than a complete cut.",
        "NFS: freezes where round trips take a second and more are too short, and a SIGKILL after the AOF was "
            + "rewritten is simulated as if it had not been.",
        "Releases after \(newest).",
    ]

    /// The additional limitations of `capacity`.
    static let notSized = [
        "Contention: servers that share a core, a network link or the kernel's page cache slow each other down. "
            + "busyNeighbours counts for its limits, not for its answer times.",
        "Hot keys within a shard: writes are spread evenly over its keys. Hot keys copy fewer pages while a "
            + "child writes.",
        "Modules, Lua, Pub/Sub, streams, transactions, client-side caching and TLS.",
        "Fragmentation that grows over months: it is one number.",
        "The page cache and socket buffers of the kernel, which count against a container's limit but can be reclaimed "
            + "or are small.",
        "Slot migration, eviction of keys under maxmemory, and lazy freeing.",
    ]

    static func evidence(for model: SystemModel) -> [String] {
        var evidence = [
            "The protocol was held against milestones of 192 trials of real Redis 7.0.15 clusters on loopback "
                + "(SIGKILL, SIGSTOP, SIGTERM of one master; node timeout 5 s): at the 1 % level no milestone's times "
                + "can be told from the simulated ones (the test of Kolmogorov and Smirnov).",
            "Seventy-two trials or more of each of seven faults on Redis 7.0.15 and on Valkey 9.1 are held against it "
                + "transition by transition in the report simulated against live (reports/live.html), disagreements "
                + "included.",
        ]
        switch model.deployment {
        case .kubernetes(let deployment):
            evidence.append(
                "The scheduler of Kubernetes v1.17 passes upstream's own cases. Kubelets and controllers were held "
                    + "against a real Kubernetes 1.20: of 157 deleted and 27 killed masters no stage's times can be "
                    + "told from the simulated ones at the 1 % level. On Kubernetes 1.34, the median downtime of "
                    + "these faults was within 0.3 s of the forecast.")
            if deployment.dataOnNFS { evidence.append(onNFS) }
        case .processes(let deployment):
            if deployment.storage == .nfs { evidence.append(onNFS) }
        }
        return evidence + [
            "Record yours (rehearse record) and hold the simulation against it (rehearse replay) before you rely on a "
                + "number."
        ]
    }

    private static let onNFS =
        "What storage on NFS does to a server follows measurements of Redis 7.0.15 on a real NFS server."
}

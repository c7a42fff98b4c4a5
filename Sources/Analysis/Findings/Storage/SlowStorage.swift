import DiscreteEvent
import InputFields
import RedisCluster
import SavedText
import SystemModel

extension ConfiguredCluster {
    /// Compares the 99.9th percentile of one nodes.conf save with fsync against the node timeout.
    var slowStorage: [Finding] {
        let save = slowSaveNanoseconds
        let timeout = Double(conf.nodeTimeout) * 1e6
        guard save > timeout / 2 else { return [] }
        let comparison =
            "a save of nodes.conf takes up to \(DurationText.text(ofNanoseconds: (save / 1e6).rounded() * 1e6)) "
            + "(99.9th percentile), and cluster-node-timeout is \(conf.nodeTimeout) ms"
        if save > timeout {
            return [
                Finding(
                    .slowStorage, .problem, "redis.conf",
                    "the node timeout is below the storage's tail latency: \(comparison): "
                        + "healthy masters will be failed over",
                    advice: "raise cluster-node-timeout well above it, or use faster storage")
            ]
        }
        return [
            Finding(
                .slowStorage, .warning, "redis.conf",
                "the storage's tail latency reaches half the node timeout: \(comparison); "
                    + "cluster bus links are dropped after half the timeout",
                advice: "raise cluster-node-timeout, or use faster storage")
        ]
    }

    /// On NFS it costs up to three round trips and a commit (measured on 7.0.15); the open, write, fsync and close are
    /// summed as if all were slow at once, which is on the safe side.
    private var slowSaveNanoseconds: Double {
        let environment = model.environment
        let probability = 0.999
        return isOnNFS
            ? 3 * environment.nfs.rtt.quantile(probability) + environment.nfs.commit.quantile(probability)
                + 3 * environment.nfs.service.quantile(probability)
            : environment.disk.save.quantile(probability) + environment.disk.sync.quantile(probability)
    }
}

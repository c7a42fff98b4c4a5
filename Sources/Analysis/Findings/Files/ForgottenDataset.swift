import InputFields
import PodAnalysis
import RedisCluster
import SystemModel

extension ServerSet {
    /// A restarted server keeps its identity but loses its data.
    var forgottenDataset: [Finding] {
        let keeps = model.conf.appendOnly || model.conf.savePoints
        guard keeps, data.files.identity >= .volume, data.files.dataset < .volume else { return [] }
        return [
            Finding(
                .forgottenDataset, .problem, object,
                "nodes.conf is on a persistent volume, but the AOF and snapshots are not: a master that restarts "
                    + "before a failover comes back empty, and its replicas lose their data too",
                advice: "put dir on the same volume as cluster-config-file", isFundamental: true)
        ]
    }
}

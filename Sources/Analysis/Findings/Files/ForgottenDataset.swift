import InputFields
import PodAnalysis
import RedisCluster
import SystemModel

extension ServerSet {
    /// A restarted server keeps its identity but loses its data.
    var forgottenDataset: [Finding] {
        let persistsData = model.conf.appendOnly || model.conf.savePoints
        // These values are ordered by how long the files last. Below `.volume`, a new pod may not find them.
        guard persistsData, data.files.identity >= .volume, data.files.dataset < .volume else { return [] }
        return [
            Finding(
                .forgottenDataset, .problem, object,
                "nodes.conf is on a persistent volume, but the AOF and snapshots are not: a master that restarts "
                    + "before a failover comes back empty, and its replicas lose their data too",
                advice: "put dir on the same volume as cluster-config-file", isFundamental: true)
        ]
    }
}

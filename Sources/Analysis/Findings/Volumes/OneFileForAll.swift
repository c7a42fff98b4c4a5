import InputFields
import Manifests
import PodAnalysis
import SystemModel

extension ClusterVolumes {
    /// The templates name a single claim, so every pod mounts the same directory.
    var oneFileForAll: [Finding] {
        DataVolume.shared(by: Array(zip(sets, data))).map { claim, sets, pods in
            let kind = claim.hasPrefix("volume") ? "volume" : "claim"
            return Finding(
                .oneFileForAll, .problem, claim,
                "all \(pods) pods of \(sets.names) keep nodes.conf and the AOF on this one \(kind): the first locks "
                    + "nodes.conf, and the others exit",
                advice: "use volumeClaimTemplates, which give each pod its own claim", causing: .oneDirectory)
        }
    }
}

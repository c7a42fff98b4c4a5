import InputFields
import Kubernetes
import PodAnalysis

extension ServerSet {
    var unknownStorage: [Finding] {
        guard case .unknown(let name) = data.kind else { return [] }
        return [
            Finding(
                .unknownStorage, .warning, object,
                "its files are on \(name), whose latency and locking are not modelled: forecasts treat it as a disk "
                    + "with the latencies in environment.yaml",
                advice:
                    "measure its fsync latency and set it in the disk section of environment.yaml; Redis needs a "
                    + "disk, or at least NFS",
                isFundamental: true)
        ]
    }
}

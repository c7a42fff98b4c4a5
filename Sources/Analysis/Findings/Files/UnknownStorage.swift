import Kubernetes
import ModelFile
import SystemModel

extension ServerSet {
    var unknownStorage: [Finding] {
        guard case .unknown(let name) = data.kind else { return [] }
        return [
            Finding(
                .warning, object,
                "its files are on \(name), whose delays and locks are not modelled: forecasts treat it as a disk as "
                    + "fast as environment.yaml says",
                advice: "measure an fsync there and write it under disk; Redis needs a disk, or at least NFS",
                isFundamental: true)
        ]
    }
}

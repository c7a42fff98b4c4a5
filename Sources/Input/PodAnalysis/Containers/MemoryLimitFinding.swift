import InputFields
import Kubernetes
import Manifests
import RedisText
import SavedText
import SystemModel

extension PodConfigurationReader {
    /// A server needs memory beyond `maxmemory`, so a value that equals the limit is too high as well.
    var maxmemoryAboveLimit: [Finding] {
        let maxMemory = SizingDirectiveReader.read(conf.others, DiagnosticLog()).maxMemory
        guard let limit = container.limits.memoryBytes.map(Double.init), limit > 0, maxMemory >= limit else {
            return []
        }
        func mebibytes(_ bytes: Double) -> Int { Int(bytes / 1_048_576) }
        return [
            Finding(
                .maxmemoryAboveLimit, .problem, self.set.reference,
                "maxmemory is \(mebibytes(maxMemory)) MiB, and the container's memory limit is \(mebibytes(limit)) "
                    + "MiB: a server that fills up is OOM-killed before it evicts keys or refuses writes",
                advice: "raise limits.memory, or lower maxmemory to leave room for forks and buffers; rehearse "
                    + "capacity computes both")
        ]
    }
}

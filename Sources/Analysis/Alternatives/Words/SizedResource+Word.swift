package import Capacity

extension SizedResource {
    /// The word for `--set` that gives the resource this size; nil for a directive of redis.conf.
    package func word(_ size: Double) -> String? {
        let bytes = AmountUnit.bytes.manifestText(size)
        return switch self {
        case .shards, .workers: "\(rawValue)=\(AmountUnit.count.text(size))"
        case .memoryLimit: "memory=\(bytes)"
        case .memoryRequest: "memory-request=\(bytes)"
        case .cpuLimit: "cpu=\(AmountUnit.cores.text(size))"
        case .cpuRequest: "cpu-request=\(AmountUnit.cores.text(size))"
        case .volume: "volume=\(bytes)"
        case .workerMemory: "worker-memory=\(bytes)"
        case .workerCores: "worker-cpu=\(AmountUnit.cores.text(size))"
        case .workerDisk: "host-disk=\(bytes)"
        case .maxMemory, .backlog, .replicaBuffer, .maxClients: nil
        }
    }
}

package import Capacity

extension SizedResource {
    package func name(isBare: Bool) -> String {
        let worker: String = isBare ? "host" : "worker"
        return switch self {
        case .memoryRequest: "memory request"
        case .memoryLimit: isBare ? "memory per server" : "memory limit"
        case .maxMemory, .backlog, .maxClients, .shards: rawValue
        case .replicaBuffer: "replica buffer"
        case .cpuRequest: isBare ? "CPU per server" : "CPU request"
        case .cpuLimit: "CPU limit"
        case .volume: isBare ? "disk per server" : "volume"
        case .workers: "\(worker)s"
        case .workerMemory: "memory per \(worker)"
        case .workerCores: "CPU per \(worker)"
        case .workerDisk: "disk per \(worker)"
        }
    }

    /// A size as a manifest has it.
    package func text(_ size: Double) -> String {
        switch self {
        case .cpuRequest, .cpuLimit, .workerCores: AmountUnit.cores.text(size)
        case .maxClients, .shards, .workers: AmountUnit.count.text(size)
        default: AmountUnit.bytes.manifestText(size)
        }
    }

    /// The word for `--set` that gives the resource this size; nil for a directive of redis.conf.
    package func word(_ size: Double) -> String? {
        switch self {
        case .shards, .workers: "\(rawValue)=\(text(size))"
        case .memoryLimit: "memory=\(text(size))"
        case .memoryRequest: "memory-request=\(text(size))"
        case .cpuLimit: "cpu=\(text(size))"
        case .cpuRequest: "cpu-request=\(text(size))"
        case .volume: "volume=\(text(size))"
        case .workerMemory: "worker-memory=\(text(size))"
        case .workerCores: "worker-cpu=\(text(size))"
        case .workerDisk: "host-disk=\(text(size))"
        case .maxMemory, .backlog, .replicaBuffer, .maxClients: nil
        }
    }
}

import SystemModel

/// The memory that a server was measured to have besides its keys, in bytes.
struct ObservedMemory: Sendable {
    /// These count against `maxmemory`.
    private(set) var clients: Double = 0
    private(set) var links: Double = 0
    private(set) var scripts: Double = 0
    var other: Double = 0
    /// These are only resident.
    private(set) var buffers: Double = 0
    private(set) var excess: Double = 0

    /// The largest amounts of any of these servers.
    init(_ servers: [Demand.ObservedServer] = []) {
        for server in servers {
            clients = max(clients, server.clientMemory)
            links = max(links, server.linkMemory)
            scripts = max(scripts, server.scriptMemory)
            other = max(other, server.otherMemory)
            buffers = max(buffers, server.bufferMemory)
            excess = max(excess, server.excessMemory)
        }
    }

    /// The bytes that count against `maxmemory`.
    var counted: Double { clients + links + scripts + other }

    /// The largest part and its fraction of `total`, such as "93 % is client buffers, mem_clients_normal"; nil if no
    /// part is large enough to explain a shortage.
    func mainCause(of total: Double, isResident: Bool) -> String? {
        var parts: [(name: String, bytes: Double)] = [
            ("client buffers, mem_clients_normal", clients), ("cluster bus buffers, mem_cluster_links", links),
            ("cached scripts, used_memory_scripts", scripts), ("measured memory that is not keys", other),
        ]
        if isResident {
            parts.append(("buffers of replicas and the AOF", buffers))
            parts.append(("fragmentation or other resident memory, used_memory_rss", excess))
        }
        guard let largest = parts.max(by: { $0.bytes < $1.bytes }), total > 0, largest.bytes > total / 10 else {
            return nil
        }
        return "\(Int((min(1, largest.bytes / total) * 100).rounded())) % is \(largest.name)"
    }
}

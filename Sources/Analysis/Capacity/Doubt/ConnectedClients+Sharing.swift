package import SystemModel

extension ConnectedClients {
    /// The beginnings of the names of libraries that by default send all requests to a server on one connection, and
    /// of those that use a pool.
    private static let sharing: [String] = [
        "glide", "lettuce", "se.redis", "ioredis", "iovalkey", "node-redis", "rueidis",
    ]
    private static let pooling: [String] = ["jedis", "redis-py", "valkey-py", "go-redis", "redisson", "predis"]

    /// Whether the applications' threads share connections; nil unless most connections name a library of one kind.
    /// Any pool may carry most of the requests, so sharing counts only without one.
    package var shareConnections: Bool? {
        func connections(of names: [String]) -> Int {
            libraries.filter { names.contains(where: $0.name.hasPrefix) }.reduce(0) { $0 + $1.connections }
        }
        let all: Int = libraries.reduce(unidentified) { $0 + $1.connections }
        let (shared, pooled): (Int, Int) = (connections(of: Self.sharing), connections(of: Self.pooling))
        if 2 * pooled > all { return false }
        return pooled == 0 && 2 * shared > all ? true : nil
    }
}

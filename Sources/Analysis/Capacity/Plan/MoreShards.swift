import SystemModel

/// A larger number of shards that needs less memory in all. A smaller shard resyncs sooner and takes fewer writes
/// meanwhile, so its buffers and copied pages shrink faster than its data.
package struct MoreShards: Sendable {
    package let shards: Int
    /// Bytes for each server.
    package let memoryLimit: Double
    /// The fraction by which the sum of all memory limits is lower.
    package let saving: Double

    /// A smaller saving does not pay for the additional pods.
    private static let minSaving = 0.15
    /// Servers with a memory limit below 2 GiB are not worth splitting.
    private static let minMemoryLimit = 0x1p31

    /// The fewest shards, up to four times as many, that save enough; nil if none do.
    ///
    /// - Parameter limit: the memory limit that each server needs with `count` shards, in bytes.
    init?(_ model: CapacityModel, than count: ShardCount, each limit: Double) {
        guard limit >= Self.minMemoryLimit else { return nil }
        for multiple in 2...4 {
            let smaller = ServerSizes(model, for: count.amounts.withShards(times: Double(multiple))).memoryLimit
            let saving = 1 - Double(multiple) * smaller / limit
            guard saving >= Self.minSaving else { continue }
            shards = multiple * count.needed
            memoryLimit = smaller
            self.saving = saving
            return
        }
        return nil
    }
}

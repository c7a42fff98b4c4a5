import InputFields
import SavedText
import SystemModel

/// Reads `shards` of a workload: the size and the traffic of each shard, relative to the others.
enum ShardListReader {
    private static let maxShards: Int = 1000

    static func read(_ spec: Fields, _ log: DiagnosticLog) -> [Demand.Shard] {
        guard let node = spec.take("shards") else { return [] }
        guard let elements = node.elements, elements.count <= maxShards else {
            log.error(
                at: node.location, "\(node.displayName) as shards", "a list of up to \(maxShards) shards is needed",
                instead: "write - {memory: 1.5, writes: 0.2, reads: 1} for each shard, where 1 is the average")
            return []
        }
        return elements.enumerated().compactMap { index, element in
            guard let fields = Fields(element, "an entry of shards", log) else { return nil }
            var reader = QuantityReader(fields, prefix: "shards[\(index)].", log: log)
            func factor(_ key: String) -> Double? { reader.optional(key, UnitText.number, "a factor such as 1.3") }
            defer { fields.finish() }
            let memory = factor("memory") ?? 1
            return Demand.Shard(
                memory: memory, snapshot: factor("snapshot") ?? memory, writes: factor("writes") ?? 1,
                reads: factor("reads") ?? 1)
        }
    }
}

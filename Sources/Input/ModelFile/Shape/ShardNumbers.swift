import Kubernetes
import PodAnalysis

/// Each pod's shard and its index in the shard, from operators' labels (`valkey.io/shard-index` and
/// `valkey.io/node-index`, `shard: "0"`) or from names (`redis-shard0-1`).
struct ShardNumbers {
    /// For each pod: its shard, numbered in the order of the shards' first pods, and its index in the shard.
    private(set) var positions: [(shard: Int, node: Int)] = []
    /// The labels or names that gave the numbers, for messages.
    let phrase: String

    var shards: Int { (positions.map(\.shard).max() ?? -1) + 1 }

    /// - Parameter labels: the labels of each pod.
    init?(_ sets: [StatefulSet], _ seats: [PodRoster.Seat], _ labels: [Labels]) {
        guard sets.count > 1, let first = labels.first else { return nil }
        let keys = first.entries.map(\.key)
        func values(_ key: String) -> [String]? {
            let values = labels.compactMap { $0[key] }
            return values.count == seats.count ? values : nil
        }
        let shardLabel = keys.lazy.filter(Self.isShardLabel)
            .compactMap { key in values(key).map { (key: key, values: $0) } }
            .first { Set($0.values).count > 1 || $0.key == "valkey.io/shard-index" }
        if let shardLabel {
            let shards = Self.numbers(of: shardLabel.values)
            // A label gives the index in the shard if it is a number that no two pods of a shard share.
            let nodeLabel = keys.lazy.filter(Self.isNodeLabel).compactMap { key -> (key: String, indices: [Int])? in
                guard let found = values(key)?.compactMap({ Int($0) }), found.count == seats.count else { return nil }
                let distinctPositions = Set(zip(shards, found).map { shard, index in [shard, index] })
                return distinctPositions.count == seats.count ? (key, found) : nil
            }.first
            phrase = [shardLabel.key, nodeLabel?.key].compactMap(\.self).joined(separator: " and ")
            let indices = nodeLabel?.indices ?? seats.map(\.ordinal)
            positions = zip(shards, indices).map { (shard: $0, node: $1) }
            return
        }
        guard sets.allSatisfy(\.isOneServer), let named = Self.numbers(in: sets.map(\.name)) else { return nil }
        phrase = "the names \(sets[0].name) to \(sets[sets.count - 1].name)"
        positions = seats.map { named[$0.set] }
    }

    /// Numbers the texts in order of first appearance.
    private static func numbers(of texts: [String]) -> [Int] {
        var known: [String: Int] = [:]
        return texts.map { text in
            let number = known[text] ?? known.count
            known[text] = number
            return number
        }
    }

    /// Matches `valkey.io/shard-index`, `shard` and `shardId`, but not labels that count shards.
    private static func isShardLabel(_ key: String) -> Bool {
        let name = key.split(separator: "/").last?.lowercased() ?? ""
        return name == "partition"
            || name.contains("shard") && !name.contains("sharding") && !name.contains("shards")
                && !name.contains("count")
    }

    private static func isNodeLabel(_ key: String) -> Bool {
        let name = key.split(separator: "/").last?.lowercased() ?? ""
        return !name.contains("shard")
            && ["node", "replica", "member", "instance", "index", "ordinal"].contains(where: name.contains)
    }

    /// Parses names with a common stem and two numbers, such as `cache-0-1`. Requires three shards of several servers.
    private static func numbers(in names: [String]) -> [(shard: Int, node: Int)]? {
        var positions: [(stem: String, shard: Int, node: Int)] = []
        for name in names {
            let words = name.split(separator: "-")
            guard words.count > 2, let node = Int(words[words.count - 1]) else { return nil }
            let word = words[words.count - 2]
            let kind = word.prefix { !$0.isNumber }
            guard ["", "shard", "s", "group", "partition"].contains(kind), let shard = Int(word.dropFirst(kind.count))
            else { return nil }
            positions.append((words.dropLast(2).joined(separator: "-"), shard, node))
        }
        let shards = Dictionary(grouping: positions, by: \.shard)
        let lowest = positions.map(\.node).min()
        let areNumberedAlike = shards.values.allSatisfy { shard in
            let indices = shard.map(\.node)
            return indices.min() == lowest && Set(indices).count == indices.count
        }
        let haveOneStem = Set(positions.map(\.stem)).count == 1
        guard haveOneStem, areNumberedAlike, shards.count >= 3, shards.count < names.count else { return nil }
        return zip(numbers(of: positions.map { "\($0.shard)" }), positions).map { (shard: $0, node: $1.node) }
    }
}

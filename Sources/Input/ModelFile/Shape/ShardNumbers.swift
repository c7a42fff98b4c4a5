import Kubernetes
import PodAnalysis

/// Each pod's shard and its index in the shard, from operators' labels (`valkey.io/shard-index` and
/// `valkey.io/node-index`, `shard: "0"`) or from names (`redis-shard0-1`).
struct ShardNumbers {
    /// For each seat: its shard, numbered in the order of the shards' first pods, and its index in the shard.
    private(set) var positions: [(shard: Int, node: Int)] = []
    /// The evidence, in words.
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
        let shard = keys.lazy.filter(Self.isShardLabel).compactMap { key in values(key).map { (key, $0) } }
            .first { Set($0.1).count > 1 || $0.0 == "valkey.io/shard-index" }
        if let shard {
            let numbers = Self.numbers(of: shard.1)
            let node = keys.lazy.filter(Self.isNodeLabel).compactMap { key -> (String, [Int])? in
                guard let found = values(key)?.compactMap({ Int($0) }), found.count == seats.count else { return nil }
                return Set(zip(numbers, found).map { "\($0)/\($1)" }).count == seats.count ? (key, found) : nil
            }.first
            phrase = ([shard.0] + (node.map { [$0.0] } ?? [])).joined(separator: " and ")
            positions = Array(zip(numbers, node?.1 ?? seats.map(\.ordinal))).map { (shard: $0, node: $1) }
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
        guard Set(positions.map(\.stem)).count == 1, shards.count >= 3, shards.count < names.count,
            shards.values.allSatisfy({ shard in
                shard.map(\.node).min() == lowest && Set(shard.map(\.node)).count == shard.count
            })
        else { return nil }
        return zip(numbers(of: positions.map { "\($0.shard)" }), positions).map { (shard: $0, node: $1.node) }
    }
}

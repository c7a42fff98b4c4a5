package import Kubernetes
import Wording

/// The role of a StatefulSet's pods, according to labels and names.
package enum SetRole: Equatable {
    case master, replica

    private static let masters = ["leader", "leaders", "master", "masters", "primary", "primaries"]
    private static let replicas = [
        "follower", "followers", "replica", "replicas", "secondary", "secondaries", "slave", "slaves",
    ]

    init?(word: some StringProtocol) {
        let word = word.lowercased()
        if SetRole.masters.contains(word) {
            self = .master
        } else if SetRole.replicas.contains(word) {
            self = .replica
        } else {
            return nil
        }
    }

    /// A role and its evidence: `role: leader`, or a name.
    package typealias RoleHint = (role: SetRole, by: String)

    /// The role according to a role or component label.
    package static func roleHint(by labels: Labels) -> RoleHint? {
        labels.entries.lazy.filter { $0.key.contains("role") || $0.key.hasSuffix("component") }
            .compactMap { entry in SetRole(word: entry.value).map { ($0, "\(entry.key): \(entry.value)") } }.first
    }

    /// The role according to the pods' labels, or else the StatefulSet's name.
    package static func roleHint(by set: StatefulSet) -> RoleHint? {
        if let roleHint = roleHint(by: set.template.labels) { return roleHint }
        return set.name.split(separator: "-").lazy.compactMap { SetRole(word: $0) }.first.map { ($0, set.name) }
    }
}

extension StatefulSet {
    /// The words of its name that the StatefulSets of one cluster share: `cache` for `cache-shard0-replica`. Roles,
    /// numbers, single letters and words such as "shard" are left out.
    var stem: [Substring] {
        name.split(separator: "-").filter { word in
            let withoutLeadingDigits = word.drop { $0.isNumber }
            let withoutTrailingDigits = word.reversed().drop { $0.isNumber }.reversed()
            return SetRole(word: word) == nil && withoutLeadingDigits.count > 1
                && !["shard", "zone", "az", "group"].contains(String(withoutTrailingDigits))
        }
    }

    /// `redis-shard0`, `shard-2`.
    package var hasShardName: Bool {
        let words = name.split(separator: "-")
        guard let last = words.last else { return false }
        return String(last.prefix { !$0.isNumber }) == "shard" && last.contains(where: \.isNumber)
            || words.dropLast().last == "shard" && last.allSatisfy(\.isNumber)
    }

    /// Whether the StatefulSet or Deployment runs just one of the cluster's servers.
    package var isOneServer: Bool { replicas <= 1 }

    /// Like `stem`, for single-server StatefulSets, whose names are numbered and lettered in more ways: `redis-node3`,
    /// `redis-b`.
    var singleServerStem: [Substring] {
        name.split(separator: "-").compactMap { word in
            let letters = word.drop { $0.isNumber }.reversed().drop { $0.isNumber }.reversed()
            let isIndex = letters.isEmpty || word.count == 1
            let kinds = ["shard", "zone", "az", "group", "node", "pod", "server", "instance"]
            if isIndex || SetRole(word: String(letters)) != nil || kinds.contains(String(letters)) { return nil }
            return Substring(String(letters))
        }
    }

    /// Compares names in numeric order: `shard-2` before `shard-10`.
    func precedes(_ other: StatefulSet) -> Bool { name.precedesNumerically(other.name) }
}

package import Kubernetes
import SystemModel

/// StatefulSets that each run in their own zone, so that a shard has servers in several of them.
extension StatefulSet {
    /// Whether each has a different zone, judged by their scheduling constraints or else by their labels and names.
    package static func areZonal(_ sets: [StatefulSet]) -> Bool {
        guard sets.count > 1 else { return false }
        for zonePath in [\StatefulSet.boundZone, \.namedZone] {
            let zones = sets.compactMap { $0[keyPath: zonePath] }
            if zones.count == sets.count, Set(zones).count == zones.count { return true }
        }
        return false
    }

    /// The only zone in which its pods may run.
    private var boundZone: String? {
        let spec = template.spec
        for key in KubernetesNode.zoneKeys {
            if let zone = spec.nodeSelector[key] { return zone }
            let terms = spec.affinity.node.required ?? []
            let zones = terms.map { term in
                term.matchExpressions.first { $0.key == key && $0.operator == .isIn }?.values ?? []
            }
            if let first = zones.first, first.count == 1, zones.allSatisfy({ $0 == first }) { return first[0] }
        }
        return nil
    }

    /// The zone that a pod label or a word of its name refers to: `zone: a`, `redis-zone-a`, `redis-az1`.
    private var namedZone: String? {
        let label = template.labels.entries.first { entry in
            ["zone", "az", "availability-zone"].contains(entry.key.split(separator: "/").last ?? "")
        }
        if let label { return label.value }
        let words = name.split(separator: "-")
        for (index, word) in words.enumerated() {
            let kind = word.prefix { !$0.isNumber }
            guard kind == "zone" || kind == "az" else { continue }
            let includesNumber = kind.count < word.count
            return includesNumber ? String(word) : words.dropFirst(index + 1).first.map(String.init)
        }
        return nil
    }
}

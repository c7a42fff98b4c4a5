import Manifests
import ModelFile
import PodAnalysis
import SavedText

/// The two versions of a cluster, with their objects in pairs.
final class VersionPair {
    let old: ServerObjects
    let new: ServerObjects
    private(set) var objects: [ObjectPair] = []
    /// The values of Secrets that a chart draws anew for each rendering, while `helm upgrade` keeps the old ones.
    private(set) var generated: Set<String> = []

    init(from old: ServerObjects, to new: ServerObjects, renderings: FieldAccount.Renderings?) {
        self.old = old
        self.new = new
        var keys = old.related.union(new.related)
        // kustomize renames a ConfigMap or a Secret with each change. Pair these by the position of their references.
        for (oldKey, newKey) in zip(old.references.map(\.object), new.references.map(\.object)) {
            guard oldKey.kind == newKey.kind, ["ConfigMap", "Secret"].contains(oldKey.kind), !new.uses(oldKey),
                !old.uses(newKey),
                keys.isSuperset(of: [oldKey, newKey])
            else { continue }
            objects.append(ObjectPair(key: newKey, old: old.all[oldKey]?.node, new: new.all[newKey]?.node))
            keys.subtract([oldKey, newKey])
        }
        objects += keys.map { ObjectPair(key: $0, old: old.all[$0]?.node, new: new.all[$0]?.node) }
        // A dump of a cluster usually has only these kinds. An object of another kind may exist without being in it,
        // so it does not count as added.
        let dumped = ["StatefulSet", "Deployment", "Service", "ConfigMap", "PodDisruptionBudget", "NetworkPolicy"]
        if isOverDump { objects.removeAll { $0.old == nil && !dumped.contains($0.key.kind) } }
        objects.sort { $0.key.reference < $1.key.reference }
        for secret in objects where secret.key.kind == "Secret" { findGeneratedValues(in: secret, renderings) }
    }

    /// Whether new manifests are compared with a dump of the running cluster, because the old ones are not given.
    var isOverDump: Bool { old.isFromDump && !new.isFromDump }

    var keepsLogins: Bool {
        guard let before = old.configuration, let after = new.configuration else { return true }
        return after.logins.keeps(before.logins, generated: generated, oldIsDump: isOverDump)
    }

    /// Whether the field belongs to the container that runs the server.
    func isOfServer(_ field: FieldDifference) -> Bool {
        (old.workloads + new.workloads).contains { $0.container == field.path.item(of: "containers") }
    }

    private func findGeneratedValues(in secret: ObjectPair, _ renderings: FieldAccount.Renderings?) {
        let after = secret.new?.secretValues ?? [:]
        for (key, before) in secret.old?.secretValues ?? [:] {
            guard let now = after[key], now != before else { continue }
            func varies(_ value: String, in objects: [ListedObject]) -> Bool {
                objects.contains { $0.key.matches(secret.key) && $0.node.secretValues[key] != value }
            }
            let isGenerated =
                renderings.map { varies(before, in: $0.old) && varies(now, in: $0.new) } ?? looksGenerated(before, now)
            if isGenerated { generated.formUnion([before, now]) }
        }
    }

    /// Guesses whether two passwords are random, if the chart can't be rendered again. The known charts draw 10 or
    /// 16 letters of both cases and digits, so two of their passwords hardly ever agree in four or more positions.
    private func looksGenerated(_ one: String, _ other: String) -> Bool {
        guard case .chart(let chart) = new.loaded.owner, chart.known != nil,
            one.count == other.count, [10, 16].contains(one.count), zip(one, other).count(where: ==) < 4
        else { return false }
        let both: String = one + other
        let upper = both.count(where: \.isUppercase)
        let lower = both.count(where: \.isLowercase)
        return min(upper, lower) > 2 && upper + lower + both.count(where: \.isNumber) == both.utf8.count
    }
}

package import InputFields
import Kubernetes
package import Manifests
package import ModelSources
import SavedText
package import SystemModel

/// Finds the reasons why the cluster may get other objects than those that were read. Each leaves the verdicts
/// undecided.
package struct UnrenderedChanges {
    package private(set) var notes = Notes()
    private let servers: String
    /// The objects of a dump that manifests have replaced.
    private let replaced: [ObjectKey]

    package init(_ objects: [ListedObject], _ deployment: KubernetesDeployment, _ directory: ModelDirectory) {
        servers = deployment.roster.sets[0].reference
        replaced = directory.overlay.replacements.map(\.key)
        for gap in directory.renderings.flatMap(\.gaps) {
            notes.doubt(gap.id, gap.clause, of: servers, at: gap.location, affecting: .objects)
        }
        readSyncs(objects)
        readGuessedRelease(objects, deployment)
    }

    /// A dump shows the other objects as they were deployed.
    private func isWritten(_ object: ListedObject) -> Bool {
        !object.isLive || replaced.contains(where: object.key.matches)
    }

    private mutating func readSyncs(_ objects: [ListedObject]) {
        let syncs: [(ListedObject, GitOpsSync)] = objects.compactMap { object in GitOpsSync(object).map { (object, $0) }
        }
        guard !syncs.isEmpty else { return }
        let use = ObjectUse(objects)
        let written: [ListedObject] = objects.filter { object in
            isWritten(object) && object.key.isNamespaced && use.mayAffectServers(object.node)
                && object.node["apiVersion"]?.text?.contains(/fluxcd\.io|argoproj\.io/) != true
        }
        for (object, sync) in syncs where !written.isEmpty {
            guard let (field, location) = sync.change(to: written) else { continue }
            notes.doubt(
                object.key.reference,
                "\(object.key.kind) \(object.key.name) changes the manifests with \(field); "
                    + "pass the output of \(sync.command) instead", of: servers, at: location, affecting: .objects)
        }
    }

    /// Without a release name, the labels and names that contain Helm's placeholder are unknown. So it is unknown
    /// whether a selector or a volume that states a real name means the servers.
    private mutating func readGuessedRelease(_ objects: [ListedObject], _ deployment: KubernetesDeployment) {
        guard let labels = deployment.serverLabels.first else { return }
        let sets: [StatefulSet] = deployment.roster.sets
        let claims: [String] = sets.flatMap { $0.claims(ordinal: 0) }.map(\.name)
        let owner: ListedObject? = objects.first { $0.key.isWorkload && $0.key.name == sets[0].name }
        guard owner.map(isWritten) != false, owner?.node.mentions(HelmRelease.placeholder) != false else { return }
        func isGuessed(_ key: String, _ value: YAMLNode) -> Bool {
            labels[key].map { HelmRelease.mayBecome($0, value.text ?? "") } ?? false
        }
        func dependsOnName(_ node: YAMLNode, under field: String) -> Bool {
            let entries: [YAMLNode.Entry] = node.entries ?? []
            if ["matchLabels", "selector"].contains(field), entries.contains(where: { isGuessed($0.key, $0.value) }) {
                return entries.allSatisfy { labels[$0.key] == $0.value.text || isGuessed($0.key, $0.value) }
            }
            if field == "matchExpressions", let key = node["key"]?.text {
                return node["values"]?.elements?.contains { isGuessed(key, $0) } ?? false
            }
            if field == "claimRef" || field == "scaleTargetRef" || field == "targetRef", let name = node["name"]?.text {
                return (claims + sets.map(\.name)).contains { HelmRelease.mayBecome($0, name) }
            }
            return entries.contains { dependsOnName($0.value, under: $0.key) }
                || (node.elements ?? []).contains { dependsOnName($0, under: field) }
        }
        for object in objects where !object.onlyObserves && (!object.key.isWorkload || object.key == owner?.key) {
            guard dependsOnName(object.node, under: "") else { continue }
            notes.doubt(
                "release",
                "whether \(object.key.reference) selects the servers depends on the release's name; "
                    + "state it with --release", of: object.key.reference, at: object.node.location,
                affecting: object.key.kind == "PodDisruptionBudget" ? .stops : .objects)
        }
    }
}

package import InputFields
import Kubernetes
package import Manifests
package import ModelSources
import SavedText
package import SystemModel

/// Servers whose manifests state no namespace are read as if they were in `default`. This finds the objects and rules
/// that would apply to them in another one.
package struct GuessedNamespace {
    /// The ID of its unread items.
    static let id: String = "namespace"

    package private(set) var notes = Notes()

    /// Nil if the namespace is known.
    package init?(_ objects: [ListedObject], _ deployment: KubernetesDeployment, _ directory: ModelDirectory) {
        let roster: PodRoster = deployment.roster
        guard roster.namespace == "default", !deployment.objects.pods.contains(where: roster.owns) else { return nil }
        let owner: ListedObject? = objects.first { object in
            (object.key.namespace ?? "default") == "default" && roster.sets[0].name.contains(object.key.name)
                && (object.key.isWorkload || ObjectUse.mayRunServers(object.node))
        }
        guard let owner, !owner.isLive else { return nil }
        guard owner.key.namespace == nil else { return nil }
        let rendered: GeneratedText? = owner.node.location.file.flatMap(directory.inputFiles.generatedText)
        for object in objects {
            let claimed: String? = object.node["spec"]?["claimRef"]?["namespace"]?.text
            let named: String? = object.key.kind == "Namespace" ? object.key.name : object.key.namespace ?? claimed
            // A policy that is written for the guessed namespace must not count as evidence either.
            let isWrittenForGuess: Bool =
                rendered != nil && object.key.kind == "NetworkPolicy"
                && object.node.location.file.flatMap(directory.inputFiles.generatedText) == nil
            if named == "default", isWrittenForGuess, Self.wouldApply(object, to: deployment) {
                doubt(object.key.reference, in: "default", object)
            }
            guard let named, named != "default", Self.wouldApply(object, to: deployment),
                !objects.contains(where: {
                    $0.key.namespace == named && $0.key.isWorkload && $0.key.name == owner.key.name
                })
            else { continue }
            doubt(object.key.reference, in: named, object)
        }
        for affinity in roster.sets.map(\.template.spec.affinity.podAnti) {
            for term in affinity.required + affinity.preferred.map(\.term) where !term.namespaces.contains("default") {
                guard let named = term.namespaces.first,
                    term.labelSelector?.matches(roster.sets[0].template.labels) == true
                else { continue }
                doubt("the anti-affinity", in: named, owner)
            }
        }
    }

    private mutating func doubt(_ subject: String, in namespace: String, _ object: ListedObject) {
        notes.doubt(
            Self.id, "\(subject) applies only if the servers are deployed with -n \(namespace)",
            of: object.key.reference, at: object.node.location,
            affecting: object.key.kind == "PodDisruptionBudget" ? .stops : .everything)
    }

    private static func wouldApply(_ object: ListedObject, to deployment: KubernetesDeployment) -> Bool {
        let sets: [StatefulSet] = deployment.roster.sets
        let name: String = object.key.name
        let spec: YAMLNode? = object.node["spec"]
        switch object.key.kind {
        case "NetworkPolicy", "PodDisruptionBudget":
            guard let selector = spec?["podSelector"] ?? spec?["selector"] else { return false }
            return deployment.serverLabels.contains(where: LabelSelector(selector).matches)
        case "Service": return sets.contains { $0.serviceName == name }
        case "ConfigMap":
            return sets.flatMap(\.template.spec.volumes).contains { $0.source == .configMap(name) }
                && !deployment.objects.configMaps.contains { $0.name == name && $0.namespace == "default" }
        case "PersistentVolume":
            return sets.flatMap { $0.claims(ordinal: 0) }.contains { $0.name == spec?["claimRef"]?["name"]?.text }
        case "Namespace":
            // A mesh adds its proxy to all pods in the namespace.
            return ["labels", "annotations"].flatMap { object.node["metadata"]?[$0]?.entries ?? [] }.contains {
                $0.key.contains(/inject|istio\.io\//) && !["false", "disabled", "none"].contains($0.value.text)
            }
        default:
            // A policy of a mesh or a network plugin, or an autoscaler.
            guard SelectingObjects.isUnmodelled(object),
                let moved = ListedObject.all(in: [object.node.setting(["metadata", "namespace"], to: nil)]).first
            else { return false }
            return moved.selectsServers(of: deployment, labels: deployment.serverLabels)
        }
    }
}

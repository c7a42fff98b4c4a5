import InputFields
import Kubernetes
import Manifests
import ModelSources
import SavedText
import Settings

/// The manifests' objects, plus those that every cluster has but hand-written files omit.
struct CompletedObjects: ClusterStage {
    let cluster: ShapedCluster
    private(set) var objects: ClusterObjects
    private(set) var notes: Notes

    private var roster: PodRoster { cluster.roster }

    init(_ cluster: ShapedCluster) {
        self.cluster = cluster
        objects = cluster.serverSets.manifests.objects
        notes = cluster.notes
        completeClaims()
        if objects.nodes.isEmpty { assumeNodes() } else { assumeMissingCapacity() }
        // Every kubelet sets this label.
        for index in objects.nodes.indices where objects.nodes[index].labels["kubernetes.io/hostname"] == nil {
            objects.nodes[index].labels["kubernetes.io/hostname"] = objects.nodes[index].name
        }
        let templates = roster.sets.map(\.template.spec)
        giveNodesStorage(for: templates)
        if objects.namespaces.isEmpty, templates.contains(where: \.needsNamespaces) {
            notes.assume(
                "namespaces",
                "affinity selects namespaces by label, but there is no Namespace object: each is assumed to have only "
                    + "its name label; add the output of kubectl get ns -o yaml"
            )
        }
        completeStorageClasses(for: templates)
    }

    /// Adds the StorageClasses that the servers' claims name and the manifests lack.
    private mutating func completeStorageClasses(for templates: [PodSpec]) {
        let implied = ImpliedClasses(manifests)
        let named = Set(templates.flatMap(\.claimNames))
        let claims =
            roster.sets.flatMap(\.volumeClaimTemplates)
            + objects.persistentVolumeClaims.filter { $0.namespace == roster.namespace && named.contains($0.name) }
        objects.storageClasses += implied.classes(of: claims)
        notes.findings += implied.findings(of: claims)
        // A note that applies to the claims of several StatefulSets is added once.
        for line in claims.compactMap({ implied.reach(of: $0, objects) })
        where !notes.assumed.contains(where: { $0.text == line.text }) {
            notes.assumed.append(line)
        }
    }

    private mutating func completeClaims() {
        let command = command("pvc -n \(roster.namespace)", "claims")
        objects.persistentVolumeClaims = ImpliedClaims(objects, roster, shownBy: command, &notes).claims
    }

    private mutating func assumeNodes() {
        let pins = Dictionary(file.placement.map { ($0.pod, $0.node) }) { _, last in last }
        let implied = ImpliedNodes(objects, roster, pins: pins, rules)
        objects.nodes = directory.context.workers(insteadOf: implied.nodes)
        notes += implied.remark(at: .start(of: directory.manifestRoot), shownBy: command("nodes", "nodes"))
    }

    /// Nodes that were saved without their status are assumed to have enough capacity for all pods.
    private mutating func assumeMissingCapacity() {
        let unreported = objects.nodes.indices.filter { objects.nodes[$0].isUnmeasured }
        guard !unreported.isEmpty else { return }
        let capacity = ImpliedNodes.room(objects, roster, rules)
        for index in unreported { objects.nodes[index].allocatable = capacity }
        let firstNames = unreported.prefix(4).map { objects.nodes[$0].name }.joined(separator: ", ")
        let names = unreported.count > 4 ? firstNames + ", ..." : firstNames
        notes.findings.append(
            Finding(
                .unknownWorkerCapacity, .note, "nodes",
                "the capacity of \(names) is not in the manifests: assumed to be enough "
                    + "for all pods",
                advice: "run \(command("nodes", "nodes")), or add status: {allocatable: {cpu: \"2\", memory: 4Gi}}"))
    }

    private var rules: KubernetesVersion { file.kubernetesVersion?.value ?? .current }

    /// The command that saves objects to a file of the model.
    private func command(_ objects: String, _ name: String) -> String {
        "kubectl get \(objects) -o yaml \(directory.newFile(name))"
    }

    /// A kubelet always reports its ephemeral storage. If a Node's manifest omits it, it is assumed to be unlimited.
    private mutating func giveNodesStorage(for templates: [PodSpec]) {
        let storage = ResourceAmounts.ephemeralStorage
        let unreported = objects.nodes.indices.filter { objects.nodes[$0].allocatable.others[storage] == nil }
        guard let first = unreported.first,
            templates.contains(where: { $0.requests(.current).others[storage] ?? 0 > 0 })
        else { return }
        for index in unreported { objects.nodes[index].allocatable.others[storage] = .max }
        let names = unreported.count == 1 ? objects.nodes[first].name : "\(unreported.count) nodes"
        notes.assume("nodes", "enough ephemeral-storage for all pods on \(names), whose status does not report it")
    }
}

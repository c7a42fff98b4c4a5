import Kubernetes
import Manifests
import ModelSources
import SavedText
import SystemModel

/// The pods of a dump that a rollout has not replaced yet. Their revision is read from their own spec, by reading the
/// model once more with that spec as the template.
struct OutdatedPods {
    /// Pods of one set and one revision.
    private struct Group {
        let set: Int
        let workload: ListedObject
        let pods: [ListedObject]
    }

    private let directory: ModelDirectory
    private var groups: [Group] = []

    init(_ directory: ModelDirectory, _ roster: PodRoster, among objects: [ListedObject]) {
        self.directory = directory
        func hash(_ pod: ListedObject) -> String? {
            pod.node.value(at: ["metadata", "labels", "controller-revision-hash"])?.text
        }
        let inNamespace = objects.filter { $0.key.namespace ?? roster.namespace == roster.namespace }
        let podsWithRevision = inNamespace.filter { $0.key.kind == "Pod" && hash($0) != nil }
        let byName = Dictionary(podsWithRevision.map { ($0.key.name, $0) }) { _, last in last }
        for (index, set) in roster.sets.enumerated() where !byName.isEmpty {
            guard let workload = inNamespace.first(where: { $0.key.kind == "StatefulSet" && $0.key.name == set.name })
            else {
                continue
            }
            let pods = (0..<set.replicas).compactMap { byName[set.podName(ordinal: $0)] }
            let live = directory.overlay.replacement(ofWorkload: set.name, in: set.namespace)?.live ?? workload.node
            // If the dump has no status, the last pod has the latest revision, because a rollout begins there.
            let latest = live.value(at: ["status", "updateRevision"])?.text ?? pods.last.flatMap(hash)
            for revision in Set(pods.compactMap(hash)).sorted() where revision != latest {
                groups.append(Group(set: index, workload: workload, pods: pods.filter { hash($0) == revision }))
            }
        }
    }

    /// The indices of the sets that have such pods.
    var sets: Set<Int> { Set(groups.map(\.set)) }

    /// Records each outdated pod's revision in the model.
    ///
    /// - Parameter read: reads the model of an older revision from its files.
    func describe(in model: inout SystemModel, read: (ModelDirectory) -> SystemModel?) {
        guard !groups.isEmpty, !directory.outcomes.contains(where: \.finishesRollout), let deployment = model.kubernetes
        else { return }
        for group in groups {
            let old = read(directory(withTemplateOf: group, deployment.roster.sets[group.set]))
            let revisions = old?.revisions(forPodsOf: deployment.roster) ?? [:]
            let current = PodRevision(ofSet: group.set, in: deployment, of: model)
            for pod in group.pods { model.outdatedPods[pod.key.name] = revisions[pod.key.name] ?? current }
            let known = model.evidence.unread.map(\.id)
            model.evidence.unread += (old?.evidence.unread ?? []).filter { !known.contains($0.id) }
            if let old, old.evidence.unreadConfiguration.isEmpty, old.defect == nil { continue }
            let pod = group.pods[0]
            model.evidence.unread.append(
                UnreadItem(
                    id: pod.key.reference,
                    clause: "\(pod.key.reference) has an older revision, whose configuration the input does not show",
                    location: "\(pod.node.location)", scope: .everything))
        }
    }

    /// The files with the spec of the group's first pod as the template. The fields that Kubernetes added to the pod
    /// are removed: `nodeName`, and a volume for each claim template.
    private func directory(withTemplateOf group: Group, _ set: StatefulSet) -> ModelDirectory {
        var spec = group.pods[0].node["spec"]?.setting(["nodeName"], to: nil)
        if let volumes = spec?["volumes"] {
            let templateVolumes = (volumes.elements ?? []).filter { volume in
                volume["persistentVolumeClaim"] == nil
                    || !set.volumeClaimTemplates.contains { $0.name == volume["name"]?.text }
            }
            spec = spec?.setting(
                ["volumes"], to: YAMLNode(content: .sequence(templateVolumes), location: volumes.location))
        }
        let workload = group.workload.node.setting(WorkloadPath.podSpec, to: spec)
        return directory.reverted(to: ListedObject.editing(directory.manifests, [group.workload.position: workload]))
    }
}

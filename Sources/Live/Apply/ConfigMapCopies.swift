import Manifests
import Rollouts
import SystemModel

/// Copies of the ConfigMaps that a plan changes in place. The kubelet updates the files of running pods, so an old pod
/// keeps its configuration only if it uses such a copy.
struct ConfigMapCopies {
    let plan: RolloutPlan
    let client: KubernetesClient

    private var originals: [String] { plan.pinnedConfigMaps }
    private var copies: [String] { originals.map { "\($0)-rehearse-old" } }

    /// A workload as it is without the copies.
    func unpinned(_ workload: Fragment) -> Fragment {
        workload.renamingConfigMaps(Dictionary(zip(copies, originals)) { _, last in last })
    }

    func pin() throws(CallFailure) {
        for (original, name) in zip(originals, copies) {
            guard let live = try client.get(ObjectName(resource: "configmap/\(original)")) else { continue }
            var copy: Fragment = ["apiVersion": "v1", "kind": "ConfigMap", "metadata": ["name": .string(name)]]
            copy[at: ["metadata", "labels", "app.kubernetes.io/managed-by"]] = "rehearse"
            for key in ["data", "binaryData"] { copy[at: [key]] = live[key] }
            let verb = try client.get(copy.objectName) == nil ? "create" : "replace"
            try client.run([verb, "-f", "-"], input: copy.json)
        }
        try rename(originals, to: copies)
    }

    func unpin() throws(CallFailure) { try rename(copies, to: originals) }

    /// Once no pod uses them.
    func delete() throws(CallFailure) {
        for name in copies { try client.run(["delete", "configmap/\(name)", "--ignore-not-found"]) }
    }

    private func rename(_ old: [String], to new: [String]) throws(CallFailure) {
        guard !old.isEmpty else { return }
        let names = Dictionary(zip(old, new)) { _, last in last }
        for live in try client.objects(["get"] + plan.workloads) {
            guard let template = live[at: Fragment.templatePath] else { continue }
            try client.setTemplate(of: live, to: template.renamingConfigMaps(names))
        }
    }
}

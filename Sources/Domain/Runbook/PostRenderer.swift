package import SystemModel

/// The Helm post-renderer for changes that a chart has no value for. `kubectl patch` can't make them: it would take the
/// ownership of the fields from Helm, and Helm 4 would refuse the next upgrade.
package enum PostRenderer {
    /// Its subfolder in the folder that `--patch` writes.
    package static let folder: String = "kustomize"

    package static var script: String { String(decoding: PackageResources.helm_sh, as: UTF8.self) }

    /// A kustomize component with the patches.
    ///
    /// - Parameter id: marks the patched objects, so that the script of a later patch keeps this post-renderer.
    package static func kustomization(of patches: [(file: String, patch: Fragment)], id: String) -> Fragment {
        let entries = patches.flatMap { file, patch -> [Fragment] in
            let kind = patch["kind"] ?? ""
            let name = patch["metadata"]?["name"] ?? ""
            // Without a target kustomize matches the namespace too, which many charts leave out of their objects.
            let target: Fragment = ["kind": kind, "name": name]
            let annotationPatch: Fragment = [
                "apiVersion": patch["apiVersion"] ?? "v1", "kind": kind,
                "metadata": ["name": name, "annotations": ["rehearse/post-renderer-\(id)": "true"]],
            ]
            return [
                ["path": .string(file), "target": target],
                ["patch": .script(annotationPatch.yaml()), "target": target],
            ]
        }
        return ["apiVersion": "kustomize.config.k8s.io/v1alpha1", "kind": "Component", "patches": .list(entries)]
    }
}

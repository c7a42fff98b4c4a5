package import Manifests
package import SavedText

/// The Helm release that a dump's servers belong to.
package struct HelmRelease: Hashable, Sendable {
    package let name: String
    package let namespace: String?

    /// The releases of the live Redis and Valkey workloads in these files; empty if the files can't be read.
    package static func all(in input: ModelInput) -> [HelmRelease] {
        guard !input.paths.isEmpty, let directory = try? ModelDirectory.read(input, DiagnosticLog()) else { return [] }
        var releases: [HelmRelease] = []
        for object in ListedObject.all(in: directory.manifests) where object.key.isWorkload {
            let containers = object.node["spec"]?["template"]?["spec"]?["containers"]?.elements ?? []
            let images = containers.compactMap { $0["image"]?.text }.joined()
            let metadata = object.node["metadata"]
            // Argo CD renders charts without Helm's annotations.
            let name =
                metadata?["annotations"]?["meta.helm.sh/release-name"]
                ?? metadata?["labels"]?["app.kubernetes.io/instance"]
            guard ["redis", "valkey"].contains(where: images.contains), let name = name?.text else { continue }
            let release = HelmRelease(name: name, namespace: object.key.namespace)
            if !releases.contains(release) { releases.append(release) }
        }
        return releases
    }
}

extension GitOpsRelease {
    /// The objects of a model's files; empty if they can't be read.
    package static func objects(in input: ModelInput) -> [YAMLNode] {
        guard !input.paths.isEmpty, let directory = try? ModelDirectory.read(input, DiagnosticLog()) else { return [] }
        return directory.manifests
    }
}

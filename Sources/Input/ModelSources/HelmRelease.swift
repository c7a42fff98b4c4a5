package import Manifests
package import SavedText

/// The Helm release that a dump's servers belong to.
package struct HelmRelease: Hashable, Sendable {
    package let name: String
    package let namespace: String?

    /// The name that `helm template` gives a release without one.
    package static let placeholder: String = "release-name"

    /// Whether a name or a label value that has the placeholder could be another text under the real name. Charts
    /// leave out their own name if the release has it, so the text after the placeholder proves nothing.
    package static func mayBecome(_ rendered: String, _ text: String) -> Bool {
        guard let range = rendered.firstRange(of: placeholder), !text.contains(placeholder) else { return false }
        return text.hasPrefix(rendered[..<range.lowerBound])
    }

    /// The releases of the live Redis and Valkey workloads in these files; empty if the files can't be read.
    package static func all(in input: ModelInput) -> [HelmRelease] {
        guard let directory = ModelDirectory.readQuietly(input) else { return [] }
        var releases: [HelmRelease] = []
        for object in ListedObject.all(in: directory.manifests) where object.key.isWorkload {
            let containers = object.node["spec"]?["template"]?["spec"]?["containers"]?.elements ?? []
            let images = containers.compactMap { $0["image"]?.text }.joined()
            let metadata = object.node["metadata"]
            // Argo CD renders charts without Helm's annotations.
            let name =
                metadata?["annotations"]?["meta.helm.sh/release-name"]
                ?? metadata?["labels"]?["app.kubernetes.io/instance"]
            guard ["redis", "valkey"].contains(where: images.contains), let name = name?.text, name != placeholder
            else { continue }
            let release = HelmRelease(name: name, namespace: object.key.namespace)
            if !releases.contains(release) { releases.append(release) }
        }
        return releases
    }
}

extension GitOpsRelease {
    /// The objects of a model's files; empty if they can't be read.
    package static func objects(in input: ModelInput) -> [YAMLNode] {
        ModelDirectory.readQuietly(input)?.manifests ?? []
    }
}

extension ModelDirectory {
    /// Nil if there are no files, or they can't be read. Their errors are reported when the model is read.
    package static func readQuietly(_ input: ModelInput) -> ModelDirectory? {
        input.paths.isEmpty ? nil : try? read(input, DiagnosticLog())
    }
}

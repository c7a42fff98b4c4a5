import InputFields
import Manifests
import ModelSources
import RedisText
package import SavedText

/// The files of a model, for writing a patch.
extension LoadedModel {
    /// The files that the model was read from, by path: enough to read it again. A rendered chart is left out, because
    /// it has passwords.
    package var fileTexts: [(path: String, text: String)] {
        modelFiles.filter { generatedText(at: $0.path) == nil }.map { ($0.path, $0.text) }
    }

    /// The rendered chart at a path; nil for a file.
    package func generatedText(at path: String) -> GeneratedText? { generatedTexts.first { $0.file.path == path } }

    /// The user's own scenario files, by path.
    package var ownScenarioTexts: [(path: String, text: String)] {
        ownScenarios.compactMap { try? $0.source.get() }.map { ($0.path, $0.text) }
    }

    /// Whether the file at a path holds the output of CLUSTER NODES.
    package func isListing(_ path: String) -> Bool {
        modelFiles.contains { file in
            // Manifests may hold such lines too, in a ConfigMap or a ClusterNodes document.
            file.path == path && PastedListing.isOne(file)
                && !file.lines.contains { $0.hasPrefix("kind:") || $0.hasPrefix("apiVersion:") }
        }
    }

    package var owner: ManifestOwner { ManifestOwner(self) }

    /// Some file is the output of `kubectl get`, which may hold Secrets and other people's objects.
    package var hasDump: Bool {
        editable.listed.contains {
            $0.node["metadata"]?["resourceVersion"] != nil || $0.node["metadata"]?["uid"] != nil
        }
    }

    /// The options that must replace Helm's placeholders before a text can be a fix; nil if it has none.
    package func optionsMissing(for text: String) -> String? {
        let workloads: [YAMLNode] = editable.workloads.map(\.node)
        guard !hasDump else { return nil }
        // Helm's annotation has the same words as its placeholder.
        let hasRelease: Bool =
            workloads.contains { $0.mentions(HelmRelease.placeholder) }
            && text.replacing("meta.helm.sh/" + HelmRelease.placeholder, with: "").contains(HelmRelease.placeholder)
        let isGuessed: Bool = generatedTexts.contains { $0.isOfChart && $0.namespace == nil } && !statesNamespace
        let hasNamespace: Bool = isGuessed && text.contains(/\.default\.svc|(?i:namespace)"?[:=] ?"?default\b/)
        let options: [String] = (hasRelease ? ["--release NAME"] : []) + (hasNamespace ? ["--namespace NAME"] : [])
        return options.isEmpty ? nil : options.joined(separator: " ")
    }

    /// Whether the input states the servers' namespace. If not, the user chooses it with `kubectl -n`.
    package var statesNamespace: Bool { editable.namespace != nil }

    /// The directory that contains the files; nil if they were named individually.
    package var folder: String? { isDirectory ? directoryPath : nil }
}

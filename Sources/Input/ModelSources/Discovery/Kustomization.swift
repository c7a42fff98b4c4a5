import InputFields
import SavedText

/// Recognises a kustomization.yaml. Only kustomize interprets one.
package enum Kustomization {
    package static let names = ["kustomization.yaml", "kustomization.yml", "kustomization"]

    /// Whether a named or piped document is a kustomization.
    static func isOne(_ document: YAMLNode, _ path: String) -> Bool {
        let version = document["apiVersion"]?.text
        return version?.hasPrefix("kustomize.config.k8s.io/")
            ?? names.contains(PathText.name(of: path).lowercased())
    }
}

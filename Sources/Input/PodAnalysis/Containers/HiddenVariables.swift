import ContainerScripts
import Manifests
import SavedText

/// Container variables whose values come from Secrets in the manifests, for options that use them. Text built from them
/// is treated as secret and never quoted.
struct HiddenVariables {
    private var values: [String: String] = [:]

    init(_ container: YAMLNode?, _ secrets: SecretKeys, _ namespace: String) {
        for source in container?["envFrom"]?.elements ?? [] {
            guard let name = source["secretRef"]?["name"]?.text else { continue }
            for key in (secrets.keys(of: name, namespace) ?? [:]).keys {
                values[(source["prefix"]?.text ?? "") + key] = secrets.configuration(key, of: name, namespace)?.text
            }
        }
        for variable in container?["env"]?.elements ?? [] {
            guard let name = variable["name"]?.text, let reference = variable["valueFrom"]?["secretKeyRef"],
                let secret = reference["name"]?.text, let key = reference["key"]?.text
            else { continue }
            values[name] = secrets.configuration(key, of: secret, namespace)?.text
        }
    }

    /// The text with all variables replaced; nil if one of them is not in a known Secret.
    func reveal(_ text: String) -> String? {
        var text = text
        for (name, value) in values.sorted(by: { $0.key < $1.key }) where text.contains(name) {
            let value = value.trimmed
            for form in ["$(\(name))", "${\(name)}"] { text = text.replacing(form, with: value) }
            if text.hasSuffix("$\(name)") { text = text.dropLast(name.count + 1) + value }
        }
        return ShellText.isKnown(text) ? text : nil
    }
}

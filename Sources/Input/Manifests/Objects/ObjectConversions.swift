import FoundationEssentials
import SavedText

/// Objects that are converted to equivalent objects before they are read.
enum ObjectConversions {
    static func object(_ node: YAMLNode, kind: String?, _ notes: ManifestNotes) -> (YAMLNode, kind: String?) {
        switch kind {
        case "ConfigMap" where node["binaryData"] != nil: (withTexts(node), kind)
        case "DeploymentConfig" where node["spec"] != nil: (deployment(node, notes), "Deployment")
        default: (node, kind)
        }
    }

    // MARK: ConfigMaps

    /// Moves text from `binaryData` to `data`. A single character that is not UTF-8, even in a comment, makes kubectl
    /// put the whole file there. A server reads such a file, so that character becomes U+FFFD and is not refused.
    private static func withTexts(_ node: YAMLNode) -> YAMLNode {
        let existing = node["data"]?.entries ?? []
        let texts = (node["binaryData"]?.entries ?? []).compactMap { entry -> YAMLNode.Entry? in
            guard !existing.contains(where: { $0.key == entry.key }), let encoded = entry.value.text,
                let bytes = Data(base64Encoded: encoded, options: .ignoreUnknownCharacters),
                TextBytes.firstControl(in: Array(bytes)) == nil
            else { return nil }
            var found = entry
            found.value.content = .scalar(String(decoding: bytes, as: UTF8.self), .quoted)
            return found
        }
        guard !texts.isEmpty else { return node }
        let data = YAMLNode(
            content: .mapping(existing + texts), location: node["data"]?.location ?? texts[0].keyLocation)
        return node.replacing(["data"], by: data) ?? node
    }

    // MARK: OpenShift

    /// A DeploymentConfig is OpenShift's predecessor of the Deployment.
    private static func deployment(_ node: YAMLNode, _ notes: ManifestNotes) -> YAMLNode {
        let name = node["metadata"]?["name"]?.text ?? ""
        if !notes.hasDeploymentConfig {
            notes.hasDeploymentConfig = true
            notes.warn(
                Diagnostic(
                    at: node.location, "DeploymentConfig \(YAMLNode.shortened(name))",
                    "it is read as a Deployment, without its rollout triggers and hooks",
                    instead: "validate rollout forecasts against OpenShift"))
        }
        var spec = (node["spec"]?.entries ?? []).filter { !["triggers", "strategy", "test"].contains($0.key) }
        if let index = spec.firstIndex(where: { $0.key == "selector" }), spec[index].value["matchLabels"] == nil {
            let labels = spec[index]
            spec[index].value = YAMLNode(
                content: .mapping([.init(key: "matchLabels", keyLocation: labels.keyLocation, value: labels.value)]),
                location: labels.value.location)
        }
        func text(_ text: String) -> YAMLNode { YAMLNode(content: .scalar(text, .quoted), location: node.location) }
        let changed = node.replacing(
            ["spec"], by: YAMLNode(content: .mapping(spec), location: node["spec"]?.location ?? node.location))?
            .replacing(["kind"], by: text("Deployment"))?.replacing(["apiVersion"], by: text("apps/v1"))
        return changed ?? node
    }
}

import FoundationEssentials
package import SavedText

/// The Secrets among the manifests: their keys, and whether each value is empty. A value is read only if a server uses
/// it as its configuration.
package struct SecretKeys {
    private var secrets: [String: YAMLNode] = [:]

    package init(_ documents: [YAMLNode]) {
        for document in documents {
            // Items of a plain List state their kind; items of a SecretList need not.
            let kind = document["kind"]?.text ?? ""
            let items = kind.hasSuffix("List") ? document["items"]?.elements ?? [] : [document]
            for item in items where (item["kind"]?.text ?? String(kind.dropLast("List".count))) == "Secret" {
                let metadata = item["metadata"]
                secrets["\(metadata?["namespace"]?.text ?? "")/\(metadata?["name"]?.text ?? "")"] = item
            }
        }
    }

    /// A Secret without a namespace is assumed to be in the namespace of its pods.
    private func secret(_ name: String, _ namespace: String) -> YAMLNode? {
        secrets["\(namespace)/\(name)"] ?? secrets["/\(name)"]
    }

    /// Whether each value is empty; nil if there is no such Secret.
    package func keys(of name: String, _ namespace: String) -> [String: Bool]? {
        guard let secret = secret(name, namespace) else { return nil }
        var keys: [String: Bool] = [:]
        for entry in (secret["data"]?.entries ?? []) + (secret["stringData"]?.entries ?? []) {
            keys[entry.key] = entry.value.text?.isEmpty ?? true
        }
        return keys
    }

    /// A value that is a server's configuration, as text. Only the values of non-secret directives may be printed.
    package func configuration(_ key: String, of name: String, _ namespace: String) -> YAMLNode? {
        guard let secret = secret(name, namespace) else { return nil }
        if let text = secret["stringData"]?[key] { return text }
        guard let value = secret["data"]?[key], let encoded = value.text,
            let bytes = Data(base64Encoded: encoded, options: .ignoreUnknownCharacters)
        else { return nil }
        return YAMLNode(content: .scalar(String(decoding: bytes, as: UTF8.self), .quoted), location: value.location)
    }
}

package import SavedText

/// A ConfigMap or Secret as a volume mounts it.
package struct MountedMap {
    package var name: String
    package var isSecret = false
    private var items: [YAMLNode]
    /// The default mode of its files.
    private var mode: String?

    /// The ConfigMaps of a volume, or of a projected one.
    package static func all(of volume: YAMLNode) -> [MountedMap] { allWithSecrets(of: volume).filter { !$0.isSecret } }

    package static func allWithSecrets(of volume: YAMLNode) -> [MountedMap] {
        let sources = volume["projected"]?["sources"]?.elements ?? [volume]
        return sources.compactMap { source in
            guard let map = source["configMap"] ?? source["secret"],
                let name = (map["name"] ?? map["secretName"])?.text
            else { return nil }
            return MountedMap(
                name: name, isSecret: source["configMap"] == nil, items: map["items"]?.elements ?? [],
                mode: (map["defaultMode"] ?? volume["projected"]?["defaultMode"])?.text)
        }
    }

    /// Files of ConfigMaps and Secrets have mode 0644 by default.
    package func isExecutable(_ file: String) -> Bool {
        let text = items.first { $0["path"]?.text == file }?["mode"]?.text ?? mode ?? "0644"
        let isOctal = text.hasPrefix("0") && text.count > 1
        let digits = text.hasPrefix("0o") ? text.dropFirst(2) : text[...]
        return Int(digits, radix: isOctal ? 8 : 10).map { $0 & 0o111 != 0 } ?? true
    }

    /// The key whose value becomes a file.
    package func key(ofFile file: String) -> String {
        items.first { $0["path"]?.text == file }?["key"]?.text ?? file
    }
}

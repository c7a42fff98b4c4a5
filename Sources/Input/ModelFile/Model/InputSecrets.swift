import ContainerScripts
import FoundationEssentials
import InputFields
import Manifests
import PodAnalysis
import RedisText
package import SavedText
import SystemModel

extension KnownSecrets {
    /// The values of Secrets, of variables and ConfigMap keys with the name of a secret, and of the servers' passwords.
    init(in objects: [ListedObject], directives: [(name: String, arguments: [String])]) {
        self.init()
        for object in objects {
            let entries: [YAMLNode.Entry] = object.node["data"]?.entries ?? []
            switch object.key.kind {
            case "Secret":
                for entry in entries where !SecretNames.isDescription(entry.key) {
                    let bytes: Data? = entry.value.text.flatMap {
                        Data(base64Encoded: $0, options: .ignoreUnknownCharacters)
                    }
                    if let bytes { insertLiteral(String(decoding: bytes, as: UTF8.self)) }
                }
                for entry in object.node["stringData"]?.entries ?? [] where !SecretNames.isDescription(entry.key) {
                    insertLiteral(entry.value.text ?? "")
                }
            case "ConfigMap": for entry in entries { insert(entry.value.text, ifSecretBy: entry.key) }
            default:
                let pod: YAMLNode? = object.node["spec"]?["template"]?["spec"] ?? object.node["spec"]
                for container in ["initContainers", "containers"].flatMap({ pod?[$0]?.elements ?? [] }) {
                    for variable in container["env"]?.elements ?? [] {
                        insert(variable["value"]?.text, ifSecretBy: variable["name"]?.text ?? "")
                    }
                }
            }
        }
        for (name, arguments) in directives {
            let rulePasswords: [String] = arguments.filter { $0.hasPrefix(">") }.map { String($0.dropFirst()) }
            let passwords: [String] = name == "user" ? rulePasswords : SecretNames.isDirective(name) ? arguments : []
            for password in passwords where ShellText.isKnown(password) { insertLiteral(ShellText.plain(password)) }
        }
    }

    private mutating func insert(_ value: String?, ifSecretBy name: String) {
        if let value, SecretNames.holdsSecret(name, value: value) { insertLiteral(value) }
    }

    /// Leaves out files, such as certificates, and the placeholder of an import.
    private mutating func insertLiteral(_ value: String) {
        if value.utf8.count <= 1024, !value.contains(ImportedText.placeholder) { insert(value) }
    }

    /// Messages quote the commands that are not understood, and any of their arguments may be a secret.
    func scrub(_ notes: inout Notes, _ evidence: inout Evidence) {
        guard count > 0 else { return }
        func clean(_ text: String) -> String { scrubbed(text, with: "...") }
        for index in notes.findings.indices { notes.findings[index].sentence = clean(notes.findings[index].sentence) }
        for index in notes.warnings.indices { notes.warnings[index].what = clean(notes.warnings[index].what) }
        for index in notes.assumed.indices { notes.assumed[index].text = clean(notes.assumed[index].text) }
        evidence.unreadConfiguration = evidence.unreadConfiguration.map(clean)
        evidence.unread = evidence.unread.map { item in
            UnreadItem(id: item.id, clause: clean(item.clause), location: item.location, scope: item.scope)
        }
    }
}

extension LoadedModel {
    /// The secrets that a patch could copy, because the servers' workloads or ConfigMaps have them. Any other
    /// occurrence is a word of Rehearse's own scripts.
    package var secretsOfServers: KnownSecrets {
        func texts(_ node: YAMLNode) -> [String] {
            node.text.map { [$0] } ?? (node.elements ?? node.entries?.map(\.value) ?? []).flatMap(texts)
        }
        let secrets: KnownSecrets = secrets
        guard secrets.count > 0 else { return secrets }
        let sources: [YAMLNode] = editable.workloads.map(\.node) + editable.configMaps
        return sources.isEmpty ? secrets : secrets.occurring(in: sources.flatMap(texts).joined(separator: "\n"))
    }

    /// The secret values in the input, which no new file may repeat.
    package var secrets: KnownSecrets {
        KnownSecrets(in: editable.listed, directives: otherDirectives.map { ($0.name, $0.arguments) })
    }
}

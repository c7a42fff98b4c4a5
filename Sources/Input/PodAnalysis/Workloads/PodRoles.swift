package import Kubernetes
package import Manifests
import RedisText
import SavedText

extension ManifestSet {
    /// The addresses of each pod that has not terminated, by name, in canonical form. A dual-stack pod has two.
    package func podAddresses(in namespace: String) -> [String: [String]] {
        var found: [String: [String]] = [:]
        let documents = podDocumentsByName(in: namespace)
        for pod in objects.pods where pod.namespace == namespace && !pod.isFinished {
            let listed = documents[pod.name]?["status"]?["podIPs"]?.elements ?? []
            let addresses = ([pod.podIP] + listed.map { $0["ip"]?.text }).compactMap(\.self).filter { !$0.isEmpty }
            if !addresses.isEmpty { found[pod.name] = addresses.map(IPAddress.canonical) }
        }
        return found
    }

    /// The Pod objects, with a role annotation copied to a label.
    package var podsWithRoles: [Pod] {
        var roleAnnotations: [String: YAMLNode.Entry] = [:]
        for source in sources where source.kind == "Pod" {
            let annotations = source.node["metadata"]?["annotations"]?.entries ?? []
            let role = annotations.first { entry in
                entry.key.contains("role") && entry.value.text.flatMap { SetRole(word: $0) } != nil
            }
            if let role { roleAnnotations["\(source.namespace)/\(source.name)"] = role }
        }
        guard !roleAnnotations.isEmpty else { return objects.pods }
        return objects.pods.map { pod in
            guard let role = roleAnnotations["\(pod.namespace)/\(pod.name)"], SetRole.roleHint(by: pod.labels) == nil
            else {
                return pod
            }
            var pod = pod
            pod.labels[role.key] = role.value.text
            return pod
        }
    }
}

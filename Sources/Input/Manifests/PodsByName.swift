package import Kubernetes
package import SavedText

// Tables for readers that look up every pod. A search for each would take quadratic time. Of two objects with the same
// name, the first counts.

extension ClusterObjects {
    package func podsByName(in namespace: String) -> [String: Pod] {
        var found: [String: Pod] = [:]
        for pod in pods.reversed() where pod.namespace == namespace { found[pod.name] = pod }
        return found
    }
}

extension ManifestSet {
    package func podDocumentsByName(in namespace: String) -> [String: YAMLNode] {
        var found: [String: YAMLNode] = [:]
        for source in sources.reversed() where source.kind == "Pod" && source.namespace == namespace {
            found[source.name] = source.node
        }
        return found
    }
}

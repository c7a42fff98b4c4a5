/// Minimal manifests of six pods, to which a test adds its subject.
package enum SmallManifests {
    /// - Parameters:
    ///   - container: additional fields of the container, in YAML's flow style: `command: [...]`.
    ///   - pod: additional fields of the pod's spec, in the same style.
    ///   - objects: additional objects.
    package static func model(
        container: String, pod: String = "", storageClass: String? = nil, nodes: [String] = ["", "", ""],
        objects: [String] = []
    ) throws -> ScratchModel {
        let model = try ScratchModel()
        let workers = nodes.enumerated().map { index, others in
            let labels = ["kubernetes.io/hostname: w\(index + 1)", others].filter { !$0.isEmpty }
            return """
                kind: Node
                metadata: {name: w\(index + 1), labels: {\(labels.joined(separator: ", "))}}
                status: {allocatable: {cpu: "4", memory: 8Gi, pods: "110"}, nodeInfo: {kubeletVersion: v1.31.2}}

                """
        }
        let named = storageClass.map { "storageClassName: \($0), " } ?? ""
        let container = container.split(separator: "\n").joined(separator: " ")
        let set = """
            kind: StatefulSet
            metadata: {name: redis}
            spec:
              replicas: 6
              serviceName: redis
              template:
                metadata: {labels: {app: redis}}
                spec: {\(pod.isEmpty ? "" : pod + ", ")containers: [{name: redis, image: "redis:7.2", \(container)}]}
              volumeClaimTemplates:
                - metadata: {name: data}
                  spec: {\(named)accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}

            """
        try model.write((workers + [set] + objects).joined(separator: "---\n"), to: "kubernetes/all.yaml")
        return model
    }

    package static func configMap(_ name: String, _ files: (key: String, text: String)...) -> String {
        let data = files.map { file in
            let lines = file.text.split(separator: "\n", omittingEmptySubsequences: false).map { "    \($0)\n" }
                .joined()
            return "  \(file.key): |\n\(lines)"
        }
        return "kind: ConfigMap\nmetadata: {name: \(name)}\ndata:\n" + data.joined()
    }
}

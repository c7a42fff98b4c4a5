/// Six pods with the paths and variables of Bitnami's cluster images, on a worker each.
package struct BitnamiManifests {
    package var product = "redis"
    package var tag = "8.2.1"
    package var configuration = "cluster-enabled yes\ncluster-node-timeout 2000\nappendonly no"
    /// Lines of the container's script before the image's scripts run.
    package var script = ""
    package var variables: [String: String] = [:]
    /// Additional fields of the container, in YAML's flow style.
    package var container = ""
    /// Files in the image's directory `mounted-etc`.
    package var mounted: [(key: String, text: String)] = []
    package var publishesUnreadyPods = true
    /// Adds Pod objects. The last is Pending because no worker is available.
    package var hasPendingPod = false
    package var pods = 6
    package var objects: [String] = []

    package init() {}

    package func model() throws -> ScratchModel {
        let workers = (0..<(hasPendingPod ? pods - 1 : pods)).map {
            "kind: Node\nmetadata: {name: w\($0), labels: {kubernetes.io/hostname: w\($0)}}\n"
        }
        let service =
            "kind: Service\nmetadata: {name: peers}\n"
            + "spec: {clusterIP: None, publishNotReadyAddresses: \(publishesUnreadyPods), selector: {app: cache}}\n"
        let files = "dir /bitnami/\(product)/data\n" + configuration
        let maps = [
            SmallManifests.configMap("default", ("\(product)-default.conf", files)),
            mounted.first.map { SmallManifests.configMap("mounted", $0) } ?? SmallManifests.configMap("mounted"),
        ]
        let model = try ScratchModel()
        let all = workers + maps + [service, statefulSet] + podObjects + objects
        try model.write(all.joined(separator: "---\n"), to: "kubernetes/all.yaml")
        return model
    }

    private var podObjects: [String] {
        (0..<(hasPendingPod ? pods : 0)).map { pod in
            let isPending = pod == pods - 1
            return "kind: Pod\nmetadata: {name: cache-\(pod), labels: {app: cache}}\n"
                + "spec: {\(isPending ? "" : "nodeName: w\(pod), ")containers: [{name: server}]}\n"
                + "status: {phase: \(isPending ? "Pending" : "Running")}\n"
        }
    }

    private var statefulSet: String {
        let names = (0..<pods).map { "cache-\($0).peers" }.joined(separator: " ")
        let all = ["NODES": names, "CLUSTER_REPLICAS": "1"].merging(variables) { $1 }.sorted { $0.key < $1.key }
        let env = all.map { "{name: \(product.uppercased())_\($0.key), value: '\($0.value)'}" }
        let (etc, scripts) = ("/opt/bitnami/\(product)/etc", "/opt/bitnami/scripts/\(product)-cluster")
        return """
            kind: StatefulSet
            metadata: {name: cache}
            spec:
              replicas: \(pods)
              serviceName: peers
              podManagementPolicy: Parallel
              template:
                metadata: {labels: {app: cache}}
                spec:
                  affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [
                    {topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: cache}}}]}}
                  volumes: [{name: default, configMap: {name: default}}, {name: mounted, configMap: {name: mounted}}]
                  containers:
                    - <<: {\(container)}
                      name: server
                      image: bitnami/\(product)-cluster:\(tag)
                      env: [\(env.joined(separator: ", "))]
                      command: [bash, -c]
                      args:
                        - |
                          [[ -f \(etc)/\(product).conf ]] || cp \(etc)/\(product)-default.conf \(etc)/\(product).conf
                          \(script)
                          \(scripts)/entrypoint.sh \(scripts)/run.sh
                      volumeMounts:
                        - {name: data, mountPath: /bitnami/\(product)/data}
                        - {name: mounted, mountPath: /opt/bitnami/\(product)/mounted-etc}
                        - {name: default, mountPath: \(etc)/\(product)-default.conf, subPath: \(product)-default.conf}
              volumeClaimTemplates:
                - metadata: {name: data}
                  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}

            """
    }
}

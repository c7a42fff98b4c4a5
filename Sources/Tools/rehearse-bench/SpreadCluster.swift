import Foundation

/// Generates benchmark input: the Kubernetes objects and CLUSTER NODES of a cluster spread over three zones.
///
/// The first pods are the masters, followed by each shard's first replica, then each shard's second, and so on.
struct SpreadCluster {
    let masters: Int
    let replicasPerMaster: Int
    let workers: Int
    /// In ms.
    var nodeTimeout: Int = 15_000

    private var pods: Range<Int> { 0..<masters * (1 + replicasPerMaster) }

    /// Writes the objects as YAML and the CLUSTER NODES text, and returns the paths of the two files.
    func write(into folder: URL) throws -> [String] {
        let documents = [configuration, statefulSet] + (0..<workers).map(node) + pods.map(pod)
        let objects = documents.joined(separator: "\n---\n")
        let files = [
            ("\(pods.count)-on-\(workers).yaml", objects),
            ("\(pods.count)-on-\(workers).nodes.txt", pods.map(clusterNodesLine).joined(separator: "\n")),
        ]
        return try files.map { name, text in
            try Data((text + "\n").utf8).write(to: folder.appending(path: name))
            return folder.appending(path: name).path
        }
    }

    /// Writes the Nodes and the manifests, with required anti-affinity and without pods. Returns the file's path.
    func writeManifests(into folder: URL) throws -> String {
        let rule = """
                  affinity:
                    podAntiAffinity:
                      requiredDuringSchedulingIgnoredDuringExecution:
                        - {labelSelector: {matchLabels: {app: redis}}, topologyKey: kubernetes.io/hostname}
                  containers:
            """
        let objects = [configuration, statefulSet.replacing("      containers:", with: rule)] + (0..<workers).map(node)
        let file = folder.appending(path: "manifests.yaml")
        try Data((objects.joined(separator: "\n---\n") + "\n").utf8).write(to: file)
        return file.path
    }

    /// Writes each server's log of a crash of the first master, with the usual times of a failover.
    func writeLogs(into folder: URL) throws {
        let failed: Double = Double(nodeTimeout) * 1.15 / 1000
        for pod in pods.dropFirst() {
            var lines: [(seconds: Double, text: String)] = [
                (failed, "Marking node \(id(0)) as failing (quorum reached)."), (failed, "Cluster state changed: fail"),
                (failed + 0.82, "Cluster state changed: ok"),
            ]
            if pod == masters {
                lines += [
                    (0, "Connection with master lost."), (0.001, "Connecting to MASTER \(address(0)):6379"),
                    (0.002, "Error condition on socket for SYNC: Connection refused"),
                    (failed + 0.8, "Starting a failover election for epoch \(masters + 1)."),
                    (failed + 0.81, "Failover election won: I'm the new master."),
                ]
            }
            let text: String = lines.sorted { $0.seconds < $1.seconds }.map {
                let time = String(format: "01 Mar 2026 12:00:%06.3f", $0.seconds)
                return "1:\(pod < masters ? "M" : "S") \(time) * \($0.text)\n"
            }.joined()
            try Data(text.utf8).write(to: folder.appending(path: "redis-\(pod).log"))
        }
    }

    /// Worker n is in zone n % 3, so a step of 1 or 4 workers puts each server of a shard in the next zone.
    private func worker(of pod: Int) -> Int {
        let shard = pod % masters
        let positionInShard = pod / masters
        let step = masters < workers ? 4 : 1
        return (shard + positionInShard * step) % workers
    }

    private func address(_ pod: Int) -> String { "10.0.\(pod / 200).\(pod % 200 + 1)" }
    private func id(_ pod: Int) -> String { String(format: "%040x", pod + 1) }

    private func clusterNodesLine(_ pod: Int) -> String {
        let shard = pod % masters
        let slots = "\(16384 * shard / masters)-\(16384 * (shard + 1) / masters - 1)"
        let role =
            pod < masters
            ? "master - 0 0 \(shard + 1) connected \(slots)" : "slave \(id(shard)) 0 0 \(shard + 1) connected"
        return "\(id(pod)) \(address(pod)):6379@16379 \(role)"
    }

    private func node(_ number: Int) -> String {
        """
        kind: Node
        metadata:
          name: w\(number)
          labels: {kubernetes.io/hostname: w\(number), topology.kubernetes.io/zone: z\(number % 3)}
        status: {allocatable: {cpu: "16", memory: 64Gi, pods: "110"}}
        """
    }

    private func pod(_ number: Int) -> String {
        """
        kind: Pod
        metadata: {name: redis-\(number), labels: {app: redis}}
        spec: {nodeName: w\(worker(of: number)), containers: [{name: redis, image: "redis:7.2"}]}
        status: {phase: Running, podIP: \(address(number))}
        """
    }

    private var configuration: String {
        """
        kind: ConfigMap
        metadata: {name: conf}
        data:
          redis.conf: |
            cluster-enabled yes
            cluster-node-timeout \(nodeTimeout)
            appendonly yes
            save ""
            dir /data
        """
    }

    private var statefulSet: String {
        """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: redis}
        spec:
          replicas: \(pods.count)
          selector: {matchLabels: {app: redis}}
          template:
            metadata: {labels: {app: redis}}
            spec:
              containers:
                - name: redis
                  image: redis:7.2
                  command: [redis-server, /conf/redis.conf]
                  volumeMounts: [{name: conf, mountPath: /conf}, {name: data, mountPath: /data}]
              volumes: [{name: conf, configMap: {name: conf}}]
          volumeClaimTemplates:
            - metadata: {name: data}
              spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 30Gi}}}
        """
    }
}

import Assessment
import Kubernetes
import RedisCluster
package import SystemModel
import Wording

/// What people type to reach a model's servers: through kubectl, or at their addresses. Where a variable of the
/// container holds the password, the commands take it from there.
package struct ServerShell: Sendable {
    private let model: SystemModel
    private let faults: StandardFaults

    package init(_ model: SystemModel) {
        self.model = model
        faults = StandardFaults(model)
    }

    private var roster: PodRoster? { faults.deployment?.roster }

    /// redis-cli with these words, on a server by its number.
    package func redis(_ server: Int, _ words: String) -> String {
        let options = model.clientOptions
        guard let roster else {
            let name = faults.name(of: server)
            // CLUSTER NODES gives addresses with their ports.
            guard let colon = name.lastIndex(of: ":") else {
                return "redis-cli -h ADDRESS-OF-PROCESS-\(server) \(options)\(words)"
            }
            return "redis-cli -h \(name[..<colon]) -p \(name[name.index(after: colon)...]) \(words)"
        }
        let isDeployment = roster.set(of: server).controller == .deployment
        let pod = (isDeployment ? "deploy/" : "") + Phrase.shellQuoted(roster.name(of: server))
        // A nested query to another server is expanded by the user's own shell.
        let typed =
            model.login.export.map { "sh -c '\($0); redis-cli \(options)\"$@\"' sh \(words)" }
            ?? "redis-cli \(options)\(words)"
        return kubectl("exec", "\(pod)\(container(of: server)) -- \(typed)")
    }

    /// kubectl uses a pod's first container by default.
    private func container(of server: Int) -> String {
        guard let deployment = faults.deployment, let roster else { return "" }
        let name = deployment.container(of: server).name
        let first = roster.set(of: server).template.spec.containers.first
        return name.isEmpty || first?.name == name ? "" : " -c \(Phrase.shellQuoted(name))"
    }

    /// Where a server runs, a line each: namespace, pod, container, redis-cli's options, and the line that logs in.
    /// Empty for bare processes.
    package var firstServer: [String] {
        guard let deployment = faults.deployment, let roster else { return [] }
        let isDeployment = roster.set(of: 0).controller == .deployment
        // Skip servers that are down.
        let server = (0..<model.shape.nodes).first { model.servers[$0].health.value != .down } ?? 0
        return [
            roster.namespace, (isDeployment ? "deploy/" : "") + roster.name(of: server),
            deployment.container(of: server).name, model.clientOptions, model.login.export ?? "",
        ]
    }

    package func kubectl(_ verb: String, _ words: String) -> String {
        let space = roster.map { $0.namespace == "default" ? "" : " -n \(Phrase.shellQuoted($0.namespace))" } ?? ""
        return "kubectl \(verb)\(space) \(words)"
    }

    /// Ask the master for its id: the id in the files may belong to another cluster.
    func id(of server: Int) -> String { "\"$(\(redis(server, "CLUSTER MYID")))\"" }

    func replicate(_ move: Rearrangement.Move) -> String {
        redis(move.replica, "CLUSTER REPLICATE \(id(of: move.master))")
    }

    /// Commands that give replicas other masters, with what must hold before.
    func replicate(_ moves: [Rearrangement.Move]) -> [String] {
        guard !moves.isEmpty else { return [] }
        return [
            "# first check that the roles are unchanged (redis-cli ROLE): masters with slots refuse CLUSTER REPLICATE"
        ] + moves.map(replicate)
    }

    /// Commands that add running servers to the cluster, each as a replica of its master.
    func add(_ replicas: [(server: Int, master: Int)]) -> [String] {
        let unknown = replicas.first { address(of: $0.server).hasPrefix("ADDRESS-OF-") }
        let lookup = unknown.map { faults.name(of: $0.server) }.map { pod in
            "# ADDRESS-OF-\(pod): kubectl get pod \(pod) -o jsonpath='{.status.podIP}'"
        }
        return (roster == nil ? [] : [lookup].compactMap(\.self))
            + replicas.map { server, master in
                let words =
                    "--cluster add-node \(address(of: server)) \(address(of: 0)) --cluster-slave "
                    + "--cluster-master-id \(id(of: master))"
                // Where the servers have a password, redis-cli has it in their container.
                return roster == nil ? "redis-cli \(words)" : redis(0, words)
            }
    }

    func failover(_ replica: Int) -> String { redis(replica, "CLUSTER FAILOVER") }

    /// Finishes the slot migrations that are open, through one of the servers.
    func fixCluster(_ server: Int) -> String {
        let words = "--cluster fix \(address(of: server)) --cluster-yes"
        return roster == nil ? "redis-cli \(words)" : redis(server, words)
    }

    /// One command for each server.
    func everywhere(_ words: String) -> [String] { (0..<model.shape.nodes).map { redis($0, words) } }

    /// With its port; where the model does not know it, a word in its place.
    package func address(of server: Int) -> String {
        let name = faults.name(of: server)
        // CLUSTER NODES gives addresses with their ports.
        if name.contains(":") { return name }
        let pod = faults.deployment?.objects.pods.first { $0.name == name && $0.namespace == roster?.namespace }
        if let ip = pod?.podIP, !ip.isEmpty { return "\(ip):\(model.clientPort)" }
        return "ADDRESS-OF-\(name.split(separator: " ").joined(separator: "-")):\(model.clientPort)"
    }
}

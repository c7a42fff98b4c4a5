import Kubernetes
import RedisCluster
import Runbook
import SystemModel
import Wording

/// A live server that a fault targets, and the commands that inject the fault.
protocol FaultVictim {
    var displayName: String { get }

    /// The shell commands with which the user applies `action` to this server. They are only printed.
    func commands(_ action: Action) -> [String]
}

/// A server that runs as a process of its host.
struct ProcessVictim: FaultVictim {
    let address: NodeAddress
    /// redis-cli with this cluster's connection options.
    let client: String
    /// Its process ID is 1, which on the host is the init process.
    let isInContainer: Bool

    var displayName: String { "\(address.ip):\(address.port)" }

    func commands(_ action: Action) -> [String] {
        let client = RedisCLI.at(host: address.ip, port: "\(address.port)", client: client)
        if case .failover(_, let mode) = action { return ["\(client) \(mode.command)"] }
        if isInContainer {
            return [
                action.signalScript { "docker kill --signal \($0) CONTAINER" } + "     # its container's name",
                "# If it is a pod, press Ctrl-C, and run kubectl rehearse compare -n NAMESPACE instead.",
            ]
        }
        let findPID = "p=$(\(client) INFO server | sed -n 's/^process_id:\\([0-9]*\\).*/\\1/p')"
        return ["\(findPID); \(action.signalScript { "kill -\($0) $p" })     # on that server's host"]
    }
}

/// A server that runs in a pod.
struct PodVictim: FaultVictim {
    enum Identity {
        case name(String)
        /// The pod's address, which is all that a Redis Cluster reports about it.
        case address(String)
    }

    let identity: Identity
    let port: Int
    let deployment: KubernetesDeployment
    let cli: RedisCLI
    let kubectlOptions: [String]?

    var displayName: String {
        switch identity {
        case .name(let name): name
        case .address(let ip): "the pod at \(ip):\(port)"
        }
    }

    func commands(_ action: Action) -> [String] {
        switch action {
        case .deletePod(_, let grace):
            // Without --force, kubectl changes a grace period of 0 to 1.
            let graceOptions = grace.map { " --grace-period=\($0)\($0 == 0 ? " --force" : "")" } ?? ""
            return ["kubectl delete pod \(name)\(options)\(graceOptions)"]
        case .failover(_, let mode):
            let container = Phrase.shellQuoted(deployment.containers[0].name)
            return ["kubectl exec \(name)\(options) -c \(container) -- \(cli.inContainer()) \(mode.command)"]
        default: return signalCommands(action)
        }
    }

    /// The kernel protects a container's first process from signals sent inside the container, even SIGKILL and
    /// SIGSTOP, so they must come from the pod's worker. The server need not be that first process, but shares its
    /// namespaces.
    private func signalCommands(_ action: Action) -> [String] {
        let (podSelector, shownFacts, podName) =
            switch identity {
            case .name: (name, "its worker", name)
            case .address(let ip): ("--field-selector status.podIP=\(ip)", "its NAME and its worker", "NAME")
            }
        let containers = Set(deployment.containers.map(\.name)).sorted().joined(separator: "|")
        return [
            "kubectl get pods \(podSelector)\(options) --output wide     # shows \(shownFacts); "
                + "on that worker, as root:",
            "c=$(crictl ps --quiet --name '^(\(containers))$' --label io.kubernetes.pod.name=\(podName))",
            "p=$(crictl inspect --output go-template --template '{{.info.pid}}' $c)",
            action.signalScript { "pkill -\($0) --ns $p '(redis|valkey)-server'" },
        ]
    }

    /// kubectl's options, with a leading space. A model in the namespace `default` leaves the choice to kubectl.
    private var options: String {
        if let kubectlOptions { return kubectlOptions.map { " \(Phrase.shellQuoted($0))" }.joined() }
        let namespace = deployment.roster.namespace
        return namespace == "default" ? "" : " --namespace \(Phrase.shellQuoted(namespace))"
    }

    /// A shell expression for the pod's name: the name itself, or a kubectl lookup by IP address.
    private var name: String {
        switch identity {
        case .name(let name): Phrase.shellQuoted(name)
        case .address(let ip):
            "$(kubectl get pods\(options) --field-selector status.podIP=\(ip) "
                + "--output jsonpath='{.items[0].metadata.name}')"
        }
    }
}

extension FailoverMode {
    fileprivate var command: String { "CLUSTER FAILOVER\(self == .plain ? "" : " \(rawValue.uppercased())")" }
}

extension Action {
    /// The commands that send the action's signals in order.
    ///
    /// - Parameter send: builds the shell command that sends one signal, given its name without `SIG`.
    fileprivate func signalScript(_ send: (String) -> String) -> String {
        switch self {
        case .terminate: return send("TERM")
        case .freeze(_, let duration):
            let thaw = duration.map { "; sleep \(Digits.shortest(Double($0) / 1e9, 3)); \(send("CONT"))" } ?? ""
            return send("STOP") + thaw
        default: return send("KILL")
        }
    }
}

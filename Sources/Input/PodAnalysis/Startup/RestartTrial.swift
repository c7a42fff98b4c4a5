import ContainerScripts
import InputFields
import Kubernetes
import Manifests
import RedisCluster
import RedisText
import SavedText
package import SystemModel

/// Carries out a pod's scripts as after a restart, on a sample nodes.conf whose addresses have all changed. It shows
/// how long they sleep, and whether they write each peer's new address into the file.
package struct RestartTrial {
    package private(set) var pause = StartPause()
    /// The scripts turn the sample into the same file with the addresses that DNS has.
    package private(set) var refreshesPeers: Bool = false
    /// Nil unless they also wait until each name resolves.
    package private(set) var peerLookup: PeerLookup?

    /// The scripts sleep until CoreDNS's usual cache has forgotten the old addresses, and then wait for every name.
    /// Any other script depends on whether somebody has asked for the names shortly before.
    var isReliable: Bool { peerLookup != nil && pause.ofInitContainers + pause.ofContainer >= 30_000_000_000 }

    private static let maxPods: Int = 50

    package init(_ pods: PodConfigurationReader) {
        let edits = NodesConfEdits(pods)
        guard edits.sleeps || edits.rewritesPeers, (1...Self.maxPods).contains(pods.set.replicas) else { return }
        let sample = Sample(pods: pods)
        let last: Int = pods.set.replicas - 1
        let first: Sample.Result = sample.run(asPod: 0)
        pause = first.pause
        refreshesPeers =
            edits.rewritesPeers && pods.count == pods.set.replicas && first.hasNewAddresses
            && sample.run(asPod: last).hasNewAddresses
        guard refreshesPeers, sample.run(asPod: last, without: 0).isWaiting else { return }
        peerLookup = PeerLookup(needsReadiness: pods.publishesUnreadyPods(service: pods.set.serviceName) == false)
        peerLookup?.isInInitContainer = first.looksUpInInitContainer
    }
}

private struct Sample {
    struct Result {
        var pause = StartPause()
        var hasNewAddresses: Bool = false
        var looksUpInInitContainer: Bool = false
        var isWaiting: Bool = false
    }

    let pods: PodConfigurationReader

    private var set: StatefulSet { pods.set }

    private func address(of pod: Int, isNew: Bool) -> String { "10.\(isNew ? 2 : 1).0.\(pod + 101)" }

    /// - Parameter missing: a pod whose name does not resolve.
    func run(asPod own: Int, without missing: Int? = nil) -> Result {
        var sandbox = ScriptSandbox { name in
            pod(named: name).map { $0 == missing ? .missing : .address(address(of: $0, isNew: true)) }
        }
        let path: String = ServerPaths(of: pods.container, set, pods.conf.conf).identity
        sandbox.identity = { RedisSetFinder.identity(of: $0, in: pods.container) }
        sandbox[path] = lines(seenBy: own, isNew: false).map { $0 + "\n" }.joined()
        var result = Result()
        for container in set.template.spec.initContainers.filter({ !isSidecar($0) }) + [pods.container] {
            if container == pods.container {
                result.pause.ofInitContainers = Int64(sandbox.pause * 1e9)
                result.looksUpInInitContainer = sandbox.hasLookedUp
                sandbox.pause = 0
            }
            let variables: ContainerVariables = variables(of: container, inPod: own)
            var run = ShellRun(image: container.image, variables: variables, hostname: set.podName(ordinal: own)) {
                pods.finder.script(at: $0, in: container, of: set)
            }
            sandbox.identity = { RedisSetFinder.identity(of: $0, in: container) }
            sandbox = run.run(
                container: (container.command + container.arguments).map(variables.substituted),
                in: container.workingDirectory ?? (container.hasOfficialImage ? "/data" : ""), on: sandbox)
        }
        result.pause.ofContainer = Int64(sandbox.pause * 1e9)
        result.isWaiting = sandbox.isWaiting
        // The server's own line may keep its old address.
        var expected: [String] = lines(seenBy: own, isNew: true)
        let written: [String]? = sandbox[path]?.split(separator: "\n").map(String.init)
        if written != expected { expected[own] = lines(seenBy: own, isNew: false)[own] }
        result.hasNewAddresses = written == expected
        return result
    }

    private func node(of container: Container) -> YAMLNode? {
        ["initContainers", "containers"].flatMap { pods.finder.podSpec(of: set)?[$0]?.elements ?? [] }
            .first { $0["name"]?.text == container.name }
    }

    private func isSidecar(_ container: Container) -> Bool { node(of: container)?["restartPolicy"]?.text == "Always" }

    private func variables(of container: Container, inPod pod: Int) -> ContainerVariables {
        let fields: [String: String] = [
            "status.podIP": address(of: pod, isNew: true), "metadata.namespace": set.namespace,
        ]
        var values: [String: String] = [:]
        for variable in node(of: container)?["env"]?.elements ?? [] {
            let field: String = variable["valueFrom"]?["fieldRef"]?["fieldPath"]?.text ?? ""
            values[variable["name"]?.text ?? ""] = fields[field]
        }
        return pods.finder.startVariables(of: container, in: set).overridden(by: values)
    }

    /// The pod that has this name in the cluster's DNS.
    private func pod(named name: String) -> Int? {
        let labels: [String] = name.split(separator: ".").map(String.init)
        guard labels.count > 1, zip(labels.dropFirst(), [set.serviceName, set.namespace, "svc"]).allSatisfy(==),
            pods.hasHeadlessService(named: set.serviceName)
        else { return nil }
        return (0..<set.replicas).first { set.podName(ordinal: $0) == labels[0] }
    }

    /// The name that a pod announces, if the script computes its first label; otherwise empty.
    private func hostname(of pod: Int) -> String {
        let labels: [String] = ShellText.split(pods.conf.settings["cluster-announce-hostname"]?.value ?? "", at: ".")
        guard let first = labels.first, !ShellText.isKnown(first) else { return "" }
        let domain: [String] = labels.dropFirst().map { ShellText.isKnown($0) ? $0 : set.namespace }
        return ([set.podName(ordinal: pod)] + domain).joined(separator: ".")
    }

    private func lines(seenBy own: Int, isNew: Bool) -> [String] {
        let version: ServerVersion = pods.release ?? pods.engine.version
        let ports: String = "\(pods.listeningPort)@\(pods.access.busPort ?? 0)"
        let servers: [String] = (0..<set.replicas).map { pod in
            let id = String(repeating: "a", count: 37) + "\(pod + 101)"
            var endpoint: String = "\(address(of: pod, isNew: isNew)):\(ports)"
            if version.major >= 7 { endpoint += ",\(hostname(of: pod))" }
            if (version.major, version.minor) >= (7, 2) { endpoint += ",tls-port=0,shard-id=\(id)" }
            let role: String = pod.isMultiple(of: 2) ? "master -" : "slave \(id.dropLast(3))\(pod + 100)"
            let slots: String = pod.isMultiple(of: 2) ? " \(pod)-\(pod + 1)" : ""
            return "\(id) \(endpoint) \(pod == own ? "myself," : "")\(role) 0 0 \(pod / 2 + 1) connected\(slots)"
        }
        return servers + ["vars currentEpoch \(set.replicas) lastVoteEpoch 0"]
    }
}

import ContainerScripts
package import InputFields
import Kubernetes
import Manifests
import ModelSources
import RedisText
import Runbook
import SavedText
import SystemModel

/// Finds the parts of the servers' pods whose effect Rehearse can't predict: sidecars, init containers, service meshes,
/// the postStart hook, and commands that the start script sends. Each is recorded with `Notes.doubt`, which keeps
/// verdicts from being certain.
package struct PodAccount {
    package private(set) var notes = Notes()
    private let pods: PodConfigurationReader

    /// Parts of the names of images that can't affect the servers, with the reason.
    static let harmlessImages: [(names: [String], reason: String)] = [
        (["exporter", "telegraf", "metricbeat", "opentelemetry-collector"], "it only reads statistics"),
        (["fluent-bit", "fluentd", "filebeat", "promtail", "vector", "logrotate"], "it only handles logs"),
        (["kube-rbac-proxy"], "it only serves metrics"), (["pause"], "it does nothing"),
    ]

    /// Commands that form a cluster, and do nothing to one that exists.
    private static let formingCommands: Set<String> = [
        "cluster|meet", "cluster|addslots", "cluster|addslotsrange", "cluster|set-config-epoch", "cluster|replicate",
    ]

    package init(_ pods: PodConfigurationReader, keepsNodesConf: Bool, restart: RestartTrial) {
        self.pods = pods
        guard pods.set.replicas > 0 else { return }
        notes = DirectiveAccount(conf: pods.conf, object: object, isComplete: pods.showsAllSettings).notes
        if let finding = pods.unexpandedPassword { notes.findings.append(finding) }
        readBind()
        readInitContainers()
        readSidecars()
        notes += ServiceMesh(pods).notes
        readPostStart()
        if let call = pods.start.clientCalls.first(where: { !Self.isHarmless($0) }) {
            notes.doubt(
                "script/start", "the start script sends \(Self.name(of: call)), which is not modelled", of: object,
                at: pods.commandLocation, affecting: Self.scope(of: call))
        } else if let call = pods.start.clientCalls.first(where: Self.joinsCluster) {
            notes.doubt(
                "script/start", "the start script may rejoin with \(Self.name(of: call)), which is not modelled",
                of: object, at: pods.commandLocation, affecting: .restarts)
        } else if pods.bitnami?.mayCreateCluster == true, !keepsNodesConf {
            notes.doubt(
                "script/start",
                "the image creates a new, empty cluster if all pods lose nodes.conf, which is not modelled",
                of: object, at: pods.commandLocation, affecting: .restarts)
        } else if let clause = NodesConfEdits(pods).doubt(after: restart) {
            notes.doubt("script/start", clause, of: object, at: pods.commandLocation, affecting: .restarts)
        }
    }

    private var object: String { pods.set.reference }
    private var template: YAMLNode? {
        pods.finder.manifests.source("StatefulSet", pods.set.namespace, pods.set.name)?.node["spec"]?["template"]
    }

    /// Reports a `bind` to a specific address, because a pod's address changes when it is recreated.
    private mutating func readBind() {
        guard let line = pods.conf.settings["bind"], line.isKnown, !pods.set.template.spec.hostNetwork,
            pods.bitnami == nil
        else { return }
        let portableAddresses = ["*", "0.0.0.0", "::", "::*", "127.0.0.1", "::1", "localhost"]
        // A leading "-" makes an address optional: the server starts even if it can't bind to it.
        guard ShellText.split(line.value).contains(where: { !portableAddresses.contains($0) && !$0.hasPrefix("-") })
        else { return }
        notes.doubt(
            "directive/bind", "bind names an address that the pods may not have", of: object, at: line.location,
            settledBy: .replicasInSync)
    }

    /// Reports init containers that run their image's default command, which is unknown, on one of the server's
    /// volumes.
    private mutating func readInitContainers() {
        let serverVolumes = Set(pods.container.mounts.map(\.volume))
        let nodes = template?["spec"]?["initContainers"]?.elements ?? []
        for (container, node) in zip(pods.set.template.spec.initContainers, nodes)
        where container.words.isEmpty && node["restartPolicy"] == nil
            && container.mounts.contains(where: { serverVolumes.contains($0.volume) })
        {
            notes.doubt(
                "init/\(container.name)", "the init container \(container.name) may change the server's files",
                of: object,
                at: node.location, affecting: .restarts)
        }
    }

    // MARK: Commands

    /// At each start, such a call can bring back a server that has a new address or has lost nodes.conf.
    private static func joinsCluster(_ call: ClientCall) -> Bool {
        call.commandNames.contains("cluster|meet") || call.clusterArguments.first == "add-node"
    }

    private static func isHarmless(_ call: ClientCall) -> Bool {
        if call.hasUnknownCommands { return false }
        if call.isReadOnly || call.commandNames == ["bgsave"] { return true }
        guard let action = call.clusterArguments.first else {
            return call.commandNames.allSatisfy(formingCommands.contains)
        }
        return ["create", "add-node"].contains(action)
    }

    private static func name(of call: ClientCall) -> String {
        let name = call.commandNames.last?.replacing("|", with: " ").uppercased()
        return YAMLNode.shortened(call.clusterArguments.first.map { "--cluster \($0)" } ?? name ?? "a command")
    }

    /// The forecasts that a call makes uncertain. A CLUSTER command at startup matters only if a server restarts,
    /// whereas any other command may have a lasting effect.
    private static func scope(of call: ClientCall) -> UnreadItem.Scope {
        if call.hasUnknownCommands { return .everything }
        return call.commandNames.allSatisfy { $0.hasPrefix("cluster|") } ? .restarts : .everything
    }

    /// The script's most far-reaching action; nil if it only reads, waits, sends BGSAVE or forms the cluster.
    private static func action(of trace: CommandTrace) -> (clause: String, scope: UnreadItem.Scope)? {
        if let denial = trace.denial { return ("can't run \(denial.program)", .everything) }
        let actions = trace.commands.compactMap { command -> (clause: String, scope: UnreadItem.Scope)? in
            if let call = command.clientCall {
                return isHarmless(call) ? nil : ("sends \(name(of: call))", scope(of: call))
            }
            let isIdle = command.isIgnorable || ["sleep", "yes"].contains(command.name)
            return isIdle ? nil : ("runs \(YAMLNode.shortened(ShellText.plain(command.name)))", .everything)
        }
        return actions.first { $0.scope == .everything } ?? actions.first
    }

    private mutating func readPostStart() {
        guard let hook = pods.finder.node(of: pods.container, in: pods.set)?["lifecycle"]?["postStart"], !hook.isBlank,
            hook["sleep"] == nil
        else { return }
        var action: (clause: String, scope: UnreadItem.Scope)? = ("makes a request", .everything)
        if let words = hook["exec"]?["command"]?.elements?.compactMap(\.text) {
            // Leave out the part of the hook that Rehearse wrote.
            action = Self.action(of: pods.trace(RejoinScript.remainder(of: words)))
        }
        guard let action else { return }
        notes.doubt(
            "hook/postStart", "its postStart hook \(action.clause), which is not modelled", of: object,
            at: hook.location,
            affecting: action.scope)
    }

    // MARK: Sidecars

    private mutating func readSidecars() {
        // A running pod also has the sidecars that webhooks have added.
        let runningPod = pods.finder.manifests.source("Pod", pods.set.namespace, pods.set.podName(ordinal: 0))?.node
        let spec = pods.set.template.spec
        var seenNames: Set<String> = [pods.container.name]
        for pod in [template, runningPod] {
            let nativeSidecars =
                pod?["spec"]?["initContainers"]?.elements?.filter { $0["restartPolicy"]?.text == "Always" } ?? []
            let containerNodes = (pod?["spec"]?["containers"]?.elements ?? []) + nativeSidecars
            guard containerNodes.count > 1 else { continue }
            for node in containerNodes {
                let name = node["name"]?.text
                guard seenNames.insert(name ?? "").inserted else { continue }
                let container = (spec.containers + spec.initContainers).first { $0.name == name }
                read(sidecar: node, container)
            }
        }
    }

    /// - Parameter container: nil if the sidecar is not in the pod template.
    private mutating func read(sidecar node: YAMLNode, _ container: Container?) {
        let name = node["name"]?.text ?? ""
        let image = node["image"]?.text ?? ""
        let trace = container.flatMap { $0.command.isEmpty ? nil : pods.trace($0.command + $0.arguments, in: $0) }
        if let trace, Self.exitsAfterCreation(trace) {
            let effect: String = "so it restarts again and again, and its pod is seldom Ready"
            return notes.doubt(
                "sidecar/\(name)", "the sidecar \(name) exits after it creates the cluster, \(effect); use a Job",
                of: object, at: node.location)
        }
        let repository = image.split(separator: "/").last?.prefix { !":@".contains($0) } ?? ""
        let hasHarmlessImage = Self.harmlessImages.contains { $0.names.contains(where: repository.contains) }
        if hasHarmlessImage, trace?.commands.compactMap(\.clientCall).allSatisfy(Self.isHarmless) ?? true { return }
        var action = "runs the image \(YAMLNode.shortened(image))"
        if let trace {
            guard let traced = Self.action(of: trace) else { return }
            action = traced.clause
        }
        notes.doubt(
            "sidecar/\(name)", "the sidecar \(name) \(action), which is not modelled", of: object, at: node.location)
    }

    private static func exitsAfterCreation(_ trace: CommandTrace) -> Bool {
        let rest = trace.commands.drop { $0.clientCall?.clusterArguments.first != "create" }
        return !rest.isEmpty && !trace.commands.contains(where: \.isInBackground)
            && rest.allSatisfy { command in
                let isBrief: Bool = command.clientCall != nil || command.isIgnorable || command.name == "sleep"
                return isBrief && command.loops == 0 && !ServerStartReader.keepsRunning(command)
            }
    }
}

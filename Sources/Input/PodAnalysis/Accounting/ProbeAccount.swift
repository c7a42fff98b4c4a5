import ContainerScripts
import InputFields
import Kubernetes
import Manifests
import ModelSources
import SavedText
import SystemModel

/// Checks that a probe of the server's container can pass, and that it tests only conditions that are simulated. A
/// certain failure becomes a finding. Anything uncertain is recorded as a doubt, which keeps verdicts from being
/// certain.
struct ProbeAccount {
    private(set) var notes = Notes()
    /// The probe's field: `livenessProbe`, `readinessProbe` or `startupProbe`.
    private let name: String
    /// The probe's YAML.
    private let node: YAMLNode
    private let pods: PodConfigurationReader

    /// - Parameter command: nil if the probe's handler is not exec.
    init(_ name: String, _ node: YAMLNode, _ command: ProbeCommand?, _ pods: PodConfigurationReader) {
        self.name = name
        self.node = node
        self.pods = pods
        // valkey-operator's probe scripts are not in the manifests, but are known to work.
        guard pods.set.replicas > 0, !(pods.hasManagedUsers && node.mentions("-check.sh")) else { return }
        switch command.map(result(of:)) ?? resultOfNetworkProbe {
        case .works: break
        case .unknown(let reason):
            let basis: String = pods.showsAllSettings ? "" : ", judging by the part of the configuration that is known"
            doubt("may never pass: \(reason)\(basis)", affecting: scope, settledBy: .readyPods)
        case .fails(let reason, let advice):
            let defect = defectOfFailingProbe
            notes.findings.append(
                Finding(
                    .failingProbe, .problem, pods.set.reference, "its \(name) can never pass: \(reason)",
                    advice: "in the \(name), \(advice)", causing: defect))
            if defect == nil {
                doubt("keeps the pods from becoming Ready", affecting: .everything, settledBy: .readyPods)
            }
        }
        // A probe that passes today may still fail while a server loads its data, or while the cluster fails over.
        if let action = unmodelledAction(of: command) {
            doubt("\(action), which is not modelled", affecting: name == "livenessProbe" ? .everything : .restarts)
        }
    }

    /// Nil if the cluster forms although the probe never passes.
    private var defectOfFailingProbe: Defect? {
        guard isReadiness else { return .failingProbe }
        return needsReadinessToForm ? .neverReady : nil
    }

    private func unmodelledAction(of command: ProbeCommand?) -> String? {
        if let command { return command.unknownAction }
        // The server can't be the one that answers an HTTP or gRPC probe.
        return node["tcpSocket"] == nil ? "asks another program" : nil
    }

    private var isReadiness: Bool { name == "readinessProbe" }
    /// The events that are undecided if the probe may never pass. Once the cluster has formed, readiness matters only
    /// for pods that restart.
    private var scope: UnreadItem.Scope { isReadiness && clusterExists ? .restarts : .everything }

    /// OrderedReady creates the second pod, and redis-operator the cluster, only after pods are Ready.
    private var needsReadinessToForm: Bool {
        if pods.operatorKind != nil { return true }
        let createsPodsInOrder = pods.set.podManagementPolicy == .orderedReady && pods.set.controller != .deployment
        return createsPodsInOrder && pods.set.replicas > 1
    }

    /// Whether the input has CLUSTER NODES, or several pods of a Deployment. A StatefulSet's pods are not counted.
    private var clusterExists: Bool {
        pods.finder.directory.listing != nil || pods.finder.manifests.objects.pods.count(where: pods.set.ownsPod) > 1
    }

    /// Leaves the events in `scope` undecided, unless the running cluster provides `proof`.
    private mutating func doubt(
        _ clause: String, affecting scope: UnreadItem.Scope, settledBy proof: UnreadInput.Proof? = nil
    ) {
        notes.doubt(
            "probe/\(name.dropLast("Probe".count))", "its \(name) \(clause)", of: pods.set.reference, at: node.location,
            affecting: scope, settledBy: proof)
    }

    /// Whether a tcpSocket, httpGet or grpc probe can pass. It is assumed to if the ports are unknown.
    private var resultOfNetworkProbe: AccessResult {
        let access = pods.access
        guard let text = (node["tcpSocket"] ?? node["httpGet"] ?? node["grpc"])?["port"]?.text, access.knowsPorts else {
            return .works
        }
        guard let port = Int(text) ?? pods.container.ports.first(where: { $0.name == text })?.containerPort else {
            return .unknown("the container has no port named \(YAMLNode.shortened(text))")
        }
        guard [access.plainPort, access.tlsPort, access.busPort].contains(port) else {
            let result = AccessResult.fails(
                "the server does not listen on port \(port)", advice: "use the server's port")
            let isOnlyProcess = pods.set.template.spec.containers.count == 1 && pods.start.pid1Shell == nil
            // Another process, or a setting that the input lacks, could open the port.
            let isCertain = isOnlyProcess && pods.showsAllSettings && node["tcpSocket"] != nil
            return isCertain ? result : result.withoutCertainty
        }
        return node["tcpSocket"] != nil
            ? .works : .fails("the server speaks neither HTTP nor gRPC", advice: "use tcpSocket, or redis-cli ping")
    }

    /// Whether an exec probe can pass.
    private func result(of command: ProbeCommand) -> AccessResult {
        if let denial = command.denial {
            return .fails(
                "\(PrintableText.line(of: denial.program)) can't be run (\(denial.why))", advice: "run it with sh")
        }
        if pods.hasOfficialImage, !pods.container.image.contains("valkey"), node.mentions("valkey-cli") {
            return .unknown("the image has no valkey-cli")
        }
        let services = pods.finder.manifests.objects.services.map(\.name)
        let hostLabels = command.calls.map { String(($0.call.host ?? "").prefix { $0 != "." }) }
        if hostLabels.contains(where: services.contains) {
            return .unknown("it asks a Service, and not its own server")
        }
        if command.keepsCarriageReturn {
            return .unknown("it compares ok with a reply that ends in a carriage return; add | tr -d '\\r'")
        }
        let answers = command.calls.map { call, password -> AccessResult in
            let (connection, reply) = pods.answer(to: call, password: password)
            return .all([connection, command.rejectsErrors ? reply : .works])
        }
        var result = AccessResult.all(answers)
        // A failure is certain only if every call fails, and the script has no other way to succeed.
        if !answers.allSatisfy(\.isFailure) || command.hasFallback { result = result.withoutCertainty }
        // A readiness or startup probe that waits for the cluster may keep the cluster from being created.
        guard name != "livenessProbe", !clusterExists, command.needsFormedCluster else { return result }
        guard needsReadinessToForm else {
            let unreadyPodsHaveDNS = pods.publishesUnreadyPods(service: pods.set.serviceName) != false
            return .all([
                result,
                unreadyPodsHaveDNS ? .works : .unknown("it waits for a cluster, and only Ready pods have DNS names"),
            ])
        }
        let deadlock = AccessResult.fails(
            "it waits for cluster_state:ok, and the cluster is created only after pods are Ready",
            advice: "require only PONG")
        return .all([result, command.hasFallback ? deadlock.withoutCertainty : deadlock])
    }
}

import InputFields
import Kubernetes
import ModelSources
import SavedText
import Survival
import SystemModel

/// Scenarios that fit any model and need no file. A model's own scenario of the same name overrides one.
///
/// They are YAML texts like the files in scenarios/, so that one reader handles both and users can copy them. `$name`
/// in a step refers to a parameter. If a `Fault` describes the same event, the scenario takes its steps from it.
struct BuiltInScenarios {
    /// The built-in scenarios that apply to the model.
    var files: [ScenarioFile] {
        let common: [ScenarioFile] = [
            serverScenarios, workerScenarios, networkScenarios, topologyScenarios(), clusterWideScenarios,
            storageScenarios,
        ].flatMap(\.self)
        return names.isKubernetes ? podScenarios + workerTurnoverScenarios + common : common
    }

    /// The default scenario, in which a master dies.
    static func first(of model: SystemModel) -> String {
        if case .kubernetes = model.deployment { "delete-master" } else { "kill-master" }
    }

    let names: SystemNames
    let model: SystemModel
    /// A worker or host whose loss is fatal, if there is one; otherwise one that runs a master, so that the scenario
    /// has an effect.
    let defaultWorker: String?

    init(_ model: SystemModel) {
        self.model = model
        names = SystemNames(model)
        defaultWorker = Self.defaultWorker(of: model)
    }

    private static func defaultWorker(of model: SystemModel) -> String? {
        switch model.deployment {
        case .processes(let deployment):
            return workerToLose(Situations(model)) ?? deployment.placement.first.map { deployment.hosts[$0] }
        case .kubernetes(let deployment):
            guard let placement = deployment.placement else { return worker(of: deployment) }
            if let worker = workerToLose(Situations(model)) { return worker }
            return placement.compactMap(\.self).first ?? worker(of: deployment)
        }
    }

    /// For scheduled pods, picks a usable worker, because the loss of a worker without pods is always survived.
    private static func worker(of deployment: KubernetesDeployment) -> String? {
        deployment.usableWorkers.first ?? deployment.objects.nodes.first?.name
    }

    /// A worker or host whose loss may be fatal, or else the first that runs a server. Masters come first.
    private static func workerToLose(_ situations: Situations) -> String? {
        let workers = situations.likeliest.workers.compactMap(\.self)
        return workers.first { name in situations.all.contains { !$0.situation.losing(worker: name).recovers } }
            ?? workers.first
    }

    /// The default of the `node` parameter. If the scheduler places the pods, a fixed worker may get none of them. So a
    /// worker is named only if its loss is probably fatal; otherwise each run picks the worker of a master.
    private static func workerToFail(of model: SystemModel, otherwise defaultWorker: String) -> String {
        guard case .kubernetes(let deployment) = model.deployment, deployment.placement == nil else {
            return defaultWorker
        }
        let situations = Situations(model)
        let occupiedWorkers = Set(situations.likeliest.workers.compactMap(\.self))
        let fatalWorker = deployment.objects.nodes.map(\.name).first { worker in
            occupiedWorkers.contains(worker) && situations.probability { !$0.losing(worker: worker).recovers } > 0.5
        }
        return fatalWorker ?? SystemNames.nodeOfMaster
    }

    // MARK: Scenarios

    private var podScenarios: [ScenarioFile] {
        [
            file(
                "delete-master", "Someone deletes the pod of a master. Is its replica promoted before the pod is back?",
                steps: [Fault.master(.deletePod, nil).action.text("role: master")]),
            file(
                "rolling-restart",
                "kubectl rollout restart replaces all pods. How long are slots without a master meanwhile?",
                steps: [Fault.rollingRestart.action.text()]),
        ]
            + workerScenarioFile(
                "drain",
                "kubectl drain empties a worker. How long are slots without a master, and where do the pods go?",
                Fault.drain("$node").action.text("node: $node"), lasting: nil, then: uncordon)
    }

    private var workerTurnoverScenarios: [ScenarioFile] {
        guard let defaultWorker else { return [] }
        let strategy =
            "strategy: {type: choice, choices: [inPlace, surge], default: \(model.upgradeStrategy.rawValue), "
            + "description: whether workers are upgraded or replaced}"
        let worker = Scalars.quoted(model.spotWorkers.first ?? defaultWorker)
        let spotSteps: [Scenario.Step] = Fault.spotInterruption("$node").steps(in: model)
        let warning: Scenario.Step = spotSteps[0]
        let loss: Scenario.Step = spotSteps[1]
        let notice = DurationText.text(ofNanoseconds: Double(loss.at))
        let event: String =
            switch SpotInterruption(model).warning {
            case .drain: "is drained and shut down at a deadline, as for a spot instance or by Karpenter"
            case .nodeShutdown: "stops its pods and shuts down at a deadline, as GKE's spot workers do"
            }
        return [
            file(
                "upgrade-workers",
                "All workers are drained in turn. How long do writes stop, and where are the masters afterwards?",
                parameters: [strategy],
                steps: [Fault.upgrade(names.nodes).action.text("node: all, strategy: $strategy")]),
            file(
                "spot-interruption",
                "A worker \(event). Is it empty in time?",
                parameters: [
                    "node: {type: node, default: \(worker), description: which one}",
                    "deadline: {type: duration, default: \(notice), description: when it is shut down}",
                ], steps: [warning.action.text("node: $node")],
                later: Intervention(name: "deadline", description: "", verb: loss.action.text("node: $node"))),
        ]
    }

    private var serverScenarios: [ScenarioFile] {
        var files = [
            file(
                "kill-master",
                "A master is killed (SIGKILL). When is its replica promoted, and when is the cluster ok?",
                steps: [Fault.master(.crash, nil).action.text("role: master")]),
            file(
                "freeze-master", "A master stops for a while without closing its connections. Is its replica promoted?",
                parameters: ["for: {type: duration, default: 30s, description: how long it is frozen}"],
                steps: [Fault.master(.freeze, nil).action.text("role: master, for: $for")]),
        ]
        files.append(outOfMemory)
        if model.shape.masters >= Self.minMastersForMassFailure { files.append(massFailure) }
        if model.shape.isReplicated {
            files.append(
                file(
                    "failover", "A replica is told to take over (CLUSTER FAILOVER). How long do writes wait?",
                    steps: ["failover: {role: replica}"]))
            files.append(
                file(
                    "kill-shard", "A master and its replicas are killed at once. What do the other shards still serve?",
                    steps: ["kill: {shard: any}"]))
        }
        if !names.isKubernetes { files.append(restartOfServers) }
        return files
    }

    /// The fewest masters for which the scenario that kills several is offered.
    static let minMastersForMassFailure = 2
    static let nameOfMassFailure = "kill-masters"

    private var massFailure: ScenarioFile {
        file(
            Self.nameOfMassFailure, "Several masters are killed at once. When are all slots served again?",
            parameters: [
                "count: {type: count, default: \(max(2, model.shape.masters / 10)), description: how many of them}"
            ],
            steps: ["kill: {role: master, count: $count}"])
    }

    /// The kubelet restarts a pod's container; a supervisor restarts a bare server.
    private var outOfMemory: ScenarioFile {
        let when =
            "when: {type: choice, choices: [now, loaded], default: now, description: 'killed once, or again whenever "
            + "its data is loaded'}"
        let restart = "restart: {type: duration, default: 1s, description: when systemd starts it again}"
        let options: String = names.isKubernetes ? "when: $when" : "when: $when, restartAfter: $restart"
        return file(
            "out-of-memory",
            names.isKubernetes
                ? "A master needs more memory than its container may have. Is its replica promoted?"
                : "A master is OOM-killed by the kernel. Is its replica promoted?",
            parameters: names.isKubernetes ? [when] : [when, restart],
            steps: [Fault.master(.outOfMemory, nil).action.text("role: master, \(options)")])
    }

    private var workerScenarios: [ScenarioFile] {
        guard names.nodes.count > 1 else { return [] }
        let noun = names.isKubernetes ? "worker" : "host"
        let then = names.isKubernetes ? Self.force : nil
        return workerScenarioFile(
            "lose-\(noun)", "A \(noun) loses power. Which slots survive, and what comes back?",
            Fault.loseWorker("$node").action.text("node: $node, for: $for"), then: then)
    }

    /// An administrator's action after the fault. `name` and `description` are those of the parameter that sets its
    /// time, and `verb` is the text of its step.
    struct Intervention {
        let name: String
        let description: String
        let verb: String
    }

    private var uncordon: Intervention {
        Intervention(name: "uncordon", description: "when the worker takes pods again", verb: "uncordon: {node: $node}")
    }

    static let force = Intervention(
        name: "force", description: "when its pods are deleted by force (kubectl delete pod --force)",
        verb: "delete: {node: $node, gracePeriod: 0s}")

    private var storageScenarios: [ScenarioFile] {
        guard let service = model.nfsService else { return [] }
        let loss: String =
            service.isRedundant
            ? "A host of the redundant NFS service dies, and another takes over." : "The NFS server dies."
        let length: String = service.isRedundant ? "30s" : Fault.loseNFS.action.durationText
        let stall: Action = Fault.storageStall.action
        return [
            file(
                "lose-nfs", "\(loss) Do the servers still accept writes?",
                parameters: ["for: {type: duration, default: \(length), description: how long NFS is down}"],
                steps: [Fault.loseNFS.action.text("target: all, for: $for")]),
            file(
                "nfs-stall", "NFS stops answering for a while. Is a replica promoted, and how long do writes wait?",
                parameters: [
                    "servers: {type: choice, choices: [all, one], default: all, description: whose volumes hang}",
                    "for: {type: duration, default: \(stall.durationText), description: how long they hang}",
                ], steps: [stall.text("target: $servers, for: $for")]),
        ]
    }

    // MARK: Scenario files

    /// One scenario with a `node` parameter, or none if the model has no worker or host.
    ///
    /// - Parameter duration: the default of the parameter `for`; nil if the event has no duration.
    func workerScenarioFile(
        _ name: String, _ question: String, _ step: String, lasting duration: String? = "forever",
        parameters others: [String] = [], then intervention: Intervention? = nil
    ) -> [ScenarioFile] {
        guard let defaultWorker else { return [] }
        var parameters: [String] = []
        if let duration {
            parameters.append("for: {type: duration, default: \(duration), description: how long it lasts}")
        }
        parameters += others
        if let intervention {
            parameters.append(
                "\(intervention.name): {type: duration, default: never, description: '\(intervention.description)'}")
        }
        let scenario = ScenarioFile(builtIn: name) { [model, parameters] in
            let node = duration == nil ? defaultWorker : Self.workerToFail(of: model, otherwise: defaultWorker)
            let nodeParameter = "node: {type: node, default: \(Scalars.quoted(node)), description: which one}"
            return Self.text(
                name, question, parameters: [nodeParameter] + parameters, steps: [step], later: intervention)
        }
        return [scenario]
    }

    func file(
        _ name: String, _ question: String, parameters: [String] = [], steps: [String], later: Intervention? = nil
    ) -> ScenarioFile {
        ScenarioFile(builtIn: name) { Self.text(name, question, parameters: parameters, steps: steps, later: later) }
    }

    private static func text(
        _ name: String, _ question: String, parameters: [String], steps: [String], later: Intervention?
    ) -> String {
        var lines = [
            "apiVersion: \(FileHeader.apiVersion)", "kind: Scenario", "metadata: {name: \(name)}", "spec:",
            "  question: \(Scalars.quoted(question))",
        ]
        if !parameters.isEmpty { lines += ["  parameters:"] + parameters.map { "    \($0)" } }
        lines += ["  timeline:"] + steps.map { "    - {at: 0s, \($0)}" }
        if let later { lines.append("    - {at: $\(later.name), \(later.verb)}") }
        return lines.joined(separator: "\n") + "\n"
    }
}

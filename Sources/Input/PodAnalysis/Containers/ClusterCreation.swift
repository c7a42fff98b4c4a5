import ContainerScripts
package import InputFields
import Manifests
import RedisCluster
package import SavedText
package import SystemModel

/// The commands in the manifests that join the servers into a cluster.
package struct ClusterCreation {
    package enum Step {
        /// `redis-cli --cluster create`, with the number of replicas per master.
        case create(hosts: [String], replicas: Int)
        /// `--cluster add-node`; `existing` is a server of the cluster.
        case add(server: String, existing: String, isReplica: Bool, master: String?)
        /// `CLUSTER REPLICATE`. It is not certain if it is in a branch that a new cluster may skip, such as one for
        /// pods that are added later.
        case replicate(server: String, master: String, isCertain: Bool = true)

        package var isCreation: Bool { if case .create = self { true } else { false } }
    }

    package private(set) var steps: [Step] = []
    /// The scripts that have the steps.
    package private(set) var scripts: [ManifestScripts.Script] = []
    /// The location of the first command.
    package private(set) var location: InputLocation
    /// The option, variable or script that the commands come from.
    package private(set) var source: String
    /// Nothing in the manifests runs the commands.
    package private(set) var isUnused = false
    /// The steps describe the cluster's current state, however it was created.
    package private(set) var isObserved = false

    /// The replicas per master that a variable of Bitnami's images states.
    package private(set) var statedReplicas: Int?

    private static let maxComparedCreations = 8
    private static let replicaCountVariables = ["REDIS_CLUSTER_REPLICAS", "VALKEY_CLUSTER_REPLICAS"]
    private static let scriptKeywords = ["--cluster", "redis-trib", "replicate", "REPLICATE"] + replicaCountVariables

    /// The object that runs the first script, such as `job/create`.
    package var owner: String? { scripts.first?.owner?.key.reference }

    /// Whether every `--cluster create` has too few servers for three masters.
    package func asksForTooFewMasters(among pods: Int) -> Bool {
        let sizes = sizes(among: pods)
        return !sizes.isEmpty && sizes.allSatisfy { $0.servers / 3 <= $0.replicas }
    }

    /// Whether every `--cluster create` contacts all pods.
    package func needsAll(of pods: Int) -> Bool {
        let sizes = sizes(among: pods)
        return !sizes.isEmpty && sizes.allSatisfy { $0.servers >= pods }
    }

    /// The servers and the replicas per master of each `--cluster create`. Unknown hosts count as all pods.
    private func sizes(among pods: Int) -> [(servers: Int, replicas: Int)] {
        steps.compactMap { step in
            guard case .create(let hosts, let replicas) = step else { return nil }
            let areKnown: Bool = !hosts.isEmpty && hosts.allSatisfy(ShellText.isKnown)
            return (areKnown ? hosts.count : pods, replicas)
        }
    }

    /// Looks in the scripts that run; if none creates a cluster, in scripts that could be run by hand.
    package static func find(in documents: [YAMLNode]) -> ClusterCreation? {
        let scripts = ManifestScripts(documents, about: scriptKeywords)
        let executedScripts = scripts.all
        let fromVariables = executedScripts.lazy.compactMap(creationFromVariables).first
        guard var fromCommands = creation(by: executedScripts) else {
            return fromVariables ?? creation(by: scripts.unused)
        }
        if case .create(_, let replicas) = fromVariables?.steps.first { fromCommands.statedReplicas = replicas }
        return fromCommands
    }

    /// A `--cluster create` in the comments of a manifest, for a person to run. It may be a mere example, so it
    /// counts only if it names enough servers.
    package static func find(inCommentsOf file: SourceFile) -> ClusterCreation? {
        func comment(_ line: Substring) -> Substring? { line.first == "#" ? line.drop { "# ".contains($0) } : nil }
        for (index, line) in file.lines.enumerated() {
            guard let start = comment(line)?.firstRange(of: "-cli --cluster create") else { continue }
            var text = String(line[start.lowerBound...])
            for next in file.lines[(index + 1)...] {
                guard text.hasSuffix("\\"), let rest = comment(next) else { break }
                text += "\n" + rest
            }
            let location = InputLocation.file(file.path, line: index + 1, column: 1)
            let script = ManifestScripts.Script(unused: "redis" + text, named: "a comment's command", at: location)
            guard let found = creation(by: [script]), case .create(let hosts, let replicas) = found.steps[0],
                hosts.count / 3 > replicas, hosts.allSatisfy({ $0.contains(":") && ShellText.isKnown($0) })
            else { continue }
            return found
        }
        return nil
    }

    /// Combines the steps of the scripts. Nil if they have none, or if a script that nothing runs lacks `--cluster
    /// create`.
    private static func creation(by scripts: [ManifestScripts.Script]) -> ClusterCreation? {
        var combined: ClusterCreation?
        for script in scripts {
            let creations = script.run.commands.filter { $0.clientCall?.clusterArguments.first == "create" }
            let steps = script.run.commands.compactMap { command in
                let followsCreation = creations.prefix(maxComparedCreations).contains {
                    script.run.runs(command, after: $0)
                }
                return step(
                    of: command, in: script.run, isCertain: creations.isEmpty ? !command.mayNotRun : followsCreation)
            }
            guard let firstStep = steps.first else { continue }
            // Scripts that nothing runs are not combined: the first one counts.
            if combined?.isUnused == true { break }
            if combined == nil {
                combined = ClusterCreation(location: script.location, source: script.unusedName ?? name(of: firstStep))
                combined?.isUnused = script.unusedName != nil
            }
            combined?.steps += steps
            combined?.scripts.append(script)
        }
        guard var creation = combined else { return nil }
        if creation.isUnused, !creation.steps.contains(where: \.isCreation) { return nil }
        // Creation comes first, because a Job that adds replicas may be listed before the one that creates the cluster.
        let laterSteps = creation.steps.filter { !$0.isCreation }
        creation.steps = creation.steps.filter(\.isCreation) + laterSteps
        let createsReplicas = creation.steps.contains { if case .create(_, 1...) = $0 { true } else { false } }
        if let lastStep = laterSteps.last, !creation.isUnused, !createsReplicas { creation.source = name(of: lastStep) }
        return creation
    }

    /// The option or command that messages cite as the source of the roles.
    private static func name(of step: Step) -> String {
        switch step {
        case .create: "--cluster-replicas"
        case .add: "--cluster add-node"
        case .replicate: "CLUSTER REPLICATE"
        }
    }

    private static func step(of command: ShellRun.Command, in run: ShellRun, isCertain: Bool) -> Step? {
        guard ClientCall.names.contains(command.name) else { return nil }
        let call = ClientCall(command.words[...], input: command.input)
        let podName = command.pod ?? run.hostname ?? ""
        /// Resolves the pod's own address to its name.
        func resolvingSelf(_ text: String) -> String {
            !podName.isEmpty && run.environment.isPodItself(text) ? podName : text
        }
        switch call.clusterArguments.first {
        case "create": return .create(hosts: Array(call.clusterArguments.dropFirst()), replicas: call.replicas ?? 0)
        case "add-node":
            guard call.clusterArguments.count > 1 else { return nil }
            return .add(
                server: resolvingSelf(call.clusterArguments[1]),
                existing: call.clusterArguments.count > 2 ? call.clusterArguments[2] : "",
                isReplica: call.addsReplica, master: call.masterID)
        case nil:
            let replicate = call.redisCommands.first {
                $0.prefix(2).map { $0.lowercased() } == ["cluster", "replicate"]
            }
            guard let replicate, replicate.count > 2 else { return nil }
            let isLocal = call.host.map { $0.hasPrefix("127.") || $0 == "localhost" } ?? true
            let server = isLocal ? podName : resolvingSelf(call.host ?? podName)
            return .replicate(server: server, master: replicate[2], isCertain: isCertain)
        default: return nil
        }
    }

    /// Bitnami's images create the cluster according to their variables.
    private static func creationFromVariables(_ script: ManifestScripts.Script) -> ClusterCreation? {
        for name in replicaCountVariables {
            guard let text = script.run.settings[name], let replicas = Int(text), (0...20).contains(replicas) else {
                continue
            }
            let nodes = script.run.settings[name.replacing("CLUSTER_REPLICAS", with: "NODES")] ?? ""
            let hosts = nodes.split { $0.isWhitespace || $0 == "," || $0 == ";" }.map(String.init)
            return ClusterCreation(
                steps: [.create(hosts: hosts, replicas: replicas)], location: script.location, source: name)
        }
        return nil
    }

    package init(observed steps: [Step], location: InputLocation, source: String) {
        self.init(steps: steps, location: location, source: source)
        isObserved = true
    }

    private init(steps: [Step] = [], location: InputLocation, source: String) {
        self.steps = steps
        self.location = location
        self.source = source
    }
}

extension Finding {
    /// The failure of `--cluster create` with fewer than three masters; nil if it has enough. Valkey is exempt, because
    /// a recent valkey-cli only asks for a confirmation.
    package init?(creating shape: ClusterShape, with engine: Engine, by object: String) {
        guard shape.masters < 3, engine.version.product == .redis else { return nil }
        self.init(
            .failedCreation, .problem, object,
            "it can't create the cluster: redis-cli needs at least 3 masters, and gets \(shape.masters)",
            advice: "run at least \(3 * (1 + shape.replicasPerMaster)) servers, because redis-cli --cluster create "
                + "needs 3 masters",
            causing: .noCreation)
    }
}

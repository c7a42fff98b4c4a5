package import InputFields
package import Kubernetes
import Manifests
import ModelSources
import SavedText

/// Sidecars and CronJobs that send commands to the servers. Their actions after a failure are not simulated, so they
/// are reported. `OperatorReader` reports on operators.
package struct ExternalControllers {
    let finder: RedisSetFinder
    package let sets: [StatefulSet]

    package init(choice finder: RedisSetFinder, sets: [StatefulSet]) {
        self.finder = finder
        self.sets = sets
    }

    private struct ExternalController {
        var id: String
        var name: String
        var action: String
        var location: InputLocation
        var object: String
    }

    package var notes: Notes {
        var notes = Notes()
        for controller in controllers {
            notes.doubt(
                controller.id, "\(controller.name) \(controller.action), which is not modelled", of: controller.object,
                at: controller.location)
        }
        return notes
    }

    // MARK: Containers

    /// The subcommands of CLUSTER and of `redis-cli --cluster` that change the cluster.
    private static let clusterSubcommands = [
        "failover", "forget", "meet", "reset", "replicate", "fix", "rebalance", "reshard", "add-node", "del-node",
        "setslot",
    ]

    private static let serverChanges = ["config set", "acl setuser", "acl deluser", "client pause", "debug sleep"]
    /// Jobs are left out because they terminate, like the one that creates the cluster.
    private static let longRunningKinds = ["StatefulSet", "Deployment", "DaemonSet", "CronJob"]

    private var controllers: [ExternalController] {
        let objects = finder.manifests.sources.map { ($0.kind, $0.name, $0.node) } + otherObjects
        var detected: [ExternalController] = []
        for (kind, name, node) in objects where Self.longRunningKinds.contains(kind) {
            let spec = node["spec"]?["jobTemplate"]?["spec"] ?? node["spec"]
            let podSpec = spec?["template"]?["spec"]
            let serverContainerNames = sets.filter { $0.name == name }.compactMap {
                RedisSetFinder.container(of: $0)?.name
            }
            for container in podSpec?["containers"]?.elements ?? [] {
                let containerName = container["name"]?.text ?? ""
                guard !serverContainerNames.contains(containerName), !FailbackJobReader.runsScript(container),
                    !detected.contains(where: { $0.location == container.location }),
                    let command = repeatedCommand(of: container, in: podSpec, isRepeated: kind == "CronJob")
                else { continue }
                detected.append(
                    ExternalController(
                        id: serverContainerNames.isEmpty ? "\(kind.lowercased())/\(name)" : "sidecar/\(containerName)",
                        name: "container \(PrintableText.line(of: containerName))",
                        action: "sends \(command) on its own",
                        location: container.location, object: "\(kind.lowercased())/\(name)"))
            }
        }
        return detected
    }

    /// The cluster command in a container's command line, or in a ConfigMap script that it runs.
    private func repeatedCommand(of container: YAMLNode, in podSpec: YAMLNode?, isRepeated: Bool) -> String? {
        let command = [container["command"], container["args"]].compactMap { $0 }
        let words = command.flatMap { ($0.elements ?? [$0]).compactMap(\.text) }
        guard !words.isEmpty else { return nil }
        let scripts = configMaps(of: podSpec).filter { file in words.contains { $0.contains(file.key) } }.map(\.text)
        return Self.repeatedCommand(in: words + scripts, isRepeated: isRepeated)?.uppercased()
    }

    /// Objects of kinds that are not otherwise read.
    private var otherObjects: [(String, String, YAMLNode)] {
        finder.directory.manifests.flatMap { $0["items"]?.elements ?? [$0] }.compactMap { node in
            guard let kind = node["kind"]?.text, ["DaemonSet", "CronJob"].contains(kind) else { return nil }
            return (kind, node["metadata"]?["name"]?.text ?? "", node)
        }
    }

    private func configMaps(of podSpec: YAMLNode?) -> [(key: String, text: String)] {
        let names = (podSpec?["volumes"]?.elements ?? []).flatMap { MountedMap.all(of: $0).map(\.name) }
        return finder.manifests.objects.configMaps.filter { names.contains($0.name) }.flatMap { map in
            map.data.entries.map { ($0.key, $0.value) }
        }
    }

    /// The first command that changes the cluster, if the scripts loop or run on a schedule (`isRepeated`). A script
    /// that runs only once is assumed to create the cluster.
    static func repeatedCommand(in texts: [String], isRepeated: Bool) -> String? {
        let text = texts.joined(separator: "\n").lowercased()
        let repeats = isRepeated || ["while", "until", "watch "].contains(where: text.contains)
        guard text.contains("cluster") || text.contains("-cli"), repeats else { return nil }
        // Leading dashes are dropped, so that `--cluster fix` matches in the same way as `CLUSTER FORGET`.
        let words = text.split { !($0.isLetter || $0.isNumber || $0 == "-") }.map { $0.drop { $0 == "-" } }
        for (command, subcommand) in zip(words, words.dropFirst()) {
            let fullName = "\(command) \(subcommand)"
            if command == "cluster", clusterSubcommands.contains(String(subcommand)) { return fullName }
            if text.contains("-cli"), serverChanges.contains(fullName) { return fullName }
        }
        return nil
    }
}

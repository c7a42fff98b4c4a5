package import InputFields
package import Kubernetes
import Manifests
import ModelSources
import SavedText

/// Sidecars and CronJobs that send commands to the servers. Their actions after a failure are not simulated, so they
/// are reported. `OperatorReader` reports on operators.
package struct ExternalControllers {
    package let choice: RedisSetFinder
    package let sets: [StatefulSet]

    package init(choice: RedisSetFinder, sets: [StatefulSet]) {
        self.choice = choice
        self.sets = sets
    }

    private struct ExternalController {
        var id: String
        var name: String
        var does: String
        var location: InputLocation
        var object: String
    }

    package var notes: Notes {
        var notes = Notes()
        for one in containers {
            notes.doubt(one.id, "\(one.name) \(one.does), which is not modelled", of: one.object, at: one.location)
        }
        return notes
    }

    // MARK: Containers

    private static let orders = [
        "failover", "forget", "meet", "reset", "replicate", "fix", "rebalance", "reshard", "add-node", "del-node",
        "setslot",
    ]

    private static let changes = ["config set", "acl setuser", "acl deluser", "client pause", "debug sleep"]
    /// Jobs are left out because they terminate, like the one that creates the cluster.
    private static let lasting = ["StatefulSet", "Deployment", "DaemonSet", "CronJob"]

    private var containers: [ExternalController] {
        let objects = choice.manifests.sources.map { ($0.kind, $0.name, $0.node) } + otherObjects
        var found: [ExternalController] = []
        for (kind, name, node) in objects where Self.lasting.contains(kind) {
            let spec = node["spec"]?["jobTemplate"]?["spec"] ?? node["spec"]
            let pods = spec?["template"]?["spec"]
            let servers = sets.filter { $0.name == name }.compactMap { RedisSetFinder.container(of: $0)?.name }
            for container in pods?["containers"]?.elements ?? [] {
                let own = container["name"]?.text ?? ""
                guard !servers.contains(own), !FailbackJobReader.runsScript(container),
                    !found.contains(where: { $0.location == container.location }),
                    let order = order(of: container, in: pods, isRepeated: kind == "CronJob")
                else { continue }
                found.append(
                    ExternalController(
                        id: servers.isEmpty ? "\(kind.lowercased())/\(name)" : "sidecar/\(own)",
                        name: "container \(PrintableText.line(of: own))", does: "sends \(order) on its own",
                        location: container.location, object: "\(kind.lowercased())/\(name)"))
            }
        }
        return found
    }

    /// The cluster command in a container's command line, or in a ConfigMap script that it runs.
    private func order(of container: YAMLNode, in pods: YAMLNode?, isRepeated: Bool) -> String? {
        let command = [container["command"], container["args"]].compactMap { $0 }
        let own = command.flatMap { ($0.elements ?? [$0]).compactMap(\.text) }
        guard !own.isEmpty else { return nil }
        let scripts = configMaps(of: pods).filter { text in own.contains { $0.contains(text.key) } }.map(\.text)
        return Self.order(in: own + scripts, isRepeated: isRepeated)?.uppercased()
    }

    /// Objects of kinds that are not otherwise read.
    private var otherObjects: [(String, String, YAMLNode)] {
        choice.directory.manifests.flatMap { $0["items"]?.elements ?? [$0] }.compactMap { node in
            guard let kind = node["kind"]?.text, ["DaemonSet", "CronJob"].contains(kind) else { return nil }
            return (kind, node["metadata"]?["name"]?.text ?? "", node)
        }
    }

    private func configMaps(of pods: YAMLNode?) -> [(key: String, text: String)] {
        let names = (pods?["volumes"]?.elements ?? []).flatMap { MountedMap.all(of: $0).map(\.name) }
        return choice.manifests.objects.configMaps.filter { names.contains($0.name) }.flatMap { map in
            map.data.entries.map { ($0.key, $0.value) }
        }
    }

    /// The first changing command that the scripts repeat. One that runs only once creates the cluster.
    static func order(in texts: [String], isRepeated: Bool) -> String? {
        let text = texts.joined(separator: "\n").lowercased()
        let lasts = isRepeated || ["while", "until", "watch "].contains(where: text.contains)
        guard text.contains("cluster") || text.contains("-cli"), lasts else { return nil }
        let words = text.split { !($0.isLetter || $0.isNumber || $0 == "-") }.map { $0.drop { $0 == "-" } }
        return zip(words, words.dropFirst()).first { first, second in
            first == "cluster" && orders.contains(String(second))
                || text.contains("-cli") && changes.contains("\(first) \(second)")
        }.map { "\($0) \($1)" }
    }
}

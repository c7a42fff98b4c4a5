import Assessment
import Kubernetes
import Runbook
import SystemModel

extension Proposals {
    /// A hook that reconnects servers after all pod IPs have changed. Nil unless they know each other only by those.
    ///
    /// A DNS name in `cluster-announce-ip` and a Service for each pod also recover. Neither is advised, because both
    /// change the addresses that clients are redirected to. A name must also fit into 45 characters, and stays wrong
    /// for as long as it is cached, even after a single pod has restarted.
    var rejoin: Proposal? {
        guard let deployment = model.kubernetes, model.shape.nodes > 1, !deployment.hasRejoinHook,
            deployment.announced.allSatisfy({ $0 == .podAddress })
        else { return nil }
        let roster = deployment.roster
        // A Service takes only plain labels. If it selects other pods too, the hook ignores them.
        let labels = roster.selector.matchLabels.entries
        let common = roster.sets[0].template.labels.entries.filter { label in
            roster.sets.allSatisfy { $0.template.labels[label.key] == label.value }
        }
        let selector = (labels.isEmpty ? common : labels).map { Fragment.Entry($0.key, .string($0.value)) }
        guard !selector.isEmpty else { return nil }
        let name = Self.serviceName(for: roster.sets[0].name)
        let port: Fragment = ["name": "redis", "port": .plain("\(shell.cli.port())")]
        let service: Fragment = [
            "apiVersion": "v1", "kind": "Service",
            "metadata": ["name": .string(name), "namespace": .string(roster.namespace)],
            "spec": [
                "clusterIP": "None", "publishNotReadyAddresses": .plain("true"), "selector": .map(selector),
                "ports": [port],
            ],
        ]
        return Proposal(
            kind: .rejoin,
            title: "Add a postStart hook and a Service that reconnect the servers",
            files: FileChange([.postStart(RejoinScript(model, service: name).hook), .object(service)]),
            condition: "Nothing changes for clients or for TLS certificates.")
    }

    /// A Service's name is a DNS label: up to 63 characters, without dots, that begin with a letter.
    private static func serviceName(for workload: String) -> String {
        let label = workload.prefix(55).map { character -> Character in
            let isAllowed = character.isASCII && (character.isLowercase || character.isNumber)
            return isAllowed ? character : "-"
        }
        let prefix = label.first?.isLetter == true ? "" : "r"
        return "\(prefix)\(String(label))-rejoin"
    }
}

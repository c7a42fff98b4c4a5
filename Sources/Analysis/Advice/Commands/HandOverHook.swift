import Assessment
import Kubernetes
import RedisCluster
package import SystemModel

/// A preStop hook that does what rehearsals call "CLUSTER FAILOVER first": a master hands its slots to a replica in
/// sync before it gets the signal to stop.
package enum HandOverHook {
    static let inWords = "preStop hook that hands over to a replica first (CLUSTER FAILOVER)"

    /// YAML, for the container in the StatefulSet's template, and what it needs.
    package static func lines(for model: SystemModel) -> [String] {
        let yaml = change(for: model).lines(template: model.podTemplate)
        return PasswordHint.lines(for: yaml, model) + yaml
    }

    static func change(for model: SystemModel) -> FileChange {
        let command: Fragment = ["sh", "-c", .script(script(for: model))]
        return FileChange([.container([.init("lifecycle", ["preStop": ["exec": ["command": command]]])])])
    }

    /// The hook ends before the grace period does, also where the replica hangs or never takes over.
    private static func script(for model: SystemModel) -> [String] {
        let client = "redis-cli \(model.clientOptions)"
        let peer = (["timeout 2 redis-cli"] + model.login.tlsOptions).joined(separator: " ")
        let sets = StandardFaults(model).deployment?.roster.sets ?? []
        let grace = sets.map(\.template.spec.terminationGraceSeconds).min() ?? 30
        // A turn takes a tenth of a second and what redis-cli needs.
        let turns = min(100, max(5, (grace - 5) * 7))
        return [model.login.export].compactMap(\.self) + [
            "master() { \(client)ROLE | head -n 1 | grep -q master; }",
            "master || exit 0",
            "replica=$(\(client)INFO replication | tr -d '\\r' |",
            "  sed -n 's/^slave[0-9]*:ip=\\(.*\\),port=\\(.*\\),state=online.*/-h \\1 -p \\2/p' | head -n 1)",
            "[ -n \"$replica\" ] && \(peer) $replica CLUSTER FAILOVER || exit 0",
            "for turn in $(seq \(turns)); do master || exit 0; sleep 0.1; done",
        ]
    }
}

extension SystemModel {
    /// The location of the pod template in the manifests.
    package var podTemplate: String {
        guard case .kubernetes(let deployment) = deployment else { return "the StatefulSet's spec.template" }
        let sets = deployment.roster.sets
        return "\(sets.count == 1 ? "the" : "each") \(sets[0].controller.rawValue)'s spec.template"
    }

    /// With a hook that hands over in every pod.
    var handingOver: SystemModel {
        configured { model in
            guard case .kubernetes(var deployment) = model.deployment else { return }
            for index in deployment.stops.indices { deployment.stops[index].hook = ContainerStop.handover }
            model.deployment = .kubernetes(deployment)
        }
    }
}

import Kubernetes
import Recording
import RedisCluster
import Runbook
import SystemModel

/// The commands that inject a scenario's first step into a live cluster, for its owner to run.
struct FaultCommand {
    let scenario: Scenario
    /// Used to tell whether the servers are pods.
    let model: SystemModel
    let servers: [ObservedServer]
    let masters: [NodeName]
    var client = "redis-cli"

    var lines: [String] {
        guard let step = scenario.timeline.first else { return ["The scenario has no steps; just wait."] }
        guard let (verb, target) = described(step.action), isOneServer(target) else {
            return ["Now carry out the first step in the scenario file, and note the time."]
        }
        guard let victim = victim(target) else {
            return ["No server matches the target of the scenario's first step."]
        }
        let others = isAnyOfItsRole(target) ? " (or any other server with the same role)" : ""
        return ["Now \(verb) \(victim.displayName)\(others):", ""] + victim.commands(step.action).map { "    " + $0 }
    }

    private func described(_ action: Action) -> (String, Target)? {
        switch action {
        case .kill(let target, _, _), .outOfMemory(let target, .now, _, _): ("kill", target)
        case .terminate(let target, _, _): ("stop", target)
        case .freeze(let target, _): ("freeze", target)
        case .deletePod(let target, _): ("delete", target)
        case .failover(let target, _): ("fail over to", target)
        default: nil
        }
    }

    /// Whether the target is one identifiable server. Commands are only suggested for such targets.
    private func isOneServer(_ target: Target) -> Bool {
        switch target {
        case .process, .pod: true
        // A pod on the host network shares its address with other pods, so the address does not identify it.
        case .masters(count: 1), .replicas(count: 1): !(pods?.usesHostNetwork ?? false)
        case .masters, .replicas, .shard, .replicasOf, .sameAs, .successorOf, .node, .workerOf, .all, .union: false
        }
    }

    private func isAnyOfItsRole(_ target: Target) -> Bool {
        switch target {
        case .masters, .replicas: true
        default: false
        }
    }

    private var pods: KubernetesDeployment? {
        if case .kubernetes(let pods) = model.deployment { pods } else { nil }
    }

    private func victim(_ target: Target) -> (any FaultVictim)? {
        guard let pods else { return server(target).map { ProcessVictim(address: $0.address, client: client) } }
        let port = servers.first?.address.port ?? model.conf.port
        switch target {
        case .pod(let name): return PodVictim(identity: .name(name), port: port, deployment: pods, cli: RedisCLI(model))
        case .process(let number):
            return PodVictim(
                identity: .name(pods.roster.name(of: number)), port: port, deployment: pods, cli: RedisCLI(model))
        default:
            return server(target).map {
                PodVictim(
                    identity: .address($0.address.ip), port: $0.address.port, deployment: pods, cli: RedisCLI(model))
            }
        }
    }

    /// The server that the target selects, or one that it may select.
    private func server(_ target: Target) -> ObservedServer? {
        let owners = masters.compactMap { name in servers.first { $0.id == name } }
        let others = servers.filter { !masters.contains($0.id) }
        switch target {
        case .masters: return owners.first
        case .replicas: return others.first
        case .process(let number):
            let all = owners + others
            return all.indices.contains(number) ? all[number] : nil
        default: return nil
        }
    }
}

extension KubernetesDeployment {
    fileprivate var usesHostNetwork: Bool { roster.sets.contains { $0.template.spec.hostNetwork } }
}

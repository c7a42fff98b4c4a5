import InputFields
import ModelSources
import Survival
import SystemModel

/// Scenarios for large clusters: losing a rack, half a zone or a zone, and a rolling restart of the servers.
extension BuiltInScenarios {
    static let topologyScenarioNames = ["lose-rack", "lose-half-zone", "lose-zone"]

    /// - Parameter layout: a description of the assumed layout, if the files give none.
    func topologyScenarios(taking layout: String? = nil) -> [ScenarioFile] {
        let assumption = layout.map { " Assumed: \($0)." } ?? ""
        let zones = names.domains("zone")
        let racks = names.domains("rack")
        var files: [ScenarioFile] = []
        if racks.count > 1 { files.append(loss("rack", of: racks, assumption)) }
        let large = zones.filter { $0.nodes.count > 1 }
        if zones.count > 1, !large.isEmpty { files.append(loss("zone", of: large, assumption, isHalf: true)) }
        if zones.count > 1 { files.append(loss("zone", of: zones, assumption)) }
        return files
    }

    private func loss(
        _ kind: String, of domains: [SystemNames.TopologyDomain], _ assumption: String, isHalf: Bool = false
    ) -> ScenarioFile {
        let what = isHalf ? "Half of a \(kind)" : "A \(kind)"
        let domain: SystemNames.TopologyDomain = riskiest(of: domains)
        let fault = Fault.loseDomain(FaultDomain(key: kind, name: domain.name, workers: domain.nodes))
        let description = isHalf ? "which one loses half of its machines" : "the \(kind)"
        let share = isHalf ? "share: 50%, " : ""
        return file(
            isHalf ? "lose-half-\(kind)" : "lose-\(kind)",
            "\(what) loses power. Which slots survive, and what comes back?\(assumption)",
            parameters: [
                "\(kind): {type: \(kind), default: \(Scalars.quoted(domain.name)), "
                    + "description: \(description)}",
                "for: {type: duration, default: forever, description: how long it is down}",
            ], steps: [fault.action.text("\(kind): $\(kind), \(share)for: $for")])
    }

    /// A zone or rack whose loss is fatal, if there is one; otherwise one that has servers.
    private func riskiest(of domains: [SystemNames.TopologyDomain]) -> SystemNames.TopologyDomain {
        guard case .kubernetes = model.deployment else { return domains[0] }
        let fatal = model.placedPods.flatMap { situation in
            domains.first { domain in
                let loss = situation.losing { pod in situation.workers[pod].map(domain.nodes.contains) ?? false }
                return !loss.recovers
            }
        }
        if let fatal { return fatal }
        guard let defaultWorker else { return domains[0] }
        return domains.first { $0.nodes.contains(defaultWorker) } ?? domains[0]
    }

    /// Restarts 5 % of the servers at a time, so that 1,000 servers take no longer than a few dozen.
    var restartOfServers: ScenarioFile {
        let count = max(1, model.shape.nodes / 20)
        var parameters = [
            "at-once: {type: count, default: \(count), description: 'how many at a time, never two of a shard'}",
            "restart: {type: duration, default: 3s, description: from a server's exit to its start}",
        ]
        var step = "atOnce: $at-once, restartAfter: $restart"
        // A handover needs replicas.
        if model.shape.isReplicated {
            parameters.append(
                "failover: {type: boolean, default: true, description: masters first hand over (CLUSTER FAILOVER)}")
            step += ", failover: $failover"
        }
        return file(
            "rolling-restart",
            "All servers are restarted in turn, replicas first. How long are slots without a master meanwhile?",
            parameters: parameters, steps: ["rollingRestart: {\(step)}"])
    }
}

package import SavedText
package import SystemModel

/// Scenarios can lose a rack or a zone even if the files give no layout: a default layout is then assumed.
extension LoadedModel {
    /// The model to use for a scenario. This is the model itself, unless the scenario loses a rack or a zone and all
    /// servers are on one host.
    package func withLayout(forScenario scenario: String?) -> LoadedModel {
        guard let spread, let scenario, needsLayout(scenario) else { return self }
        var loaded = self
        loaded.model = spread
        (loaded.model.workload, loaded.model.shardLoad) = (model.workload, model.shardLoad)
        (loaded.model.environment.process, loaded.model.environment.load) = (
            model.environment.process, model.environment.load
        )
        let layout = HostLayout.usual(model.shape)
        loaded.warnings.append(
            Diagnostic(
                at: location, "the files don't say where the servers run",
                "each is assumed to run on its own host, in \(layout.displayName)",
                instead: "write --set cluster.zones=\(layout.zones) "
                    + "--set cluster.racks-per-zone=\(layout.racksPerZone ?? 1), or the real numbers"))
        return loaded
    }

    /// The model against which a scenario is read.
    package func model(of file: ScenarioFile) -> SystemModel { file.usesDefaultLayout ? spread ?? model : model }

    /// Why a built-in scenario does not suit the cluster; nil for other names.
    package func unsuitableReason(_ name: String) -> Diagnostic? {
        if name == BuiltInScenarios.nameOfMassFailure {
            let isOfProcesses = if case .processes = model.deployment { true } else { false }
            return Diagnostic(
                at: location, "no scenario \"\(name)\"",
                "there is one master",
                instead: isOfProcesses
                    ? "add --set cluster.masters=\(BuiltInScenarios.minMastersForMassFailure), or run kill-master"
                    : "run kill-master")
        }
        if case .processes(let bare) = model.deployment, bare.hosts.count > 1,
            ["lose-worker", "cut-worker"].contains(name)
        {
            return Diagnostic(
                at: location, "no scenario \"\(name)\"",
                "without manifests, workers are called hosts",
                instead: "run \(name.replacing("worker", with: "host"))")
        }
        guard BuiltInScenarios.topologyScenarioNames.contains(name) else { return nil }
        let kinds = name == "lose-rack" ? "racks" : "zones"
        guard case .processes(let deployment) = model.deployment else {
            return Diagnostic(
                at: location, "no scenario \"\(name)\"",
                "the scheduler places the pods, and no label distinguishes the nodes' \(kinds)",
                instead: "label the Nodes in kubernetes/ with topology.kubernetes.io/\(kinds.dropLast())")
        }
        let why =
            switch deployment.domains.count(where: { $0.kind == kinds.dropLast() }) {
            case 0: "the files don't say in which \(kinds) the servers run"
            case 1: "there is only one, and it holds all servers"
            default: "each of the \(kinds) has one server"
            }
        return Diagnostic(
            at: location, "no scenario \"\(name)\"", why,
            instead: HostTopology.advice(String(kinds.dropLast())))
    }

    private func needsLayout(_ scenario: String) -> Bool {
        scenarioFiles.first { $0.name == scenario }?.usesDefaultLayout ?? false
    }

    /// Nil if the files give a layout, or there are too few servers to spread over racks.
    static func spread(_ model: SystemModel) -> SystemModel? {
        guard case .processes(let deployment) = model.deployment, deployment.hosts.count == 1,
            deployment.domains.isEmpty, model.shape.nodes >= HostLayout.minServers
        else { return nil }
        var (model, spread) = (model, HostLayout.usual(model.shape).deployment(model.shape, deployment.storage))
        (spread.names, spread.restartPolicy) = (deployment.names, deployment.restartPolicy)
        model.deployment = .processes(spread)
        return model
    }

    /// The scenarios that lose a rack or a zone of the default layout.
    static func defaultLayoutScenarios(_ spread: SystemModel?) -> [ScenarioFile] {
        guard let spread else { return [] }
        return BuiltInScenarios(spread).topologyScenarios(taking: HostLayout.usual(spread.shape).displayName).map {
            file in
            var file = file
            file.usesDefaultLayout = true
            return file
        }
    }
}

import SavedText
import Settings
import SystemModel

/// Scenarios can lose a rack or a zone even if the files give no layout: a default layout is then assumed.
extension LoadedModel {
    /// The same servers in the default layout, if the files put them all on one host.
    package var withDefaultLayout: LoadedModel {
        guard let spread else { return self }
        var loaded = self
        loaded.model = spread
        loaded.model.workload = model.workload
        loaded.model.shardLoads = model.shardLoads
        loaded.model.environment.process = model.environment.process
        loaded.model.environment.disturbances = model.environment.disturbances
        loaded.model.environment.load = model.environment.load
        let layout = HostLayout.usual(model.shape)
        loaded.warnings.append(
            Diagnostic(
                at: location, "the files don't say where the servers run",
                "each is assumed to run on its own host, in \(layout.displayName)",
                instead: "write --set cluster.zones=\(layout.zones) "
                    + "--set cluster.racks-per-zone=\(layout.racksPerZone ?? 1), or the real numbers"))
        return loaded
    }

    /// Nil if the files give a layout, or there are too few servers to spread over racks.
    static func spread(_ model: SystemModel) -> SystemModel? {
        guard case .processes(let deployment) = model.deployment, deployment.hosts.count == 1,
            deployment.domains.isEmpty, model.shape.nodes >= HostLayout.minServers
        else { return nil }
        var model = model
        var spread = HostLayout.usual(model.shape).deployment(model.shape, deployment.storage)
        spread.names = deployment.names
        spread.restartPolicy = deployment.restartPolicy
        model.deployment = .processes(spread)
        return model
    }
}

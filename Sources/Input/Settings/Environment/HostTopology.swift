package import InputFields
package import SavedText
package import SystemModel

/// The zones and racks of bare hosts.
package enum HostTopology {
    /// Advice on how to specify zones or racks, valid even for a cluster of three servers.
    package static func advice(_ kind: String) -> String {
        "add --set \(kind == "rack" ? "cluster.racks-per-zone=2" : "cluster.zones=3"), or add \(kind): to each host"
    }

    /// The fault domains from the hosts' `zone` and `rack` fields.
    package static func all(of hosts: [EnvironmentFile.Host], _ log: DiagnosticLog) -> [FaultDomain] {
        for host in hosts {
            guard let rack = host.rack, let other = hosts.first(where: { $0.rack == rack && $0.zone != host.zone })
            else { continue }
            log.error(
                at: host.location, "rack \(rack) in two zones", "host \(other.name) has it in another zone",
                instead: "give each rack a unique name")
            break
        }
        return domains("zone", hosts, \.zone) + domains("rack", hosts, \.rack)
    }

    private static func domains(
        _ kind: String, _ hosts: [EnvironmentFile.Host], _ name: KeyPath<EnvironmentFile.Host, String?>
    ) -> [FaultDomain] {
        Set(hosts.compactMap { $0[keyPath: name] }).sorted().map { domain in
            FaultDomain(key: kind, name: domain, workers: hosts.filter { $0[keyPath: name] == domain }.map(\.name))
        }
    }

    // MARK: Descriptions

    /// For example, "zones: 3 (a, b, c), with 333 or 334 servers each, 166 or 167 of them masters".
    package static func lines(of deployment: ProcessDeployment, _ shape: ClusterShape) -> [ModelStatement] {
        let hostOfServer = deployment.placement.map { deployment.hosts[$0] }
        return ["zone", "rack"].compactMap { kind in
            let domains = deployment.domains.filter { $0.kind == kind }
            guard !domains.isEmpty else { return nil }
            let servers = domains.map { domain in
                let names = Set(domain.workers)
                return hostOfServer.indices.filter { names.contains(hostOfServer[$0]) }
            }
            let masters = servers.map { $0.count { $0 < shape.masters } }
            return ModelStatement(
                "\(kind)s",
                "\(domains.count) (\(names(domains))), with \(range(servers.map(\.count))) servers each, "
                    + "\(range(masters)) of them masters")
        }
    }

    private static func names(_ domains: [FaultDomain]) -> String {
        domains.count <= 6
            ? domains.map(\.name).joined(separator: ", ") : "\(domains[0].name) to \(domains[domains.count - 1].name)"
    }

    private static func range(_ counts: [Int]) -> String {
        let least = counts.min() ?? 0
        let most = counts.max() ?? 0
        if least == most { return "\(least)" }
        return most == least + 1 ? "\(least) or \(most)" : "\(least) to \(most)"
    }
}

extension EnvironmentFile {
    /// Whether the cluster section gives a number of zones or racks.
    package var hasTopology: Bool { zones != nil || racksPerZone != nil }

    /// Nil, with an error logged, if the zones or racks contradict the other settings.
    package func layout(_ shape: ClusterShape, _ log: DiagnosticLog) -> HostLayout? {
        guard let count = racksPerZone ?? zones else { return nil }
        // --set overrides the file's hosts, but the file must not contradict itself.
        let isFromOption = zones?.isOption == true || racksPerZone?.isOption == true
        if let host = hosts.first, !isFromOption {
            log.error(
                at: count.location, "zones or racks together with a list of hosts",
                "each host names its own zone and rack",
                instead: "write zone: and rack: for host \(host.name) and the others, or delete the hosts")
            return nil
        }
        // If only racks are given, use the usual number of zones, provided there are enough servers.
        let usual = HostLayout.usual(shape).zones
        let fits = usual * (racksPerZone?.value ?? 1) <= shape.nodes
        let layout = HostLayout(zones: zones?.value ?? (fits ? usual : 1), racksPerZone: racksPerZone?.value)
        let domainCount = layout.zones * (layout.racksPerZone ?? 1)
        guard domainCount > shape.nodes else { return layout }
        let noun = racksPerZone == nil ? "zones" : "racks"
        log.error(
            at: count.location, "\(domainCount) \(noun) for \(shape.nodes) servers", "some would be empty",
            instead: "write fewer zones or racks, or more masters: --set cluster.masters=\(domainCount)")
        return nil
    }
}

extension EnvironmentFile.Count {
    /// Whether the value comes from `--set` rather than from the file.
    var isOption: Bool { if case .option = location { true } else { false } }
}

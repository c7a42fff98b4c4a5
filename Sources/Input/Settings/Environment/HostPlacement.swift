import InputFields
package import SavedText
package import SystemModel

/// Assigns each bare process to a host.
package enum HostPlacement {
    /// The rule for clusters whose hosts don't list their servers. Masters are split into equal consecutive groups.
    /// Each replica goes on a different host than its master, and the replicas of one master are spread round-robin
    /// over the other hosts.
    package static func byRule(_ shape: ClusterShape, hosts: Int) -> [Int] {
        let mastersPerHost = (shape.masters + hosts - 1) / hosts
        return (0..<shape.nodes).map { process in
            guard let master = shape.master(of: process) else { return process / mastersPerHost }
            if hosts == 1 { return 0 }
            let indexInShard = (process - shape.masters) / shape.masters
            return (master / mastersPerHost + 1 + indexInShard % (hosts - 1)) % hosts
        }
    }

    /// The placement from the hosts' lists; nil, with an error logged, if they don't name each server exactly once.
    package static func listed(_ hosts: [EnvironmentFile.Host], _ shape: ClusterShape, _ log: DiagnosticLog) -> [Int]? {
        var placement = [Int?](repeating: nil, count: shape.nodes)
        for (index, host) in hosts.enumerated() {
            for process in host.processes ?? [] {
                guard process < shape.nodes else {
                    log.error(
                        at: host.location, "process \(process) on host \(host.name)",
                        "\(shape.displayName) are processes 0 to "
                            + "\(shape.nodes - 1)",
                        instead: "list only these, or change the cluster section")
                    return nil
                }
                guard placement[process] == nil else {
                    log.error(
                        at: host.location, "process \(process) on host \(host.name)", "it is already on another host",
                        instead: "list every process once")
                    return nil
                }
                placement[process] = index
            }
        }
        guard let missing = placement.firstIndex(of: nil) else { return placement.compactMap { $0 } }
        log.error(
            at: hosts.first?.location ?? .option(""), "process \(missing) is on no host",
            "the hosts' lists must cover all \(shape.nodes) processes",
            instead: "add it to a host's processes, or omit all lists to spread the processes automatically")
        return nil
    }
}

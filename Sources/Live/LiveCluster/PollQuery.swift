import RESP

/// The repeated commands, which are encoded only once.
enum PollQuery {
    case nodes, clusterInfo, info, role, shutdown

    var command: RESPCommand {
        switch self {
        case .nodes: PollQuery.nodesCommand
        case .clusterInfo: PollQuery.clusterInfoCommand
        case .info: PollQuery.infoCommand
        case .role: PollQuery.roleCommand
        case .shutdown: PollQuery.shutdownCommand
        }
    }

    private static let nodesCommand = RESPCommand("CLUSTER", "NODES")
    private static let clusterInfoCommand = RESPCommand("CLUSTER", "INFO")
    private static let infoCommand = RESPCommand("INFO")
    private static let roleCommand = RESPCommand("ROLE")
    private static let shutdownCommand = RESPCommand("INFO", "server")
    static let allDirectives = RESPCommand(["CONFIG", "GET"] + StatusFields.directives)
    static let singleDirectives = StatusFields.directives.map { RESPCommand("CONFIG", "GET", $0) }
}

import SystemModel

extension Action {
    /// Whether the action itself has victims, the servers to which the stages refer.
    var hitsServers: Bool {
        switch kind {
        case .serverFault, .machineFault: true
        case .storageFault: targets != [.all]
        case .networkFault, .order, .maintenance, .preparation, .creation: false
        }
    }

    /// An explanation of the stages if the fault hits no server.
    var meaningOfStages: String {
        switch kind {
        case .creation:
            "No server fails here. The stages say when the new cluster is ok, and when its replicas are in sync."
        case .maintenance, .preparation:
            "Each \(isOfBareServers ? "server" : "pod") is restarted in turn. The stages are those of the "
                + "first master that reaches them; cluster_state:ok, in sync and the last suspicion are "
                + "those of the last one."
        case .order:
            isFailover
                ? "No server fails here: the replica asks for votes because it was told to, and the old "
                    + "master follows it."
                : "No server fails here: they carry out the command, and a replica with a new master is in sync last."
        case .storageFault:
            "The fault hits all servers. Any that are marked as failed are counted above, as healthy ones."
        case .serverFault, .machineFault, .networkFault:
            "No server is hit: all of them run, and whoever is suspected or declared failed was only out of reach. The "
                + "stages are the first of any node's."
        }
    }

    private var isOfBareServers: Bool { if case .restartServers = self { true } else { false } }
    private var isFailover: Bool { if case .failover = self { true } else { false } }
}

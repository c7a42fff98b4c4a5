/// Why a server refuses an operator's command (clusterCommand), with its error reply.
package enum CommandRefusal: Int64, Sendable, CaseIterable {
    case unknownNode = 1, ownReplica, replicaOfReplica, notEmpty, ownForgetting, forgottenMaster, keys, slotsOfReplica
    case slotsForReplica

    package var text: String {
        switch self {
        case .unknownNode: "Unknown node"
        case .ownReplica: "Can't replicate myself"
        case .replicaOfReplica: "I can only replicate a master, not a replica."
        case .notEmpty: "To set a master the node must be empty and without assigned slots."
        case .ownForgetting: "I tried hard but I can't forget myself..."
        case .forgottenMaster: "Can't forget my master!"
        case .keys: "CLUSTER RESET can't be called with master nodes containing keys"
        case .slotsOfReplica: "Please use SETSLOT only with masters."
        case .slotsForReplica: "Target node is not a master"
        }
    }
}

extension ClusterNode {
    func refuse(_ refusal: CommandRefusal, about subject: NodeID = noNode, _ effects: inout Effects) {
        effects.append(.observed(Observation(.commandRefused, subject, value: refusal.rawValue)))
    }
}

import LiveCluster
import RESP
import RedisClient
import RedisCluster
import RedisText
import SystemModel

/// The client libraries of each server, from CLIENT LIST. The rest of the reply is discarded at once.
struct ClientLists: Sendable {
    /// It lacks the servers that refuse the command or don't answer.
    private(set) var byServer: [NodeName: ConnectedClients] = [:]

    /// Each query has a connection of its own, so that its failure affects no other result.
    static func read(_ members: [ClusterContact.Member], _ options: ConnectionOptions) async -> ClientLists {
        var lists = ClientLists()
        for member in members {
            guard let connection = try? await RedisConnection.connect(to: member.address, options: options) else {
                continue
            }
            if let reply = try? await connection.send(["CLIENT", "LIST"]) {
                lists.byServer[member.id] = ConnectedClients(clientList: reply.text ?? "")
            }
            await connection.close()
        }
        return lists
    }
}

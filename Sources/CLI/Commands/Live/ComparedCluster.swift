import LiveCluster
import RESP
import Recording
import RedisClient
import RedisCluster
import Wording

/// The live cluster of `compare`, and the way to its servers.
struct ComparedCluster: Sendable {
    /// Its name in messages.
    let name: String
    let seeds: [ServerAddress]
    let connection: ConnectionOptions
    /// Nil if the servers are reached at their own addresses.
    let forwarded: ForwardedCluster?

    private static let advice: String =
        "if the servers are pods, run kubectl rehearse compare -n NAMESPACE, which needs only the API server"

    init(at address: ServerAddress, _ connection: ConnectionOptions) {
        name = address.description
        seeds = [address]
        self.connection = connection
        forwarded = nil
    }

    init(_ forwarded: ForwardedCluster) {
        name = "Kubernetes"
        seeds = forwarded.seeds
        connection = forwarded.connection
        self.forwarded = forwarded
    }

    /// Polls until every server that is not marked as FAIL has answered. Throws within ten seconds if one does not,
    /// because its downtime could not be measured.
    func firstReplies() throws -> Recording {
        let advice: [String] = forwarded == nil ? [Self.advice] : []
        let entries: [Recording.Entry]
        do {
            entries = try AsynchronousWork.runUnlessInterrupted {
                let inbox = EntryInbox()
                let recorder = try await LiveRecorder.start(
                    seeds: seeds, connection: connection,
                    observer: LiveObserver(entries: inbox.add, problem: { Console.error($0) }))
                let entries = await inbox.takeFirstReplies()
                try await recorder.stop()
                return entries
            }
        } catch LiveClusterError.noAnswer(let reasons) {
            throw LiveClusterError.noAnswer(reasons + advice)
        }
        let silent: Int = EntryInbox.silentServers(in: entries).count
        guard silent == 0 else {
            let problem = "\(name): can't reach \(silent) of the cluster's servers, so a fault can't be measured"
            throw LiveClusterError.noAnswer([problem] + advice)
        }
        return Recording(header: Recording.Header(startedAt: 0, interval: 0), entries: entries)
    }

    /// The servers whose process ID is 1, which shows that they run in containers.
    func serversInContainers(among replies: Recording) throws -> Set<NodeName> {
        try AsynchronousWork.runUnlessInterrupted {
            var found: Set<NodeName> = []
            for case .server(let server) in replies.entries {
                let address = ServerAddress(
                    host: server.address.ip, port: server.address.port, announcedName: server.address.hostname)
                guard let link = try? await RedisConnection.connect(to: address, options: connection) else { continue }
                let info: String = (try? await link.send(["INFO", "server"]))?.text ?? ""
                if InfoReply(info)["process_id"] == "1" { found.insert(server.id) }
                await link.close()
            }
            return found
        }
    }
}

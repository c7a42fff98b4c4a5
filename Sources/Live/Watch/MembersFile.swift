import FoundationEssentials
import OperatingSystem
import RedisClient
import RedisCluster
import Synchronization

/// The file `members` lists the cluster's nodes, so that a restarted recorder finds it if the seeds are dead.
final class MembersFile: Sendable {
    private let path: String
    /// The first line. A file that was written for other seeds may describe another cluster, and is ignored.
    private let heading: String
    private let log: WatchLog
    private let known: Mutex<[NodeName: ServerAddress]>

    init(folder: String, seeds: [ServerAddress], log: WatchLog) {
        path = folder + "/members"
        heading = "# The cluster of " + Set(seeds.map(\.description)).sorted().joined(separator: " ")
        self.log = log
        let lines = ((try? String(contentsOfFile: path, encoding: .utf8)) ?? "").split(separator: "\n")
        var members: [NodeName: ServerAddress] = [:]
        if lines.first == heading[...] {
            for words in lines.dropFirst().map({ $0.split(separator: " ").map(String.init) }) where words.count == 2 {
                if let id = NodeName(words[0]) { members[id] = ServerAddress(words[1]) }
            }
        }
        known = Mutex(members)
    }

    var members: [NodeName: ServerAddress] { known.withLock { $0 } }

    /// Writes the file if the members have changed. An empty list is ignored. Failed nodes are left out, because
    /// their addresses must not get the password.
    func save(_ lines: [ClusterView.Node]) {
        var members: [NodeName: ServerAddress] = [:]
        for line in lines where !line.address.ip.isEmpty && line.address.port > 0 && !line.flags.has(.fail) {
            members[line.id] = ServerAddress(host: line.address.ip, port: line.address.port)
        }
        guard !members.isEmpty, members != self.members else { return }
        known.withLock { $0 = members }
        let rows = members.sorted { $0.key < $1.key }.map { "\($0.key.text) \($0.value)\n" }
        do {
            try Data((heading + "\n" + rows.joined()).utf8).write(to: URL(filePath: path), options: .atomic)
        } catch {
            log.say(.warn, "the server list can't be saved", ("file", path), ("reason", error.systemMessage))
        }
    }
}

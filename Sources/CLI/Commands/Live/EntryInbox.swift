import Recording
import RedisCluster
import Synchronization

/// A queue of entries from the recorder's thread.
final class EntryInbox: Sendable {
    private let state = Mutex((entries: [Recording.Entry](), isClosed: false))

    /// The longest wait for servers that don't answer.
    private static let patience: Duration = .seconds(3)

    func add(_ new: [Recording.Entry]) { state.withLock { $0.entries += new } }

    func take() -> [Recording.Entry] {
        state.withLock { state in
            defer { state.entries = [] }
            return state.entries
        }
    }

    /// Takes entries until every server that is not marked as FAIL has answered.
    func takeFirstReplies() async -> [Recording.Entry] {
        var entries: [Recording.Entry] = []
        let deadline = ContinuousClock.now + Self.patience
        while entries.isEmpty || !Self.silentServers(in: entries).isEmpty, ContinuousClock.now < deadline,
            !Interruption.isRequested
        {
            try? await Task.sleep(for: .milliseconds(50))
            entries += take()
        }
        return entries
    }

    /// The servers that have not answered, although they have an address and are not marked as FAIL.
    static func silentServers(in entries: [Recording.Entry]) -> Set<NodeName> {
        var listed = Set<NodeName>()
        var answered = Set<NodeName>()
        for case .view(let seen) in entries {
            listed.formUnion(seen.view.nodes.filter { !$0.flags.has([.fail, .handshake, .noAddress]) }.map(\.id))
        }
        for case .server(let server) in entries { answered.insert(server.id) }
        return listed.subtracting(answered)
    }

    /// Marks the end of the recording.
    func close() { state.withLock { $0.isClosed = true } }

    var isClosed: Bool { state.withLock { $0.isClosed } }
}

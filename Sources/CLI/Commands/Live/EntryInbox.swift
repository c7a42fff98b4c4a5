import Recording
import RedisCluster
import Synchronization

/// A queue of entries from the recorder's thread.
final class EntryInbox: Sendable {
    private let state = Mutex((entries: [Recording.Entry](), isClosed: false))

    /// The longest wait for servers that don't answer.
    private static let patience: Duration = .seconds(2)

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
        while !Self.hasAllServers(entries), ContinuousClock.now < deadline, !Interruption.isRequested {
            try? await Task.sleep(for: .milliseconds(50))
            entries += take()
        }
        return entries
    }

    private static func hasAllServers(_ entries: [Recording.Entry]) -> Bool {
        var listed = Set<NodeName>()
        var answered = Set<NodeName>()
        for case .view(let seen) in entries {
            listed.formUnion(seen.view.nodes.filter { !$0.flags.has(.fail) }.map(\.id))
        }
        for case .server(let server) in entries { answered.insert(server.id) }
        return !listed.isEmpty && listed.isSubset(of: answered)
    }

    /// Marks the end of the recording.
    func close() { state.withLock { $0.isClosed = true } }

    var isClosed: Bool { state.withLock { $0.isClosed } }
}

import RedisClient

/// A proxy between an application and a cluster's servers that records the outcome of each request.
///
/// Each server has a matching tap address of the same length. Server addresses in replies (CLUSTER SLOTS and similar
/// commands, MOVED) are replaced by these, so that the application comes back to the tap. Everything else passes
/// unchanged. Traffic between servers bypasses the tap.
package final class RequestTap: Sendable {
    private let queue = EventQueue()
    private let core: Bound<Core>

    /// - Parameter prefix: the address prefix of the servers, and the tap's replacement for it.
    package init(
        port: Int, prefix: (server: String, tap: String), _ keys: CommandKeys, _ ledger: RequestLedger
    ) {
        precondition(prefix.server.utf8.count == prefix.tap.utf8.count, "swapped names must have the same length")
        LocalAddress.allowManySockets()
        let names = ReplyScanner.Names(old: Array(prefix.server.utf8), new: Array(prefix.tap.utf8))
        core = Bound(Core(queue, port: port, prefix, names, keys, ledger), to: queue)
    }

    /// The tap address for a server address.
    package static func standIn(for server: String, _ prefix: (server: String, tap: String)) -> String {
        server.hasPrefix(prefix.server) ? prefix.tap + server.dropFirst(prefix.server.count) : server
    }

    /// Accepts connections on behalf of a server, as soon as that server listens.
    package func startProxy(for server: String) async throws {
        let core = core
        try await queue.run { core.value.startProxy(for: server) }
    }

    /// Records the time of the fault.
    package func markFault(at time: UInt64) async throws {
        let core = core
        try await queue.run { core.value.ledger.markFault(at: time) }
    }

    package var ledger: RequestLedger {
        get async throws {
            let core = core
            return try await queue.run { core.value.ledger }
        }
    }

    /// Closes all connections. The ledger no longer changes afterwards.
    package func close() async {
        let core = core
        try? await queue.run { core.value.close() }
    }
}

/// The tap's listeners, connections and ledger. Use only on its queue.
private final class Core {
    var ledger: RequestLedger
    private let queue: EventQueue
    private let port: Int
    private let prefix: (server: String, tap: String)
    private let names: ReplyScanner.Names
    private let keys: CommandKeys
    /// By the server's address.
    private var listeners: [String: TapListener] = [:]
    /// By serial number.
    private var connections: [Int: TapConnection] = [:]
    private var lastConnectionNumber = 0
    private var isClosed = false

    init(
        _ queue: EventQueue, port: Int, _ prefix: (server: String, tap: String), _ names: ReplyScanner.Names,
        _ keys: CommandKeys, _ ledger: RequestLedger
    ) {
        self.queue = queue
        self.port = port
        self.prefix = prefix
        self.names = names
        self.keys = keys
        self.ledger = ledger
    }

    func startProxy(for server: String) {
        guard listeners[server] == nil, server.hasPrefix(prefix.server), !isClosed else { return }
        let tap = RequestTap.standIn(for: server, prefix)
        let listener = TapListener(
            queue, tap: LocalAddress(host: tap, port: port), server: LocalAddress(host: server, port: port)
        ) { [unowned self] client, server in connect(client, server) }
        listeners[server] = listener
        listener.watch()
    }

    /// Starts relaying between the socket of a client and the socket to its server.
    private func connect(_ client: CInt, _ server: CInt) {
        lastConnectionNumber += 1
        let number = lastConnectionNumber
        connections[number] = TapConnection(client: client, server: server, queue, keys, names) {
            [unowned self] event in
            handle(event, from: number)
        }
    }

    private func handle(_ event: TapConnection.Event, from connection: Int) {
        guard !isClosed else { return }
        let time = UInt64(Instant.now.nanoseconds)
        switch event {
        case .answered(let request, let code): ledger.answer(request.slot, code, at: time)
        case .failed(let request, let reason): ledger.fail(request.slot, reason)
        case .over: connections[connection] = nil
        }
    }

    func close() {
        isClosed = true
        for listener in listeners.values { listener.close() }
        // No reason is needed, because `handle` ignores all events by now.
        for connection in connections.values { connection.end("") }
        connections = [:]
        listeners = [:]
    }
}

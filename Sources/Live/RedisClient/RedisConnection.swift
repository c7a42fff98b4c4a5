import Glibc
package import RESP

/// One connection to one server. Requests are answered in order, and any task may send at any time.
///
/// Every request ends with its reply, with `.timeout`, or when the connection closes. After any error except `.server`
/// and `.auth` the connection stays closed, and the caller must connect again.
package final class RedisConnection: Sendable {
    package let address: ServerAddress
    /// The server's reply to HELLO.
    package let greeting: Greeting
    /// The round trip of the first packet in ns, as the system measured it, excluding the server's own work. Nil if the
    /// system does not report it.
    package let roundTrip: Double?
    private let transport: Transport

    /// An open socket with its request queue. It exists before the login, and thus before the `RedisConnection`.
    private struct Transport: Sendable {
        var requests: Bound<RequestQueue>
        var closed: Promise
        var roundTrip: Double?
    }

    private init(address: ServerAddress, greeting: Greeting, transport: Transport) {
        self.address = address
        self.greeting = greeting
        roundTrip = transport.roundTrip
        self.transport = transport
    }

    deinit { RedisConnection.close(transport.requests) }

    /// Connects, encrypts, authenticates and negotiates a protocol.
    ///
    /// - Parameters:
    ///   - queue: the queue on which replies arrive; by default the connection has its own.
    ///   - onPush: called on the queue with the server's push messages (RESP3 only).
    package static func connect(
        to address: ServerAddress, options: ConnectionOptions = ConnectionOptions(), on queue: EventQueue? = nil,
        onPush: @escaping @Sendable (RESPValue) -> Void = { _ in }
    ) async throws(RedisError) -> RedisConnection {
        let transport = try await open(address, options, queue ?? EventQueue(), onPush)
        let handshake = Handshake(credentials: options.credentials) { command in
            await RedisConnection.send([command], through: transport.requests)[0]
        }
        // A server with TLS resets the probe's connection, which would end a port forward.
        let probedTLS: TLS? = options.tunnel == nil ? options.tls : nil
        let plainTextProbe = probedTLS.map { probePlainText($0, of: transport.requests, address) }
        defer { plainTextProbe?.cancel() }
        do throws(RedisError) {
            return RedisConnection(address: address, greeting: try await handshake.greet(), transport: transport)
        } catch {
            close(transport.requests)
            throw error
        }
    }

    private static func open(
        _ address: ServerAddress, _ options: ConnectionOptions, _ queue: EventQueue,
        _ onPush: @escaping @Sendable (RESPValue) -> Void
    ) async throws(RedisError) -> Transport {
        var entrance: ServerAddress = address
        if let tunnel = options.tunnel { entrance = try await tunnel.entrance(to: address) }
        let socket = try await Dialer.connect(to: entrance, within: options.connectTimeout, on: queue)
        let roundTrip = handshakeRoundTrip(of: socket)
        let closed = Promise()
        let result = await withCheckedContinuation { continuation in
            queue.execute {
                let requests = Result { () throws(RedisError) in
                    Bound(
                        RequestQueue(
                            socket: socket, queue: queue, session: try session(options.tls, address), options: options,
                            closed: closed, onPush: onPush), to: queue)
                }
                continuation.resume(returning: requests)
            }
        }
        do throws(RedisError) {
            return Transport(requests: try result.get(), closed: closed, roundTrip: roundTrip)
        } catch {
            Glibc.close(socket)
            throw error
        }
    }

    /// If the handshake takes longer than this, check whether the server uses TLS at all.
    private static let tlsProbeDelay = Duration.milliseconds(500)

    /// Starts a task that closes a stalled TLS connection with a helpful error if the server does not use TLS. Such a
    /// server treats the handshake as the start of a long line and waits for its end, but it answers a plain-text PING
    /// on a second connection.
    private static func probePlainText(_ tls: TLS, of tlsRequests: Bound<RequestQueue>, _ address: ServerAddress)
        -> Task<Void, Never>
    {
        Task {
            let wasCancelled = (try? await Task.sleep(for: tlsProbeDelay)) == nil
            guard !wasCancelled, !tls.context.hasWorked else { return }
            let options = ConnectionOptions(connectTimeout: .seconds(1), replyTimeout: .seconds(1))
            guard let plainTransport = try? await open(address, options, EventQueue(), { _ in }) else { return }
            let answer = await send([RESPCommand("PING")], through: plainTransport.requests)[0]
            close(plainTransport.requests)
            guard !Task.isCancelled else { return }
            switch answer {
            case .success: close(tlsRequests, .unexpectedPeer(UnexpectedPeer.withoutTLS))
            case .failure(.unexpectedPeer(let message)): close(tlsRequests, .unexpectedPeer(message))
            case .failure: break
            }
        }
    }

    private static func session(_ tls: TLS?, _ address: ServerAddress) throws(RedisError) -> TLSSession? {
        guard let tls else { return nil }
        return try TLSSession(tls, to: address)
    }

    /// The kernel's round-trip estimate, converted from µs to ns. Before any data is sent, it reflects only the TCP
    /// handshake.
    private static func handshakeRoundTrip(of socket: CInt) -> Double? {
        var info = tcp_info()
        var length = socklen_t(MemoryLayout<tcp_info>.size)
        guard getsockopt(socket, CInt(IPPROTO_TCP), TCP_INFO, &info, &length) == 0, info.tcpi_rtt > 0 else {
            return nil
        }
        return Double(info.tcpi_rtt) * 1000
    }

    // MARK: Requests

    /// Sends one request.
    ///
    /// - Throws: `.server` and `.auth` for an error reply.
    package func send(_ command: [String]) async throws(RedisError) -> RESPValue {
        let value = try await send(RESPCommand(command)).value
        if let error = RedisError(value) { throw error }
        return value
    }

    /// Sends one request, and returns the reply with its times. An error reply is returned as a value.
    package func send(_ command: RESPCommand) async throws(RedisError) -> TimedReply {
        try await RedisConnection.send([command], through: transport.requests)[0].get()
    }

    /// Sends requests in one write, and returns their replies in order. Error replies are returned as values, because
    /// the other requests were still executed.
    package func pipeline(_ commands: [[String]]) async throws(RedisError) -> [RESPValue] {
        try await pipeline(encoded: commands.map { RESPCommand($0) })
    }

    package func pipeline(encoded commands: [RESPCommand]) async throws(RedisError) -> [RESPValue] {
        guard !commands.isEmpty else { return [] }
        var values: [RESPValue] = []
        values.reserveCapacity(commands.count)
        for reply in await RedisConnection.send(commands, through: transport.requests) {
            values.append(try reply.get().value)
        }
        return values
    }

    /// Sends one request without the overhead of a task, for frequent callers. `completion` is called once, on the
    /// queue, and must not block it. An error reply is a value.
    package func request(
        _ command: RESPCommand, _ completion: @escaping @Sendable (Result<TimedReply, RedisError>) -> Void
    ) {
        request([(command, completion)])
    }

    /// Sends several such requests in one write, so that the server reads and answers them together.
    package func request(
        _ requests: [(command: RESPCommand, completion: @Sendable (Result<TimedReply, RedisError>) -> Void)]
    ) {
        let requestQueue = transport.requests
        // Convert the pairs one by one, because the array does not convert as a whole.
        let send: @Sendable () -> Void = { requestQueue.value.send(requests.map { ($0.command, $0.completion) }) }
        if requestQueue.queue.isCurrent { send() } else { requestQueue.queue.execute(send) }
    }

    /// Returns all replies once the last has arrived.
    private static func send(
        _ commands: [RESPCommand], through requests: Bound<RequestQueue>
    ) async -> [Result<TimedReply, RedisError>] {
        await withCheckedContinuation { continuation in
            requests.queue.execute {
                var replies: [Result<TimedReply, RedisError>] = []
                let collect: RequestQueue.Completion = { reply in
                    replies.append(reply)
                    if replies.count == commands.count { continuation.resume(returning: replies) }
                }
                requests.value.send(commands.map { (command: $0, completion: collect) })
            }
        }
    }

    // MARK: Closing

    /// Closes the connection at once; pending requests get `.closed`. Returns when the socket is closed. May be called
    /// again.
    package func close() async {
        RedisConnection.close(transport.requests)
        await waitUntilClosed()
    }

    /// Returns when the connection has ended, for whatever reason.
    package func waitUntilClosed() async { try? await transport.closed.get() }

    /// Calls `action` on the queue when the connection has ended, for whatever reason.
    package func onClose(_ action: @escaping @Sendable () -> Void) {
        let queue = transport.requests.queue
        transport.closed.whenComplete { _ in queue.execute(action) }
    }

    private static func close(_ requests: Bound<RequestQueue>, _ reason: RedisError = .closed) {
        requests.queue.execute { requests.value.close(reason) }
    }
}

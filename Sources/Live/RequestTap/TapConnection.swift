import RedisClient

/// One application connection, relayed to its intended server. Servers' addresses in the replies are replaced by the
/// proxy's. Use only on its queue.
final class TapConnection {
    private var client: RelayedSocket?
    private var server: RelayedSocket?
    private var requests: RequestScanner
    private var replies: ReplyScanner
    /// Recent requests, oldest first. Those from the index `answered` on still wait for their replies.
    private var sentRequests: [RequestScanner.Request] = []
    private var answered = 0
    /// Each request gets one reply. That ends with a command such as SUBSCRIBE, and so does the counting.
    private var isPaired = true
    private var isClosed = false
    private let report: (Event) -> Void

    enum Event {
        /// - Parameter code: the error code, if the reply is an error.
        case answered(RequestScanner.Request, code: String?)
        case failed(RequestScanner.Request, String)
        case over
    }

    /// Takes ownership of both sockets.
    init(
        client: CInt, server: CInt, _ queue: EventQueue, _ keys: CommandKeys, _ names: ReplyScanner.Names,
        _ report: @escaping (Event) -> Void
    ) {
        self.report = report
        requests = RequestScanner(keys)
        replies = ReplyScanner(names)
        self.client = RelayedSocket(
            client, on: queue, onBytes: { [unowned self] in send($0) }, onEnd: { [unowned self] in end("given up") })
        self.server = RelayedSocket(
            server, on: queue, onBytes: { [unowned self] in receive($0) },
            onEnd: { [unowned self] in end("lost with the connection") })
        self.client?.source = self.server
        self.server?.source = self.client
    }

    private func send(_ bytes: UnsafeRawBufferPointer) {
        if isPaired {
            requests.read(bytes) { request in
                if request.kind == .endsPairing { isPaired = false } else if isPaired { sentRequests.append(request) }
            }
        }
        server?.send(Array(bytes))
    }

    private func receive(_ bytes: UnsafeRawBufferPointer) {
        var out: [UInt8] = []
        out.reserveCapacity(bytes.count)
        replies.read(
            bytes, isAboutServers: { answered < sentRequests.count && sentRequests[answered].kind == .aboutServers },
            into: &out
        ) { answer in
            guard answer != .push, answered < sentRequests.count else { return }
            if case .error(let code) = answer {
                report(.answered(sentRequests[answered], code: code))
            } else {
                report(.answered(sentRequests[answered], code: nil))
            }
            answered += 1
        }
        // Drop the answered requests in batches, because each removal shifts the array.
        if answered > 64, answered * 2 > sentRequests.count {
            sentRequests.removeFirst(answered)
            answered = 0
        }
        client?.send(out)
    }

    /// Closes the other side after one side has closed. The client still gets what the server has sent.
    func end(_ reason: String) {
        guard !isClosed else { return }
        isClosed = true
        client?.finish()
        server?.close()
        for request in sentRequests[answered...] { report(.failed(request, reason)) }
        report(.over)
    }
}

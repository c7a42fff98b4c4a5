package import RESP

/// A reply, and the instants between which the server gave it.
package struct TimedReply: Sendable {
    /// The reply as the server sent it, which may be an error.
    package var value: RESPValue
    /// Just before the request was handed to the system, on the monotonic clock (CLOCK_MONOTONIC), in nanoseconds.
    package var sent: UInt64
    /// Just after the reply's last bytes were read, on the same clock, in nanoseconds.
    package var received: UInt64
}

/// Matches replies to requests, which are answered in order. Use only on its queue.
final class RequestQueue {
    typealias Completion = (Result<TimedReply, RedisError>) -> Void

    private struct PendingRequest {
        var name: String
        var sent: Instant
        var completion: Completion
    }

    private let queue: EventQueue
    private let options: ConnectionOptions
    private let onPush: @Sendable (RESPValue) -> Void
    private var decoder: RESPDecoder
    /// Oldest first. Those before `oldestPendingIndex` are answered, and are removed when no request is pending.
    private var sentRequests: [PendingRequest] = []
    private var oldestPendingIndex = 0
    private var stream: ByteStream?
    private var timer: QueueTimer?
    /// Why nothing can be sent any more.
    private var closeReason: RedisError?

    /// Owns the socket until `close`. `closed` is settled when the socket is closed.
    init(
        socket: CInt, queue: EventQueue, session: TLSSession?, options: ConnectionOptions, closed: Promise,
        onPush: @escaping @Sendable (RESPValue) -> Void
    ) {
        self.queue = queue
        self.options = options
        self.onPush = onPush
        decoder = RESPDecoder(limits: options.limits)
        // The callbacks keep this object alive until `close` releases the stream.
        stream = ByteStream(
            socket: socket, queue: queue, session: session, closed: closed,
            onBytes: { self.receive($0) }, onEnd: { self.close($0) })
        stream?.open()
    }

    // MARK: Requests

    /// Sends requests in one write. Each completion is called once, on the queue, in the order of the requests.
    func send(_ requests: [(command: RESPCommand, completion: Completion)]) {
        guard closeReason == nil, let stream else {
            for request in requests { request.completion(.failure(closeReason ?? .closed)) }
            return
        }
        var bytes: [UInt8] = []
        bytes.reserveCapacity(requests.reduce(0) { $0 + $1.command.bytes.count })
        let now = Instant.now
        for request in requests {
            bytes += request.command.bytes
            sentRequests.append(PendingRequest(name: request.command.name, sent: now, completion: request.completion))
        }
        startTimeoutTimer()
        stream.send(bytes)
    }

    /// Closes the connection. Pending requests fail with `reason`.
    func close(_ reason: RedisError) {
        guard closeReason == nil else { return }
        closeReason = reason
        timer?.cancel()
        timer = nil
        stream?.close()
        stream = nil
        while let request = popOldest() { request.completion(.failure(reason)) }
    }

    private var oldest: PendingRequest? {
        oldestPendingIndex < sentRequests.count ? sentRequests[oldestPendingIndex] : nil
    }

    private func popOldest() -> PendingRequest? {
        guard let oldest else { return nil }
        oldestPendingIndex += 1
        if oldestPendingIndex == sentRequests.count {
            sentRequests.removeAll(keepingCapacity: true)
            oldestPendingIndex = 0
        }
        return oldest
    }

    /// One timer watches the oldest request; it is reset only when it fires, not with each reply.
    private func startTimeoutTimer() {
        guard timer == nil, let oldest else { return }
        let bound = Bound(self, to: queue)
        timer = queue.execute(at: oldest.sent + options.replyTimeout) { bound.value.checkDeadline() }
    }

    private func checkDeadline() {
        timer = nil
        guard let oldest else { return }
        guard oldest.sent + options.replyTimeout <= .now else { return startTimeoutTimer() }
        close(.timeout(waitingFor: "reply to \(oldest.name)", after: options.replyTimeout))
    }

    // MARK: Replies

    private func receive(_ bytes: UnsafeRawBufferPointer) {
        guard closeReason == nil else { return }
        let received = Instant.now
        decoder.feed(bytes)
        do throws(RESPError) {
            while closeReason == nil {
                let start = decoder.offset
                guard let value = try decoder.next() else { return }
                receive(value, received: received, offset: start)
            }
        } catch {
            // If the very first byte is not RESP, the peer may speak another protocol that can be named in the error.
            if error.offset == 0, let message = UnexpectedPeer.phrase(for: bytes) {
                close(.unexpectedPeer(message))
            } else {
                close(.protocol(what: error.what, offset: error.offset))
            }
        }
    }

    private func receive(_ value: RESPValue, received: Instant, offset: Int) {
        if case .push = value.plain { return onPush(value) }
        guard let request = popOldest() else {
            // A server that rejects us sends an unsolicited error before it closes.
            close(RedisError(value) ?? .protocol(what: "a reply without a request", offset: offset))
            return
        }
        let reply = TimedReply(
            value: value, sent: UInt64(request.sent.nanoseconds), received: UInt64(received.nanoseconds))
        request.completion(.success(reply))
    }
}

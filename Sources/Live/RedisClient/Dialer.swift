import Dispatch
import Glibc

/// Connects to the first of a host's addresses that answers (RFC 8305). Use only on its queue.
///
/// Attempts overlap: `tryNext` starts one whenever the previous one fails or takes `attemptDelay`. A socket becomes
/// writable when its attempt ends. `finish` reports the first success and cancels the other attempts.
final class Dialer {
    /// After this time the next address is tried as well (RFC 8305, 5).
    private static let attemptDelay = Duration.milliseconds(250)

    private let queue: EventQueue
    private let timeout: Duration
    /// Nil once the result has been reported.
    private var completion: ((Result<CInt, RedisError>) -> Void)?
    private var untried: ArraySlice<SocketAddress> = []
    /// The attempts in progress, by socket.
    private var attempts: [CInt: any DispatchSourceWrite] = [:]
    /// The successful socket. It is handed over once its dispatch source is cancelled.
    private var connectedSocket: CInt?
    private var timers: [QueueTimer] = []
    /// The failure to report if all addresses fail.
    private var firstFailure: RedisError?

    private init(_ queue: EventQueue, _ timeout: Duration, _ completion: @escaping (Result<CInt, RedisError>) -> Void) {
        self.queue = queue
        self.timeout = timeout
        self.completion = completion
    }

    /// Returns a connected, non-blocking socket, which the caller must close.
    static func connect(
        to address: ServerAddress, within timeout: Duration, on queue: EventQueue
    ) async throws(RedisError) -> CInt {
        guard (1...65_535).contains(address.port) else { throw .unreachable("\(address.port) is not a valid port") }
        let result = await withCheckedContinuation { continuation in
            queue.execute { Dialer(queue, timeout) { continuation.resume(returning: $0) }.begin(address) }
        }
        return try result.get()
    }

    private func begin(_ address: ServerAddress) {
        let bound = Bound(self, to: queue)
        timers.append(
            queue.execute(at: .now + timeout) { [timeout] in
                bound.value.finish(.failure(.timeout(waitingFor: "connection", after: timeout)))
            })
        if let literal = try? SocketAddress.all(of: address, onlyLiteral: true) { return tryAll(literal) }
        // The system resolver blocks the calling thread.
        DispatchQueue(label: "rehearse.resolver").async { [queue] in
            let lookup = Result { () throws(RedisError) in try SocketAddress.all(of: address) }
            queue.execute { bound.value.resolved(lookup) }
        }
    }

    private func resolved(_ lookup: Result<[SocketAddress], RedisError>) {
        switch lookup {
        case .success(let addresses): tryAll(addresses)
        case .failure(let error): finish(.failure(error))
        }
    }

    private func tryAll(_ addresses: [SocketAddress]) {
        untried = addresses[...]
        tryNext()
    }

    private func tryNext() {
        guard completion != nil else { return }
        guard let address = untried.popFirst() else {
            if attempts.isEmpty { finish(.failure(firstFailure ?? .unreachable("the name has no address"))) }
            return
        }
        let options = CInt(SOCK_STREAM.rawValue | SOCK_NONBLOCK.rawValue | SOCK_CLOEXEC.rawValue)
        let socket = Glibc.socket(address.family, options, 0)
        guard socket >= 0 else { return failed(errno) }
        switch address.connect(socket) {
        case 0: finish(.success(socket))
        case EINPROGRESS: watch(socket)
        case let code:
            close(socket)
            failed(code)
        }
    }

    private func watch(_ socket: CInt) {
        let bound = Bound(self, to: queue)
        let source = queue.whenWritable(socket)
        source.setEventHandler { bound.value.attemptEnded(socket) }
        source.setCancelHandler { bound.value.released(socket) }
        attempts[socket] = source
        source.activate()
        if !untried.isEmpty {
            timers.append(queue.execute(at: .now + Dialer.attemptDelay) { bound.value.tryNext() })
        }
    }

    private func attemptEnded(_ socket: CInt) {
        guard let source = attempts.removeValue(forKey: socket) else { return }
        var code: CInt = 0
        var length = socklen_t(MemoryLayout<CInt>.size)
        getsockopt(socket, SOL_SOCKET, SO_ERROR, &code, &length)
        if code == 0 { connectedSocket = socket }
        source.cancel()
        if code != 0 { failed(code) }
    }

    /// Called when no source watches the socket any more, so that it can be closed or watched by another source.
    private func released(_ socket: CInt) {
        if socket == connectedSocket { finish(.success(socket)) } else { close(socket) }
    }

    private func failed(_ code: CInt) {
        firstFailure = firstFailure ?? RedisError(errno: code, connectTimeout: timeout)
        tryNext()
    }

    private func finish(_ result: Result<CInt, RedisError>) {
        guard let completion else {
            if case .success(let surplusSocket) = result { close(surplusSocket) }
            return
        }
        self.completion = nil
        for timer in timers { timer.cancel() }
        for source in attempts.values { source.cancel() }
        attempts = [:]
        completion(result)
    }
}

import Dispatch
import Glibc

/// The byte stream of one connection, in plain text or through TLS. Use only on its queue.
///
/// One dispatch source reads the non-blocking socket. A second one exists only while the kernel's send buffer is full.
/// The socket is closed after the cancel handlers of all sources have run.
final class ByteStream {
    private let socket: CInt
    private let queue: EventQueue
    private let session: TLSSession?
    /// Receives the server's bytes after decryption.
    private let onBytes: (UnsafeRawBufferPointer) -> Void
    /// Called if the connection fails or the peer closes it, but not after `close` or `finish`.
    private let onEnd: (RedisError) -> Void
    /// Settled when the socket is closed.
    private let closed: Promise
    private var reader: (any DispatchSourceRead)?
    private var writer: (any DispatchSourceWrite)?
    /// Sources that still watch the socket.
    private var activeSourceCount = 0
    /// The bytes that the kernel has not accepted yet, from `sentCount` on.
    private var outgoing: [UInt8] = []
    private var sentCount = 0
    private var isOpen = true
    private var isPaused = false
    /// `finish` was called, so the socket closes when everything has been sent.
    private var isEnding = false
    /// Called when everything has been sent.
    var onDrained: (() -> Void)?
    private var buffer = [UInt8](repeating: 0, count: 1 << 16)

    /// Takes ownership of the socket.
    init(
        socket: CInt, queue: EventQueue, session: TLSSession?, closed: Promise,
        onBytes: @escaping (UnsafeRawBufferPointer) -> Void, onEnd: @escaping (RedisError) -> Void
    ) {
        self.socket = socket
        self.queue = queue
        self.session = session
        self.closed = closed
        self.onBytes = onBytes
        self.onEnd = onEnd
        // Requests are small and must not be delayed.
        var yes: CInt = 1
        setsockopt(socket, CInt(IPPROTO_TCP), TCP_NODELAY, &yes, socklen_t(MemoryLayout<CInt>.size))
    }

    /// Starts receiving. Call it before `close`, which relies on the cancel handler of a source to close the socket.
    func open() {
        let source = queue.whenReadable(socket)
        reader = source
        watch(source) { $0.read() }
    }

    /// The socket stays open as long as a source watches it.
    private func watch(_ source: any DispatchSourceProtocol, _ action: @escaping @Sendable (ByteStream) -> Void) {
        let bound = Bound(self, to: queue)
        source.setEventHandler { action(bound.value) }
        source.setCancelHandler { bound.value.sourceWasCancelled() }
        activeSourceCount += 1
        source.activate()
    }

    /// Stops all callbacks. The socket is closed as soon as no source watches it.
    func close() {
        guard isOpen else { return }
        isOpen = false
        // A suspended source would never run its cancel handler.
        resume()
        reader?.cancel()
        writer?.cancel()
        reader = nil
        writer = nil
    }

    /// Stops reading, and closes the socket as soon as everything has been sent.
    func finish() {
        guard isOpen, !isEnding else { return }
        isEnding = true
        if unsent == 0 { return close() }
        resume()
        reader?.cancel()
        reader = nil
    }

    /// The number of bytes that the kernel has not accepted yet.
    var unsent: Int { outgoing.count - sentCount }

    /// Stops reading until `resume`, which applies backpressure to the server.
    func pause() {
        guard isOpen, !isPaused, let reader else { return }
        isPaused = true
        reader.suspend()
    }

    func resume() {
        guard isPaused, let reader else { return }
        isPaused = false
        reader.resume()
    }

    private func sourceWasCancelled() {
        activeSourceCount -= 1
        guard activeSourceCount == 0, !isOpen else { return }
        Glibc.close(socket)
        closed.settle()
    }

    private func end(_ reason: RedisError) {
        guard isOpen else { return }
        close()
        // The owner that called `finish` expects no callback, and may be gone.
        if !isEnding { onEnd(reason) }
    }

    // MARK: Sending

    func send(_ bytes: [UInt8]) {
        guard isOpen else { return }
        if let session {
            do throws(RedisError) { try session.send(bytes) } catch { return end(error) }
            outgoing += session.takeEncrypted()
        } else {
            outgoing += bytes
        }
        write()
    }

    private func write() {
        while isOpen, sentCount < outgoing.count {
            let count = outgoing.withUnsafeBytes {
                Glibc.send(socket, $0.baseAddress! + sentCount, $0.count - sentCount, CInt(MSG_NOSIGNAL))
            }
            if count >= 0 {
                sentCount += count
            } else if errno == EAGAIN {
                // Compact only once most of the buffer is sent, so that copying stays linear.
                if sentCount > outgoing.count / 2 {
                    outgoing.removeFirst(sentCount)
                    sentCount = 0
                }
                return awaitWritable()
            } else if errno != EINTR {
                return end(RedisError(errno: errno))
            }
        }
        outgoing.removeAll(keepingCapacity: outgoing.count < 1 << 16)
        sentCount = 0
        writer?.cancel()
        writer = nil
        if isEnding { close() } else { onDrained?() }
    }

    private func awaitWritable() {
        guard writer == nil else { return }
        let source = queue.whenWritable(socket)
        writer = source
        watch(source) { $0.write() }
    }

    // MARK: Receiving

    /// Limits reads per event so that other sockets get a turn. Remaining data triggers another event.
    private static let maxReads = 16

    private func read() {
        for _ in 0..<ByteStream.maxReads where isOpen && !isEnding {
            let count = buffer.withUnsafeMutableBytes { recv(socket, $0.baseAddress, $0.count, 0) }
            if count > 0 {
                deliver(count)
            } else if count == 0 {
                return end(.reset)
            } else if errno == EAGAIN {
                return
            } else if errno != EINTR {
                return end(RedisError(errno: errno))
            }
        }
    }

    /// Passes the first `count` bytes of `buffer` to `onBytes`, decrypting them if needed.
    private func deliver(_ count: Int) {
        guard let session else {
            return buffer.withUnsafeBytes { onBytes(UnsafeRawBufferPointer(rebasing: $0[..<count])) }
        }
        do throws(RedisError) {
            try session.receive(buffer[..<count], onBytes)
        } catch {
            return end(error)
        }
        // Continue the handshake, and send the data that was waiting for it.
        outgoing += session.takeEncrypted()
        write()
    }
}

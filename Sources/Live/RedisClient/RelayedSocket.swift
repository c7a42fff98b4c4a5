/// One side of a plain-text connection that is relayed unchanged. Use only on its queue.
package final class RelayedSocket {
    private let stream: ByteStream
    /// The other side, which is not read while this one has too much to send.
    package weak var source: RelayedSocket?

    /// The backlog at which the source is paused; about the size of kernel socket buffers.
    private static let maxUnsent = 1 << 20

    /// Takes ownership of a non-blocking socket.
    package init(
        _ socket: CInt, on queue: EventQueue, onBytes: @escaping (UnsafeRawBufferPointer) -> Void,
        onEnd: @escaping () -> Void
    ) {
        stream = ByteStream(
            socket: socket, queue: queue, session: nil, closed: Promise(), onBytes: onBytes, onEnd: { _ in onEnd() })
        stream.onDrained = { [unowned self] in source?.stream.resume() }
        stream.open()
    }

    package func send(_ bytes: [UInt8]) {
        stream.send(bytes)
        if stream.unsent > RelayedSocket.maxUnsent { source?.stream.pause() }
    }

    package func close() { stream.close() }

    /// Closes the socket once everything has been sent.
    package func finish() { stream.finish() }
}

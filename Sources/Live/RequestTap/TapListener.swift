import Dispatch
import Glibc
import RedisClient

/// The tap's listener for one server. It accepts connections while the server does, and refuses them while the server's
/// port is closed. Use only on its queue.
///
/// It keeps its own connection to detect the server's exit, and then retries until the port is open again.
final class TapListener {
    private let queue: EventQueue
    private let tap: LocalAddress
    private let server: LocalAddress
    private let onConnection: (_ client: CInt, _ server: CInt) -> Void
    private var listener: (any DispatchSourceRead)?
    private var serverConnection: RelayedSocket?
    private var timer: QueueTimer?
    private var isClosed = false

    /// The retry interval while the server is down.
    private static let interval = Duration.milliseconds(5)

    init(
        _ queue: EventQueue, tap: LocalAddress, server: LocalAddress,
        _ onConnection: @escaping (_ client: CInt, _ server: CInt) -> Void
    ) {
        self.queue = queue
        self.tap = tap
        self.server = server
        self.onConnection = onConnection
    }

    /// Tries to connect to the server until it is up.
    func watch() {
        guard !isClosed else { return }
        if let socket = server.connect(), LocalAddress.isConnected(socket) {
            serverConnection = RelayedSocket(
                socket, on: queue, onBytes: { _ in }, onEnd: { [unowned self] in serverDidExit() })
            return startListening()
        }
        let bound = Bound(self, to: queue)
        timer = queue.execute(at: .now + TapListener.interval) { bound.value.watch() }
    }

    private func startListening() {
        guard listener == nil, serverConnection != nil, !isClosed else { return }
        guard let socket = tap.listen() else {
            // The previous socket has not been closed yet.
            let bound = Bound(self, to: queue)
            timer = queue.execute(at: .now + TapListener.interval) { bound.value.startListening() }
            return
        }
        let source = queue.whenReadable(socket)
        let bound = Bound(self, to: queue)
        source.setEventHandler { bound.value.accept(socket) }
        source.setCancelHandler { Glibc.close(socket) }
        listener = source
        source.activate()
    }

    private func accept(_ listener: CInt) {
        while true {
            let client = Glibc.accept(listener, nil, nil)
            guard client >= 0 else { return }
            LocalAddress.setUp(client)
            guard let server = server.connect() else {
                Glibc.close(client)
                continue
            }
            onConnection(client, server)
        }
    }

    private func serverDidExit() {
        serverConnection = nil
        listener?.cancel()
        listener = nil
        watch()
    }

    func close() {
        isClosed = true
        timer?.cancel()
        serverConnection?.close()
        listener?.cancel()
        listener = nil
    }
}

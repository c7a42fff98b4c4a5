import CEvent
import Glibc
import Synchronization

/// Serves GET and HEAD on a few addresses, on a dedicated thread.
///
/// libevent closes idle connections, and refuses long headers and other methods. It never blocks, so the handler must
/// not block either.
package final class StatusServer: Sendable {
    package struct Address: Sendable, Equatable {
        package var host: String
        package var port: UInt16

        package init(host: String, port: UInt16) {
            self.host = host
            self.port = port
        }
    }

    private let stopPipe: (read: CInt, write: CInt)
    private let isStopped = Atomic<Bool>(false)
    private let loopThread: JoinableThread
    private let access: SharedAccess
    /// The listening addresses, with the assigned port wherever 0 was requested.
    package let addresses: [Address]

    /// Returns once all addresses listen. Throws StatusServerError if one can't.
    package init(
        _ addresses: [Address], access: StatusAccess = StatusAccess(),
        answer: @escaping @Sendable (StatusRequest) -> StatusResponse
    ) throws(StatusServerError) {
        let shared = try SharedAccess(access)
        self.access = shared
        var ends: [CInt] = [0, 0]
        guard pipe(&ends) == 0 else {
            throw StatusServerError("can't create a pipe: \(String(cString: strerror(errno)))")
        }
        for end in ends { _ = fcntl(end, F_SETFD, FD_CLOEXEC) }
        stopPipe = (ends[0], ends[1])
        let loop: StatusLoop
        do {
            loop = try StatusLoop(addresses, shared, stop: ends[0], answer: answer)
        } catch {
            close(ends[0])
            close(ends[1])
            throw error
        }
        self.addresses = loop.addresses
        loopThread = JoinableThread { loop.run() }
    }

    /// Applies new certificates and users. Throws StatusServerError, and then nothing changes.
    ///
    /// It refuses to turn off TLS, client certificates or passwords: a half-written file looks just like that.
    package func reload(_ access: StatusAccess) throws(StatusServerError) { try self.access.set(access) }

    /// Returns when nothing listens any more.
    package func stop() {
        guard isStopped.compareExchange(expected: false, desired: true, ordering: .relaxed).exchanged else { return }
        close(stopPipe.write)
        loopThread.wait()
        close(stopPipe.read)
    }

    deinit { stop() }
}

/// A joinable thread.
private final class JoinableThread: Sendable {
    nonisolated(unsafe) private var thread = pthread_t()

    init(_ work: @escaping () -> Void) {
        let box = Unmanaged.passRetained(Work(run: work))
        pthread_create(
            &thread, nil,
            { box in
                Unmanaged<Work>.fromOpaque(box!).takeRetainedValue().run()
                return nil
            }, box.toOpaque())
    }

    func wait() { pthread_join(thread, nil) }

    private final class Work {
        let run: () -> Void
        init(run: @escaping () -> Void) { self.run = run }
    }
}

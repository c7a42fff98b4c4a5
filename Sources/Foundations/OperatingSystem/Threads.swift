import Glibc

/// Threads for work that blocks, and so must stay out of Swift's shared pool.
package enum Threads {
    private final class Body {
        let run: @Sendable () -> Void

        init(_ run: @escaping @Sendable () -> Void) { self.run = run }
    }

    /// Runs `body` on a new thread, which nobody waits for.
    package static func detach(_ body: @escaping @Sendable () -> Void) {
        var thread = pthread_t()
        let status = pthread_create(
            &thread, nil,
            { pointer in
                if let pointer { Unmanaged<Body>.fromOpaque(pointer).takeRetainedValue().run() }
                return nil
            }, Unmanaged.passRetained(Body(body)).toOpaque())
        precondition(status == 0, "the system refuses to start a thread")
        pthread_detach(thread)
    }

    /// Blocks the calling thread. A signal does not shorten the time.
    package static func sleep(for duration: Duration) {
        guard duration > .zero else { return }
        var requested = timespec(duration)
        var remaining = requested
        while nanosleep(&requested, &remaining) != 0, errno == EINTR { requested = remaining }
    }
}

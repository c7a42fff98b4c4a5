package import Dispatch

/// The serial queue for all work of a connection. State bound to it needs no lock.
package final class EventQueue: Sendable {
    private let queue = DispatchQueue(label: "rehearse.events", qos: .userInitiated)
    private let key = DispatchSpecificKey<Bool>()

    package init() { queue.setSpecific(key: key, value: true) }

    /// Whether the caller is running on this queue.
    var isCurrent: Bool { DispatchQueue.getSpecific(key: key) == true }

    package func execute(_ work: @escaping @Sendable () -> Void) { queue.async(execute: work) }

    /// Runs a closure on the queue, and returns its result.
    package func run<T: Sendable>(_ work: @escaping @Sendable () throws -> T) async throws -> T {
        try await withCheckedThrowingContinuation { continuation in
            execute { continuation.resume(with: Result { try work() }) }
        }
    }

    // MARK: Time

    /// Runs a closure once, unless the timer is cancelled first.
    @discardableResult
    package func execute(at instant: Instant, _ work: @escaping @Sendable () -> Void) -> QueueTimer {
        let source = timerSource()
        source.schedule(deadline: instant.dispatchTime, leeway: .nanoseconds(0))
        // The handler retains the source until it fires, in case the caller does not.
        source.setEventHandler {
            source.cancel()
            work()
        }
        source.activate()
        return QueueTimer(source: source)
    }

    /// Runs a closure at fixed instants that do not drift, until the timer is cancelled. Missed runs are skipped.
    package func execute(
        from instant: Instant, every interval: Duration, _ work: @escaping @Sendable () -> Void
    ) -> QueueTimer {
        let source = timerSource()
        source.schedule(
            deadline: instant.dispatchTime, repeating: .nanoseconds(Int(interval.nanoseconds)), leeway: .nanoseconds(0))
        source.setEventHandler(handler: work)
        source.activate()
        return QueueTimer(source: source)
    }

    private func timerSource() -> any DispatchSourceTimer {
        // Without `.strict` the system delays timers to coalesce wake-ups.
        DispatchSource.makeTimerSource(flags: .strict, queue: queue)
    }

    // MARK: Sockets

    package func whenReadable(_ socket: CInt) -> any DispatchSourceRead {
        DispatchSource.makeReadSource(fileDescriptor: socket, queue: queue)
    }

    func whenWritable(_ socket: CInt) -> any DispatchSourceWrite {
        DispatchSource.makeWriteSource(fileDescriptor: socket, queue: queue)
    }

    fileprivate func check() { dispatchPrecondition(condition: .onQueue(queue)) }
}

package struct QueueTimer {
    fileprivate let source: any DispatchSourceTimer

    package func cancel() { source.cancel() }
}

/// Wraps a value that any thread may hold but only one queue may access. Access from elsewhere traps.
package struct Bound<Value>: @unchecked Sendable {
    package let queue: EventQueue
    private let bound: Value

    package init(_ value: Value, to queue: EventQueue) {
        bound = value
        self.queue = queue
    }

    package var value: Value {
        queue.check()
        return bound
    }
}

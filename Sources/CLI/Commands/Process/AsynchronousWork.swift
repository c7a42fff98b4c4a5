import Dispatch
import Glibc
import Synchronization

/// Runs asynchronous work for a command whose `run` is synchronous.
enum AsynchronousWork {
    /// Returns when the work has ended. Signals cancel it first and end the program when repeated.
    static func run<Result: Sendable>(
        endedBy signals: [Int32] = [SIGINT, SIGTERM, SIGHUP], _ work: @escaping @Sendable () async throws -> Result
    ) throws -> Result {
        try run(endedBy: signals, awaitsCancelled: true, work)
    }

    /// For work that only reads. A signal throws CancellationError at once, without a wait for the work's timeouts.
    static func runUnlessInterrupted<Result: Sendable>(_ work: @escaping @Sendable () async throws -> Result) throws
        -> Result
    {
        let result = Swift.Result { try run(endedBy: [SIGINT, SIGTERM, SIGHUP], awaitsCancelled: false, work) }
        if Interruption.isRequested { throw CancellationError() }
        return try result.get()
    }

    private static func run<Result: Sendable>(
        endedBy signals: [Int32], awaitsCancelled: Bool, _ work: @escaping @Sendable () async throws -> Result
    ) throws -> Result {
        Interruption.install(signals: signals)
        defer { Interruption.uninstall(signals: signals) }
        let box = ResultBox<Result>()
        let done = DispatchSemaphore(value: 0)
        let task = Task {
            do { box.set(.success(try await work())) } catch { box.set(.failure(error)) }
            done.signal()
        }
        while done.wait(timeout: .now() + .milliseconds(50)) == .timedOut {
            guard Interruption.isRequested else { continue }
            task.cancel()
            if !awaitsCancelled { break }
        }
        return try box.get()
    }

    private final class ResultBox<Value: Sendable>: Sendable {
        private let result = Mutex<Result<Value, any Error>>(.failure(CancellationError()))
        func set(_ new: Result<Value, any Error>) { result.withLock { $0 = new } }
        func get() throws -> Value { try result.withLock { $0 }.get() }
    }
}

import Dispatch
import Glibc
import Synchronization

/// Runs asynchronous work for a command whose `run` is synchronous.
enum AsynchronousWork {
    /// Returns when the work has ended. Signals cancel it first and end the program when repeated.
    static func run<Result: Sendable>(
        endedBy signals: [Int32] = [SIGINT, SIGTERM, SIGHUP], _ work: @escaping @Sendable () async throws -> Result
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
            if Interruption.isRequested { task.cancel() }
        }
        return try box.get()
    }

    private final class ResultBox<Value: Sendable>: Sendable {
        private let result = Mutex<Result<Value, any Error>>(.failure(CancellationError()))
        func set(_ new: Result<Value, any Error>) { result.withLock { $0 = new } }
        func get() throws -> Value { try result.withLock { $0 }.get() }
    }
}

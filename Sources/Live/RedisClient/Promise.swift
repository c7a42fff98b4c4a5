import Synchronization

/// A one-time result, delivered to current and later waiters.
package final class Promise: Sendable {
    package typealias Value = Result<Void, any Error>

    private enum State {
        case awaited([@Sendable (Value) -> Void])
        case settled(Value)
    }
    private let state = Mutex(State.awaited([]))

    package init() {}

    /// The first call settles it; later calls have no effect.
    package func settle(_ value: Value = .success(())) {
        let actions: [@Sendable (Value) -> Void] = state.withLock { state in
            guard case .awaited(let actions) = state else { return [] }
            state = .settled(value)
            return actions
        }
        for action in actions { action(value) }
    }

    /// Runs `action` once it is settled, or immediately if it already is.
    func whenComplete(_ action: @escaping @Sendable (Value) -> Void) {
        let value: Value? = state.withLock { state in
            switch state {
            case .settled(let value): return value
            case .awaited(let actions):
                state = .awaited(actions + [action])
                return nil
            }
        }
        if let value { action(value) }
    }

    package func get() async throws {
        try await withCheckedThrowingContinuation { continuation in
            whenComplete { continuation.resume(with: $0) }
        }
    }
}

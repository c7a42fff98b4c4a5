import Dispatch
import Synchronization

/// A value that one thread uses at a time, possibly for long. Unlike with a mutex, a thread of a pool gives up its core
/// while it waits, so the holder may start parallel work.
package final class Guarded<Value>: @unchecked Sendable {
    private var value: Value
    private let turn = DispatchSemaphore(value: 1)

    /// The caller must not keep another reference to a mutable part of the value.
    package init(_ value: Value) { self.value = value }

    /// Not reentrant.
    package func use<Result: Sendable, Failure>(_ body: (inout Value) throws(Failure) -> Result) throws(Failure)
        -> Result
    {
        if turn.wait(timeout: .now()) == .timedOut { ThreadPool.idle { turn.wait() } }
        defer { turn.signal() }
        return try body(&value)
    }
}

/// A value that is computed when it is first needed. Other threads that need it wait for the result.
package struct Once<Value: Sendable>: Sendable {
    private let known = Guarded<Value?>(nil)

    package init() {}

    /// An error is not remembered.
    package func value<Failure>(_ compute: () throws(Failure) -> Value) throws(Failure) -> Value {
        try known.use { known throws(Failure) in
            if let known { return known }
            let value = try compute()
            known = value
            return value
        }
    }
}

/// A `Once` for each of a few keys. Lookups take linear time.
package final class Memo<Key: Equatable & Sendable, Value: Sendable>: Sendable {
    private let known = Mutex<[(key: Key, value: Once<Value>)]>([])
    private let capacity: Int

    /// - Parameter capacity: beyond this number of keys, the oldest is forgotten.
    package init(capacity: Int = .max) { self.capacity = capacity }

    package func value<Failure>(for key: Key, _ compute: () throws(Failure) -> Value) throws(Failure) -> Value {
        let once = known.withLock { known in
            if let entry = known.first(where: { $0.key == key }) { return entry.value }
            let once = Once<Value>()
            if known.count == capacity { known.removeFirst() }
            known.append((key, once))
            return once
        }
        return try once.value(compute)
    }
}

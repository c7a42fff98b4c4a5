/// Keeps a large value on the heap, so that copying its owner retains one reference in place of one for each field.
struct Boxed<Value: Sendable & Equatable>: Sendable, Equatable {
    private final class Storage: Sendable {
        let value: Value

        init(_ value: Value) { self.value = value }
    }

    private var storage: Storage

    init(_ value: Value) { storage = Storage(value) }

    var value: Value {
        @inline(__always) _read { yield storage.value }
        set { storage = Storage(newValue) }
    }

    static func == (one: Self, other: Self) -> Bool { one.storage === other.storage || one.value == other.value }
}

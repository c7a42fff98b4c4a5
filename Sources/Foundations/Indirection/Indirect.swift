/// Keeps a large value on the heap, like an indirect case of an enum.
///
/// Copying its owner then retains one reference in place of one for each field. The compiler writes out that copy in
/// every file that uses the owner, so large values also slow down the build. Each change allocates a new box.
@propertyWrapper @usableFromInline
package struct Indirect<Value> {
    @usableFromInline final class Box {
        @usableFromInline let value: Value

        @inlinable init(_ value: Value) { self.value = value }
    }

    @usableFromInline var box: Box

    @inlinable package init(wrappedValue: Value) { box = Box(wrappedValue) }

    @inlinable package var wrappedValue: Value {
        _read { yield box.value }
        set { box = Box(newValue) }
    }
}

extension Indirect.Box: Sendable where Value: Sendable {}
extension Indirect: Sendable where Value: Sendable {}

extension Indirect: Equatable where Value: Equatable {
    @inlinable package static func == (one: Self, other: Self) -> Bool {
        one.box === other.box || one.box.value == other.box.value
    }
}

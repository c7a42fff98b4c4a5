/// A growable array of plain values without reference counting or copy-on-write, for the simulation's hot paths.
///
/// Swift's own array checks before each change whether its storage is shared, which costs more than most changes a
/// simulated event makes. This one cannot be shared, because it cannot be copied. Storage is kept when elements are
/// removed, so a steady state allocates nothing; it is aligned to a cache line.
@frozen
public struct FlatArray<Element: BitwiseCopyable>: ~Copyable, @unchecked Sendable {
    @usableFromInline var base: UnsafeMutablePointer<Element>
    @usableFromInline var capacity: Int
    @usableFromInline var length = 0
    /// Whether the array must free its storage. False if the storage is part of a `Slab`, a block shared by many
    /// arrays.
    @usableFromInline var isOwner = true

    @inlinable
    public init(minimumCapacity: Int = 8) {
        capacity = Swift.max(minimumCapacity, 1)
        base = Self.allocate(capacity)
    }

    @inlinable
    deinit { if isOwner { UnsafeMutableRawPointer(base).deallocate() } }

    /// Moves the storage into the slab if the capacity is below `amount`. The slab's memory must outlive the array.
    public mutating func reserve(_ amount: Int, in slab: inout Slab) {
        guard amount > capacity else { return }
        let pointer = slab.take(amount * MemoryLayout<Element>.stride).bindMemory(to: Element.self, capacity: amount)
        replaceStorage(by: pointer, capacity: amount)
        isOwner = false
    }

    @inlinable
    public var count: Int { @inline(__always) get { length } }

    @inlinable
    public var isEmpty: Bool { @inline(__always) get { length == 0 } }

    @inlinable
    public var indices: Range<Int> { @inline(__always) get { Range(uncheckedBounds: (0, length)) } }

    /// A pointer to the elements for bulk loops; valid until the next `append`.
    @inlinable
    public var start: UnsafeMutablePointer<Element> { @inline(__always) get { base } }

    /// The element at an index below `count`, which debug builds check.
    @inlinable
    public subscript(_ index: Int) -> Element {
        @inline(__always) _read {
            assert(index >= 0 && index < length, "an index beyond the end")
            yield base[index]
        }
        @inline(__always) _modify {
            assert(index >= 0 && index < length, "an index beyond the end")
            yield &base[index]
        }
    }

    @inlinable @inline(__always)
    public mutating func append(_ element: Element) {
        if length == capacity { grow() }
        base[length] = element
        length &+= 1
    }

    /// Removes and returns the last element; nil if empty.
    @inlinable @inline(__always)
    public mutating func popLast() -> Element? {
        guard length > 0 else { return nil }
        length &-= 1
        return base[length]
    }

    @inlinable @inline(__always)
    public mutating func removeAll() { length = 0 }

    /// Replaces the contents with `amount` copies of `element`.
    @inlinable
    public mutating func reset(to element: Element, count amount: Int) {
        length = 0
        for _ in 0..<amount { append(element) }
    }

    @inlinable
    public func contains(where matches: (Element) -> Bool) -> Bool {
        for index in indices where matches(base[index]) { return true }
        return false
    }

    @inlinable
    public func firstIndex(where matches: (Element) -> Bool) -> Int? {
        for index in indices where matches(base[index]) { return index }
        return nil
    }

    /// The elements as an array, for readers that keep them.
    public var elements: [Element] { Array(UnsafeBufferPointer(start: base, count: length)) }

    @inlinable @inline(never)
    mutating func grow() {
        replaceStorage(by: Self.allocate(capacity * 2), capacity: capacity * 2)
        isOwner = true
    }

    @usableFromInline
    mutating func replaceStorage(by larger: UnsafeMutablePointer<Element>, capacity newCapacity: Int) {
        larger.update(from: base, count: length)
        if isOwner { UnsafeMutableRawPointer(base).deallocate() }
        base = larger
        capacity = newCapacity
    }

    @inlinable
    static func allocate(_ count: Int) -> UnsafeMutablePointer<Element> {
        UnsafeMutableRawPointer.allocate(byteCount: count * MemoryLayout<Element>.stride, alignment: 64)
            .bindMemory(to: Element.self, capacity: count)
    }
}

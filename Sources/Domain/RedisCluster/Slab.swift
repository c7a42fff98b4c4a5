/// A bump allocator over borrowed memory, which keeps tables that are read together adjacent.
public struct Slab: ~Copyable {
    private let base: UnsafeMutableRawPointer
    private let size: Int
    private var used = 0

    /// The memory must outlive everything that is allocated from it.
    public init(_ base: UnsafeMutableRawPointer, byteCount: Int) {
        self.base = base
        size = byteCount
    }

    /// Allocates the next bytes, aligned to a cache line.
    mutating func take(_ byteCount: Int) -> UnsafeMutableRawPointer {
        let pointer = base + used
        used += Self.rounded(byteCount)
        precondition(used <= size, "a slab is too small for its tables")
        return pointer
    }

    static func rounded(_ byteCount: Int) -> Int { (byteCount + 63) & ~63 }
}

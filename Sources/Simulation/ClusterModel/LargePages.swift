import Glibc

/// Allocates 2 MB pages for large, randomly accessed data.
///
/// The node tables and connections of a thousand nodes take 300 MB. With 4 KB pages almost every read misses the TLB,
/// and on a virtual machine the miss costs more than the read.
enum LargePages {
    private static let size = 2 << 20

    /// The smallest size that gets a large page; up to three quarters of it are then wasted.
    private static let worthwhile = size / 4

    /// Allocates values, in large pages if they are big enough; always aligned to a cache line.
    static func allocate<Value>(_ count: Int, of type: Value.Type) -> UnsafeMutablePointer<Value> {
        allocateIfWorthwhile(count * MemoryLayout<Value>.stride).bindMemory(to: type, capacity: count)
    }

    /// Allocates untyped memory, in large pages if it is big enough.
    static func allocateIfWorthwhile(_ byteCount: Int) -> UnsafeMutableRawPointer {
        byteCount >= worthwhile ? allocateLarge(byteCount) : .allocate(byteCount: byteCount, alignment: 64)
    }

    private static func allocateLarge(_ byteCount: Int) -> UnsafeMutableRawPointer {
        let bytes = (byteCount + size - 1) / size * size
        let base = UnsafeMutableRawPointer.allocate(byteCount: bytes, alignment: size)
        // Only a hint: everything works without large pages too.
        _ = madvise(base, bytes, MADV_HUGEPAGE)
        return base
    }
}

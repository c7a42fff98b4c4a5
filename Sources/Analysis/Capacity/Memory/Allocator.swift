/// The bytes that jemalloc uses for a request. It has four size classes per doubling
/// (jemalloc, include/jemalloc/internal/sc.h).
///
/// The bundled jemalloc, which the official image uses, has a quantum of 8 bytes (`--with-lg-quantum=3`,
/// deps/Makefile), so it has size classes of 24, 40 and 56 bytes. The jemalloc of Linux distributions does not.
package struct Allocator: Sendable, Equatable {
    /// 8 or 16 bytes.
    package var quantum: Double

    package static let bundled = Allocator(quantum: 8)
    package static let system = Allocator(quantum: 16)

    package init(quantum: Double) { self.quantum = quantum }

    /// Bytes used for a request of `bytes`, as counted by `used_memory` (zmalloc.c, malloc_usable_size).
    package func usable(_ bytes: Double) -> Double {
        if bytes <= 8 { return 8 }
        if bytes <= quantum * 8 { return (bytes / quantum).rounded(.up) * quantum }
        let spacing: Double = (bytes - 1).binade / 4
        return (bytes / spacing).rounded(.up) * spacing
    }

    /// Bytes of a separately allocated string. An empty one can grow, so it gets the header of longer strings (sds.c,
    /// sdsnewlen).
    package func string(_ length: Double) -> Double { usable(length < 1 ? 4 : Self.text(length)) }

    /// The size of an SDS string (sds.h): a length-dependent header, the content and a null terminator.
    static func text(_ length: Double) -> Double {
        let header: Double =
            switch length {
            case ..<32: 1
            case ..<256: 3
            case ..<65_536: 5
            default: 9
            }
        return header + length + 1
    }
}

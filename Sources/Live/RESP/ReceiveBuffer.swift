/// Received bytes that are not consumed yet, and the stream offset of the first of them.
///
/// Appending and consuming take amortised constant time per byte, however the bytes are split.
struct ReceiveBuffer: Sendable {
    private var storage: [UInt8] = []
    private var head = 0
    /// The offset of the first byte held, counted from the first ever appended.
    private(set) var offset = 0

    /// An empty buffer with a larger capacity releases its memory.
    private static let keptCapacity = 64 << 10

    var count: Int { storage.count - head }

    subscript(_ index: Int) -> UInt8 { storage[head + index] }

    func bytes(_ range: Range<Int>) -> ArraySlice<UInt8> { storage[head + range.lowerBound..<head + range.upperBound] }

    mutating func append(_ bytes: UnsafeRawBufferPointer) {
        if head > 4096, head > storage.count / 2 {
            storage.removeFirst(head)
            head = 0
        }
        storage.append(contentsOf: bytes)
    }

    mutating func consume(_ length: Int) {
        head += length
        offset += length
        if head == storage.count {
            storage.removeAll(keepingCapacity: storage.capacity <= ReceiveBuffer.keptCapacity)
            head = 0
        }
    }
}

/// Limits on the memory that a peer can make us use. Nothing is ever reserved based on a length that a peer only
/// claims.
package struct RESPLimits: Sendable, Equatable {
    /// The nesting depth of aggregates, from 1 to 512. Values are compared, printed and released recursively.
    package let depth: Int
    /// The elements of one reply, over all levels. A map's pair counts twice.
    package let elements: Int
    /// Bytes of one bulk string, or of a streamed one's pieces together.
    package let bulkBytes: Int
    /// Bytes of one line: a simple string, an error, a number or a header.
    package let lineBytes: Int
    /// The bytes of one reply on the wire, which also limits its buffer. In memory, elements take up to about 20 times
    /// as much.
    package let valueBytes: Int

    /// The defaults are far above the replies of a 1,000-node cluster to the commands that are sent here.
    package init(
        depth: Int = 64, elements: Int = 1 << 20, bulkBytes: Int = 32 << 20, lineBytes: Int = 64 << 10,
        valueBytes: Int = 64 << 20
    ) {
        self.depth = min(max(depth, 1), 512)
        self.elements = min(max(elements, 0), 1 << 32)
        self.bulkBytes = min(max(bulkBytes, 0), 1 << 40)
        self.lineBytes = min(max(lineBytes, 1), 1 << 30)
        self.valueBytes = min(max(valueBytes, 1), 1 << 40)
    }
}

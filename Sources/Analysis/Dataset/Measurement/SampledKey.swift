/// The sizes of one random key. Its name and its value are not kept.
package struct SampledKey: Sendable, Equatable {
    /// The length of the key's name in bytes.
    package var nameLength: Double
    package var type: String
    /// From MEMORY USAGE, including the name and its entry.
    package var bytes: Double
    /// The length of a string value.
    package var length: Double?
    /// The number of fields, members or items; nil for strings, or without permission.
    package var elements: Double?
    /// Bytes of the value in a snapshot; nil for large values, or without permission.
    package var saved: Double?

    package init(nameLength: Double, type: String, bytes: Double, length: Double? = nil) {
        self.nameLength = nameLength
        self.type = type
        self.bytes = bytes
        self.length = length
    }
}

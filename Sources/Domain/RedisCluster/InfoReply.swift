/// The reply to INFO or CLUSTER INFO: `name:value` on each line, with headings and blank lines between them.
package struct InfoReply: Sendable {
    private var values: [String: String] = [:]
    /// The reply's length in bytes.
    package let length: Int

    package init(_ text: String) { self.init(bytes: Array(text.utf8)) }

    package init(fields: [String: String]) {
        values = fields
        length = 0
    }

    /// - Parameter wanted: the fields to keep; nil keeps all.
    package init(bytes: [UInt8], keeping wanted: Set<String>? = nil) {
        length = bytes.count
        let newline = UInt8(ascii: "\n")
        let carriageReturn = UInt8(ascii: "\r")
        let hash = UInt8(ascii: "#")
        let separator = UInt8(ascii: ":")
        values = bytes.withUnsafeBufferPointer { bytes in
            func text(_ range: Range<Int>) -> String {
                String(decoding: UnsafeBufferPointer(rebasing: bytes[range]), as: UTF8.self)
            }
            var values: [String: String] = [:]
            var start = 0
            var index = 0
            var colon: Int?
            while index <= bytes.count {
                let byte = index < bytes.count ? bytes[index] : newline
                if byte == newline || byte == carriageReturn {
                    if let colon, bytes[start] != hash {
                        let name = text(start..<colon)
                        if wanted?.contains(name) ?? true { values[name] = text(colon + 1..<index) }
                    }
                    start = index + 1
                    colon = nil
                } else if byte == separator, colon == nil {
                    colon = index
                }
                index += 1
            }
            return values
        }
    }

    /// In no particular order.
    package var names: [String] { Array(values.keys) }

    package subscript(_ name: String) -> String? { values[name] }

    package func number(_ name: String) -> Double? { values[name].flatMap { Double($0) } }

    /// The program (`redis` or `valkey`) and its version. Valkey also reports a redis_version for old clients.
    package var program: (name: String, version: String) {
        if let valkey = self["valkey_version"] { return ("valkey", valkey) }
        return (self["server_name"] ?? "redis", self["redis_version"] ?? "")
    }

    /// A part of a field such as `keys=12,expires=3,avg_ttl=0`.
    package func part(_ part: String, of name: String) -> Double? {
        guard let fields = values[name]?.split(separator: ",") else { return nil }
        for field in fields {
            let pair = field.split(separator: "=", maxSplits: 1)
            if pair.count == 2, pair[0] == part { return Double(pair[1]) }
        }
        return nil
    }
}
